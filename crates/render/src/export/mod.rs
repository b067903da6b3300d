//! Exports a run as a standalone, script-free file: an SVG image, Mermaid source or a text transcript.
//!
//! The same recording produces the same bytes on every platform.

pub mod animation;
pub mod error;
pub mod image_size;
pub mod keyframes;
pub mod mermaid;
pub mod sequence;
pub mod sequence_svg;
pub mod side_column;
pub mod snapshot;
pub mod spacetime_diagram;
pub mod span;
pub mod static_stage;
pub mod stylesheet;
pub mod svg_document;
pub mod transcript;
