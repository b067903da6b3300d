//! Exports a run as a standalone, script-free file: an SVG image, Mermaid source or a text transcript.
//!
//! The same recording produces the same bytes on every platform.

mod animation;
mod arrows;
mod episodes;
mod figure;
mod foreign_text;
mod frame;
mod image_size;
mod keyframes;
mod mermaid;
mod print;
mod routine_messages;
mod selection;
mod sequence;
mod sequence_svg;
mod side_column;
mod snapshot;
mod spacetime_diagram;
mod stage_area;
mod step_diagram;
mod svg_document;
mod transcript;

pub use crate::span::{ExportError, TimeSpan};
pub use crate::stylesheet::{BUNDLED_STYLESHEETS, Stylesheets, theme_colors};
pub use crate::svg_tree::{SvgElement, SvgNode, parse_svg, unescape_xml};
pub use animation::export_animation;
pub use arrows::message_color;
pub use episodes::{Episode, SpanKind, Subject, export_first_fitting, latest_spans, recent_spans, with_later_starts};
pub use figure::export_figure_still;
pub(crate) use foreign_text::fit_labels;
pub use foreign_text::{is_right_to_left, label_width};
pub use frame::{FrameOptions, frame_document, frame_size, render_frame};
pub use image_size::ImageSize;
pub use keyframes::{AnimationClock, AnimationWriter, Layer};
pub use mermaid::{MermaidOptions, export_mermaid, format_mermaid};
pub use print::{export_for_large_print, export_for_print};
pub use sequence::{Arrow, RowKind, SequenceDiagram, SequenceRow, export_sequence};
pub use sequence_svg::{SequenceOptions, render_sequence};
pub use snapshot::{HEADER_HEIGHT_PX, export_snapshot, export_snapshot_without_headline, render_desktop_headline};
pub use spacetime_diagram::{REM_PX, export_spacetime, write_shapes};
pub use stage_area::STAGE_WIDTH_PX;
pub(crate) use stage_area::visible_messages;
pub use step_diagram::{Band, Room, StepDiagram, StepDrawing, export_steps};
pub use svg_document::{DocumentInfo, ExportContext, FOOTER_HEIGHT_PX, MAX_LINK_CHARS, render_document_with};
pub use transcript::export_transcript;
