//! `conclave-cli check`: validates files and reports each problem with its location.

use crate::input::{ReadError, format_problem, format_warning, read_text, report_errors};
use crate::output::print_stderr;
use conclave_formats::document::DocumentError;
use conclave_formats::run_source::RunSource;
use conclave_learn::validate::validate as check_document;
use std::process::ExitCode;

#[derive(clap::Args)]
pub struct CheckArgs {
    /// Scenario, experiment, exercise or scene files (JSON or YAML), or files containing a link. Use - for standard input.
    #[arg(required = true)]
    files: Vec<String>,
}

pub fn check(args: &CheckArgs) -> ExitCode {
    let mut errors = Vec::new();
    for file in &args.files {
        match check_file(file) {
            Ok(warnings) => warnings.iter().for_each(|problem| print_stderr(format_warning(file, 0, problem))),
            Err(problems) => errors.extend(problems.iter().map(|problem| format_problem(file, 0, problem))),
        }
    }
    if errors.is_empty() { ExitCode::SUCCESS } else { report_errors(&errors) }
}

fn check_file(file: &str) -> Result<Vec<DocumentError>, Vec<DocumentError>> {
    let file_error = |message: String| DocumentError { line: 1, path: String::new(), message };
    let text = read_text(file).map_err(|error| match error {
        ReadError::Io(error) => vec![file_error(error.to_string())],
        ReadError::Content(problem) => vec![problem],
    })?;
    if RunSource::is_reference(&text) {
        return RunSource::parse(&text)
            .map(|_| Vec::new())
            .map_err(|problems| problems.into_iter().map(file_error).collect());
    }
    check_document(&text).map(|(_, warnings)| warnings)
}
