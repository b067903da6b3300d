//! Validates a document of any kind: scenario, experiment, exercise or scene list.

use crate::exercise::parse::exercise_from_json;
use crate::scenes::Scenes;
use crate::scenes::parse::scenes_from_json;
use conclave_engine::playback::recording::Recording;
use conclave_formats::document::error::DocumentError;
use conclave_formats::document::experiment::experiment_from_json;
use conclave_formats::document::kind::DocumentKind;
use conclave_formats::document::parse::parse_document_with;
use conclave_formats::document::scenario::scenario_from_json;
use conclave_formats::document::warnings::collect_warnings;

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
    parse_document_with(text, |json| match DocumentKind::detect(json) {
        Some(DocumentKind::Exercise) => exercise_from_json(json).map(|_| (Document::Exercise, Vec::new())),
        Some(DocumentKind::Experiment) => experiment_from_json(json).map(|_| (Document::Experiment, Vec::new())),
        Some(DocumentKind::Scenes) => Ok((Document::Scenes(Box::new(scenes_from_json(json)?)), Vec::new())),
        Some(DocumentKind::Scenario) | None => {
            let recording = scenario_from_json(json)?;
            let warnings = collect_warnings(&recording, json);
            Ok((Document::Scenario(Box::new(recording)), warnings))
        }
    })
}
