//! Scenes are slides for a class: a sequence of paused runs, each with a caption and a question. `docs/teaching.md`
//! describes the file format.

pub mod brought;
mod list;
mod paper;
mod written;

pub use list::{MAX_SCENES, MAX_TEXT_CHARS, MAX_TITLE_CHARS, MAX_URL_BYTES, Scene, Scenes};
pub use paper::HandoutImage;
pub use written::{FORMAT_VERSION, append_scene};
