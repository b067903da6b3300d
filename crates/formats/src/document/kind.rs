//! Detects the kind of a document from its fields, so that a file opened in the wrong place gets a helpful error.

use crate::syntax::parser::Json;
use conclave_text::t;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DocumentKind {
    Scenario,
    Experiment,
    Exercise,
    Scenes,
}

/// Fields that only exercises have.
const EXERCISE_FIELDS: [&str; 6] = ["goal", "allow", "par", "level", "hints", "solution"];
/// Fields that only experiments have.
const EXPERIMENT_FIELDS: [&str; 6] = ["metrics", "vary", "points", "series", "trials", "show"];
/// The top-level field names that identify the web app's own content files, such as lessons and their indexes. Each
/// inner list identifies one kind of file.
const CONTENT_FILE_FIELDS: [&[&str]; 9] = [
    &["steps", "run"],
    &["stories", "defaults"],
    &["lessons"],
    &["situations"],
    &["exercises"],
    &["incidents"],
    &["systems"],
    &["questions", "mocks"],
    &["rows"],
];

impl DocumentKind {
    /// Infers the kind of document from its top-level fields, or returns `None` if they don't identify one.
    pub fn detect(json: &Json) -> Option<DocumentKind> {
        let has = |name: &str| json.member(name).is_some();
        if has("scenes") {
            Some(Self::Scenes)
        } else if has("base") {
            Some(if EXERCISE_FIELDS.into_iter().any(has) { Self::Exercise } else { Self::Experiment })
        } else {
            has("algorithm").then_some(Self::Scenario)
        }
    }

    /// An error message if `json` is clearly another kind of document than `self`.
    pub fn mismatch_message(self, json: &Json) -> Option<String> {
        let found = DocumentKind::detect(json).filter(|&found| found != self)?;
        let has = |name: &&str| json.member(name).is_some();
        Some(match (found, self) {
            (DocumentKind::Scenario, DocumentKind::Experiment) => t!("files-scenario-not-experiment").into(),
            (DocumentKind::Scenario, DocumentKind::Exercise) => t!("files-scenario-not-exercise").into(),
            // With only `base`, the file could be an unfinished exercise.
            (DocumentKind::Experiment, DocumentKind::Exercise) if !EXPERIMENT_FIELDS.iter().any(has) => return None,
            (found, _) => found.explanation().into(),
        })
    }

    /// A message that names this kind of document and says where to open it.
    pub(crate) fn explanation(self) -> &'static str {
        match self {
            DocumentKind::Scenario => t!("files-is-scenario"),
            DocumentKind::Experiment => t!("files-is-experiment"),
            DocumentKind::Exercise => t!("files-is-exercise"),
            DocumentKind::Scenes => t!("files-is-scene-list"),
        }
    }
}

/// An error message if `json` is a Conclave file that can't be run, such as a lesson or saved trainer progress.
pub fn describe_other_file(json: &Json) -> Option<&'static str> {
    let has = |name: &&str| json.member(name).is_some();
    if json.member("kind").is_some_and(|kind| kind.json.as_str() == Ok("conclave-trainer")) {
        return Some(t!("files-is-trainer-progress"));
    }
    let is_content_file = CONTENT_FILE_FIELDS.iter().any(|fields| fields.iter().all(has));
    (is_content_file && DocumentKind::detect(json).is_none()).then_some(t!("files-is-lesson"))
}
