//! Adds scenes to those that the user has saved, without ever replacing any.

use super::parse::parse_scenes;
use super::scene::{MAX_SCENES, Scenes};
use conclave_text::t;

#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
pub enum MergeError {
    #[error("{}", t!("scenes-storage-unreadable"))]
    Unreadable,
    #[error("{}", t!("scenes-no-room", limit = MAX_SCENES))]
    TooMany,
}

/// Returns the scenes in the scenes file `saved` followed by `added`. The saved title is kept unless it is empty.
///
/// # Errors
/// `saved` is neither empty nor a valid scenes file, or the result would exceed `MAX_SCENES`.
pub fn merge_scenes(saved: &str, added: &Scenes) -> Result<Scenes, MergeError> {
    let mut all = match saved {
        "" => Scenes::default(),
        _ => parse_scenes(saved).map_err(|_| MergeError::Unreadable)?,
    };
    if all.title.is_empty() {
        all.title.clone_from(&added.title);
    }
    all.scenes.extend_from_slice(&added.scenes);
    if all.scenes.len() > MAX_SCENES { Err(MergeError::TooMany) } else { Ok(all) }
}
