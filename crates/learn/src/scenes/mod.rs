//! Scenes are slides for a class: a sequence of paused runs, each with a caption and a question. `docs/teaching.md`
//! describes the file format.

pub mod handout;
pub mod import;
pub mod parse;
pub mod scene;
pub mod schema;
pub mod serialize;

pub use handout::HandoutImage;
pub use scene::{MAX_SCENES, MAX_TEXT_CHARS, MAX_TITLE_CHARS, MAX_URL_BYTES, Scene, Scenes};
pub use serialize::{FORMAT_VERSION, append_scene};
