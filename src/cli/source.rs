//! Resolves a command's input: a file, standard input, a link, or the name of a built-in scenario.

use crate::builtin::{not_found, scenario_names};
use crate::code_file::{is_script, parse_with_code_file};
use crate::input::{FileError, read_text};
use crate::output::print_stderr;
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::{Condition, Trigger};
use conclave_engine::sim::Micros;
use conclave_formats::document::{DocumentError, parse_search_faults};
use conclave_formats::{RunSource, RunSourceError};
use conclave_output::with_authoring_warnings;
use std::path::Path;

#[derive(Debug, thiserror::Error)]
pub enum SourceError {
    #[error(transparent)]
    Unreadable(#[from] FileError),
    #[error(transparent)]
    Invalid(#[from] RunSourceError),
}

/// Loads the run that a command-line argument names: a file, a link or a built-in scenario.
///
/// # Errors
///
/// The argument is none of these, or its content is invalid.
pub fn load_source(argument: &str) -> Result<RunSource, SourceError> {
    Ok(parse_source(argument, &resolve_text(argument)?)?)
}

/// Parses the `text` that `argument` stands for. Unlike `RunSource::parse`, this reads a scenario's `code_file`.
pub fn parse_source(argument: &str, text: &str) -> Result<RunSource, RunSourceError> {
    if is_reference(argument, text) {
        return RunSource::parse(text);
    }
    let source = parse_with_code_file(argument, text, RunSource::from_json).map_err(RunSourceError::Document)?;
    Ok(with_authoring_warnings(source, text))
}

/// Whether the `text` that `argument` stands for is a link or the name of a built-in scenario.
pub fn is_reference(argument: &str, text: &str) -> bool {
    RunSource::is_reference(text.trim()) && (argument == text || !is_script(argument))
}

/// Loads the run that `argument` names, with the ids of the faults that its `faults` field lets a search inject
/// (possibly none).
pub fn load_source_and_faults(argument: &str) -> Result<(RunSource, Vec<&'static str>), SourceError> {
    let text = resolve_text(argument)?;
    let source = parse_source(argument, &text)?;
    // URLs and built-in scenario names have no `faults` field.
    let faults =
        if RunSource::is_reference(&text) { Vec::new() } else { parse_search_faults(&text).unwrap_or_default() };
    Ok((source, faults))
}

/// The run's link, to print on an export. If the run doesn't fit in a link, prints a warning and returns an empty string.
pub fn link_or_warn(source: &RunSource) -> &str {
    let warn = |error: &_| print_stderr(format_args!("warning: the export has no link to the run. {error}"));
    source.checked_url().inspect_err(warn).unwrap_or_default()
}

/// The earliest time by which every script entry and recorded user action can have run, or `None` if there are none.
pub fn last_action_time(recording: &Recording) -> Option<Micros> {
    // The earliest time at which each entry can run.
    let scripted = recording.scenario.script.iter().scan(0, |previous: &mut Micros, entry| {
        *previous = match entry.trigger {
            Trigger::At(from, _) => from,
            Trigger::After(delay, _) | Trigger::When(Condition::Quiet(delay)) => previous.saturating_add(delay),
            Trigger::When(_) => *previous,
        };
        Some(*previous)
    });
    scripted.chain(recording.actions.iter().map(|action| action.at)).max()
}

fn resolve_text(argument: &str) -> Result<String, FileError> {
    if argument == "-" || Path::new(argument).exists() {
        return read_text(argument).map_err(|error| FileError::new(argument, error));
    }
    as_reference(argument).map_err(|error| FileError::new(argument, error.message))
}

/// The text of the file that `argument` names, or `argument` itself if it is a link or a built-in scenario.
pub fn read_file_or_reference(argument: &str) -> Result<String, DocumentError> {
    if argument == "-" || Path::new(argument).exists() {
        return Ok(read_text(argument)?);
    }
    as_reference(argument)
}

fn as_reference(argument: &str) -> Result<String, DocumentError> {
    let ids = scenario_names();
    match RunSource::is_reference(argument) {
        true => Ok(argument.into()),
        false => Err(DocumentError::at_line(1, not_found("scenarios", argument, ids))),
    }
}
