//! Parses a run inside another document, given as an inline scenario or a link.

use super::error::{ErrorList, Located};
use super::scenario::{line_at_path, parse_recording};
use crate::run_source::RunSource;
use crate::syntax::parser::Value;
use conclave_text::messages::validation_errors::describe_validation_error;

/// Parses and validates a single run. `pair_message` is the error to report for a link that holds two runs.
pub fn parse_embedded_run(input: &Located<'_>, pair_message: &str, errors: &mut ErrorList) -> Option<RunSource> {
    if let Value::String(link) = &input.json.value {
        return match RunSource::parse(link) {
            Ok(source) if source.recordings.len() == 1 => Some(source),
            Ok(_) => errors.report(input, pair_message),
            Err(error) => errors.report(input, error.messages().join(" ")),
        };
    }
    let errors_before = errors.len();
    let recording = parse_recording(input, errors)?;
    if errors.len() > errors_before {
        return None;
    }
    match recording.scenario.open() {
        Ok(_) => Some(RunSource::from_recording(recording)),
        Err(error) => errors.report_at_line(
            line_at_path(input.json, &error.path),
            input.path_to(&error.path),
            describe_validation_error(&error.cause),
        ),
    }
}
