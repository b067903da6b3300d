//! Validates a document of any kind: scenario, experiment, exercise or scene list.

use crate::exercise::exercise_from_json;
use crate::scenes::{Scenes, scenes_from_json};
use conclave_engine::playback::Recording;
use conclave_formats::document::{
    DocumentError, DocumentKind, collect_warnings, experiment_from_json, parse_document_with, retired_notice,
    scenario_from_json,
};
use conclave_formats::syntax::parser::Json;

pub enum Document {
    Scenario(Box<Recording>),
    Experiment,
    Exercise,
    Scenes(Box<Scenes>),
}

/// Parses a scenario, experiment, exercise or scene list, and returns it with any warnings.
///
/// # Errors
/// Returns every error in the document, and at least one.
pub fn validate(text: &str) -> Result<(Document, Vec<DocumentError>), Vec<DocumentError>> {
    parse_document_with(text, validate_json)
}

/// Like `validate`, for a document whose syntax has been parsed.
///
/// # Errors
/// Returns every error in the document, and at least one.
pub fn validate_json(json: &Json) -> Result<(Document, Vec<DocumentError>), Vec<DocumentError>> {
    let notices = || Vec::from_iter(retired_notice(json));
    match DocumentKind::detect(json) {
        Some(DocumentKind::Exercise) => exercise_from_json(json).map(|_| (Document::Exercise, notices())),
        Some(DocumentKind::Experiment) => experiment_from_json(json).map(|_| (Document::Experiment, notices())),
        Some(DocumentKind::Scenes) => Ok((Document::Scenes(Box::new(scenes_from_json(json)?)), Vec::new())),
        Some(DocumentKind::Scenario) | None => {
            let recording = scenario_from_json(json)?;
            let warnings = collect_warnings(&recording, json);
            Ok((Document::Scenario(Box::new(recording)), warnings))
        }
    }
}
