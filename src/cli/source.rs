//! Resolves a command's input: a file, standard input, a link, or the name of a built-in scenario.

use crate::input::read_text;
use conclave_formats::document::search_goal::parse_search_faults;
use conclave_formats::run_source::RunSource;
use std::path::Path;

/// # Errors
/// The argument is not a file, a link or a built-in scenario, or its content is invalid.
pub fn load_source(argument: &str) -> Result<RunSource, Vec<String>> {
    RunSource::parse(&resolve_text(argument)?)
}

/// Like `load_source`, but also returns the action ids in the file's `faults` field, which may be empty.
pub fn load_source_and_faults(argument: &str) -> Result<(RunSource, Vec<&'static str>), Vec<String>> {
    let text = resolve_text(argument)?;
    let source = RunSource::parse(&text)?;
    // URLs and built-in scenario names have no `faults` field.
    let faults =
        if RunSource::is_reference(&text) { Vec::new() } else { parse_search_faults(&text).unwrap_or_default() };
    Ok((source, faults))
}

fn resolve_text(argument: &str) -> Result<String, Vec<String>> {
    if argument == "-" || Path::new(argument).exists() {
        return read_text(argument).map_err(|error| vec![format!("{argument}: {error}")]);
    }
    match RunSource::is_reference(argument) {
        true => Ok(argument.into()),
        false => Err(vec![format!("{argument}: no such file, and not a link or a built-in scenario")]),
    }
}
