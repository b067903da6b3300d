//! Exports a run as a standalone, script-free file: an SVG snapshot, animation or diagram, Mermaid source, or a text
//! transcript.
//!
//! The same recording produces the same bytes on every platform.

pub mod animated;
pub mod column;
pub mod format;
pub mod frame;
pub mod lanes;
pub mod mermaid;
pub mod sequence;
pub mod sequence_drawing;
pub mod sheet;
pub mod snapshot;
pub mod span;
pub mod stage;
pub mod timeline;
pub mod transcript;
