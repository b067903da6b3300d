//! What Conclave produces from a run: reports, the HTML of embeds, and warnings for authors.
//!
//! This crate combines the parsers in `conclave-formats` with the drawing and pacing in `conclave-render`.
//! Its tests are in `crates/formats/tests`, which saves a test executable.

mod authoring_warnings;
mod button_press;
pub mod embed;
mod export_span;
pub mod report;

pub use authoring_warnings::{authoring_warnings, with_authoring_warnings};
pub use button_press::{PressError, press_button, unpressed_button_note};
pub use export_span::{SpanRequest, still_player};
