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

/// The exercise to suggest after the one with ID `current`: the next in the list or, after the last, the first unsolved
/// one. `None` if there is neither.
pub fn next_exercise<'a>(
    index: &'a [ExerciseSummary],
    current: &str,
    is_solved: impl Fn(&str) -> bool,
) -> Option<&'a ExerciseSummary> {
    let following = index.iter().skip_while(|exercise| exercise.id != current).nth(1);
    following.or_else(|| index.iter().find(|exercise| exercise.id != current && !is_solved(&exercise.id)))
}
