//! Parses a run inside another document, given as an inline scenario or a link.

use crate::document::{ErrorList, Located, parse_recording, report_scenario_error};
use crate::run_source::RunSource;
use crate::syntax::parser::Value;
use conclave_text::t;

/// Parses and validates a run that another document specifies as a link, a built-in scenario id or an inline scenario.
/// `pair_message` is the error to report for a link to a side-by-side comparison of two runs.
pub fn parse_embedded_run(input: &Located<'_>, pair_message: &str, errors: &mut ErrorList) -> Option<RunSource> {
    if let Value::String(link) = &input.json.value {
        return match RunSource::parse(link) {
            Ok(source) if source.has_code() => errors.report(input, t!("error-code-unsupported")),
            Err(error) if error.pending_code().is_some() => errors.report(input, t!("error-code-unsupported")),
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
        Err(error) => report_scenario_error(input, &error, errors),
    }
}
