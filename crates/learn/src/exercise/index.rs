//! The index of built-in exercises.

use crate::content::{ContentError, parse_list};
use serde::Deserialize;

#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct ExerciseSummary {
    pub id: String,
    pub title: String,
    pub about: String,
    /// Difficulty, from 1 to 3.
    pub level: u64,
    #[serde(rename = "family")]
    pub algorithm: String,
}

/// Parses the list of built-in exercises from `exercises/index`.
///
/// # Errors
/// The file is malformed.
pub fn parse_index(text: &str) -> Result<Vec<ExerciseSummary>, ContentError> {
    parse_list(text, "exercises")
}
