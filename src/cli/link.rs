//! `conclave-cli link`: prints a URL that opens a scenario, an exercise, an experiment or scenes in the web app.

use crate::builtin::{EXPERIMENTS, exercise_ids, not_found, scenario_names};
use crate::input::{FileError, read_text};
use crate::output::{Output, print_stderr, report_errors};
use crate::source::parse_source;
use conclave_formats::document::{DocumentKind, experiment_from_json, parse_document_with};
use conclave_formats::link::LinkLimitError;
use conclave_formats::syntax::parser::{self, Json};
use conclave_formats::url::{AppRoute, LabRoute, LearnPage, Page};
use conclave_formats::{RunSource, RunSourceError};
use conclave_learn::exercise::parse_exercise;
use conclave_learn::scenes::{MAX_URL_BYTES, parse_scenes};
use std::path::Path;
use std::process::ExitCode;

#[derive(clap::Args)]
#[command(after_help = "Examples:
  conclave-cli link raft-split-vote --base https://example.com/conclave/
  conclave-cli link EXERCISE.yaml
  conclave-cli link wide-area")]
pub struct LinkArgs {
    /// A scenario, exercise, experiment or scene file (JSON or YAML), or the name of a built-in scenario, exercise or
    /// experiment. Use - for standard input.
    file: String,
    /// Base URL of the web app, prepended to the link.
    #[arg(long, value_name = "URL", default_value = "")]
    base: String,
    #[command(flatten)]
    output: Output,
}

#[derive(Debug, thiserror::Error)]
enum LinkCommandError {
    #[error(transparent)]
    Unreadable(#[from] FileError),
    #[error(transparent)]
    Invalid(#[from] RunSourceError),
    #[error(transparent)]
    Limit(#[from] LinkLimitError),
    #[error(
        "the web app has no URL for this experiment: a link can only open a built-in experiment and change its base \
         scenario. To run this file, use: conclave-cli lab"
    )]
    CustomExperiment,
}

pub fn link(args: &LinkArgs) -> ExitCode {
    match find_url(&args.file) {
        Ok(url) => args.output.print(format!("{}\n", RunSource::resolve_url(&url, &args.base))),
        Err(error) => report_errors(&[error]),
    }
}

/// The URL or fragment for a file, a link or a built-in name, which take precedence in that order.
fn find_url(argument: &str) -> Result<String, LinkCommandError> {
    let experiment_ids = || EXPERIMENTS.iter().map(|&(id, _)| id);
    if argument == "-" || Path::new(argument).is_file() {
        url_for_text(argument, &read_text(argument).map_err(|error| FileError::new(argument, error))?)
    } else if RunSource::is_reference(argument) {
        url_for_text(argument, argument)
    } else if exercise_ids().any(|id| id == argument) {
        Ok(LearnPage::Exercise(argument.into(), None).to_fragment())
    } else if experiment_ids().any(|id| id == argument) {
        Ok(format!("#/lab/{argument}"))
    } else {
        let known = scenario_names().chain(exercise_ids()).chain(experiment_ids());
        Err(FileError::new(argument, not_found("scenarios", argument, known)).into())
    }
}

fn url_for_text(argument: &str, text: &str) -> Result<String, LinkCommandError> {
    let json = parse_document_with(text, |json| Ok(json.clone())).unwrap_or_default();
    match DocumentKind::detect(&json) {
        Some(DocumentKind::Exercise) => {
            let payload = parse_exercise(text).map_err(RunSourceError::Document)?.to_url_payload();
            LinkLimitError::check_length(&payload)?;
            Ok(LearnPage::SharedExercise(payload, None).to_fragment())
        }
        Some(DocumentKind::Experiment) => experiment_url(&json),
        Some(DocumentKind::Scenes) => {
            let url = parse_scenes(text).map_err(RunSourceError::Document)?.to_url("");
            Ok(url.map_err(|length| LinkLimitError::TooLong { length, limit: MAX_URL_BYTES })?)
        }
        Some(DocumentKind::Scenario) | None => {
            let source = parse_source(argument, text)?;
            source.warnings.iter().for_each(|problem| print_stderr(format_args!("warning: {problem}")));
            Ok(source.checked_url()?.to_owned())
        }
    }
}

fn experiment_url(json: &Json) -> Result<String, LinkCommandError> {
    experiment_from_json(json).map_err(RunSourceError::Document)?;
    let route_via = |&(id, text): &(&str, &str)| LabRoute::for_edited_builtin(id, &parser::parse(text).ok()?, json);
    let route = EXPERIMENTS.iter().find_map(route_via).ok_or(LinkCommandError::CustomExperiment)?;
    Ok(AppRoute::new(Page::Lab(route)).to_string())
}
