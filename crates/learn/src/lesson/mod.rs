//! Guided lessons. A lesson is a walkthrough of a recorded run, with captions and notes for teachers.

mod step_numbers;
mod thumbnail;
pub mod walkthrough;

pub use step_numbers::StepNumbers;
pub use thumbnail::{NodeState, Thumbnail};

use crate::content::{ContentError, parse_content, parse_list, qa_pairs};
use serde::Deserialize;
use walkthrough::Walkthrough;

/// An entry in the list of lessons.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct LessonSummary {
    pub id: String,
    pub title: String,
    pub about: String,
    /// The id of the course unit that the lesson belongs to.
    pub unit: String,
    #[serde(rename = "family")]
    pub algorithm: String,
    pub minutes: u64,
    /// Ids of lessons to take first.
    #[serde(default, rename = "needs")]
    pub prerequisites: Vec<String>,
    /// The 1-based number of the step that the thumbnail shows.
    #[serde(rename = "key")]
    pub key_step: u64,
    #[serde(rename = "still")]
    pub thumbnail: Thumbnail,
    /// A copy of the lesson's step numbers, if they are not in order.
    #[serde(default)]
    pub numbers: StepNumbers,
}

#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct Lesson {
    pub title: String,
    #[serde(rename = "*")]
    pub walkthrough: Walkthrough,
    pub teacher: TeacherNotes,
}

#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
pub struct TeacherNotes {
    pub minutes: u64,
    #[serde(default)]
    pub goals: Vec<String>,
    #[serde(default)]
    pub mistakes: Vec<String>,
    #[serde(deserialize_with = "qa_pairs")]
    pub questions: Vec<(String, String)>,
    #[serde(default, rename = "left_out")]
    pub omissions: Vec<String>,
    /// Suggested experiments to try after the lesson.
    #[serde(default, rename = "open_play")]
    pub free_play: String,
    /// Citations for the lesson's content.
    #[serde(default)]
    pub sources: String,
}

/// Parses the list of lessons from `lessons/index`.
///
/// # Errors
/// The file is malformed.
pub fn parse_index(text: &str) -> Result<Vec<LessonSummary>, ContentError> {
    parse_list(text, "lessons")
}

/// Parses a lesson's file.
///
/// # Errors
/// The file is malformed.
pub fn parse_lesson(text: &str) -> Result<Lesson, ContentError> {
    parse_content(text)
}
