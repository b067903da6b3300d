//! Scenes are slides for a class: a sequence of paused runs, each with a caption and a question.
//! `docs/teaching-reference.md` describes the file format.

mod merge;
mod parse;
mod pictures;
mod scene;
mod schema;
mod serialize;

pub use merge::{MergeError, merge_scenes};
pub use parse::parse_scenes;
pub(crate) use parse::scenes_from_json;
pub use pictures::Preview;
pub use scene::{
    MAX_MINUTES, MAX_NOTES_CHARS, MAX_SCENES, MAX_TEXT_CHARS, MAX_TITLE_CHARS, MAX_URL_BYTES, PlannedTime, Scene,
    Scenes,
};
pub use serialize::{append_scene, with_concurrent_scenes};
