//! `conclave-cli check`: validates files and reports each problem with its location.

use crate::code_file::parse_with_code_file;
use crate::input::{format_errors, format_warning};
use crate::output::{print_stderr, print_text, report_errors, sanitize};
use crate::source::{is_reference, parse_source, read_file_or_reference};
use conclave_formats::RunSource;
use conclave_formats::document::DocumentError;
use conclave_learn::validate::{Document, validate_json};
use conclave_output::authoring_warnings;
use conclave_output::report::describe_captions;
use std::process::ExitCode;

#[derive(clap::Args)]
#[command(after_help = "Examples:
  conclave-cli check SCENARIO.yaml EXERCISE.yaml
  conclave-cli check FIGURE.yaml --captions")]
pub struct CheckArgs {
    /// Scenario, experiment, exercise or scene files (JSON or YAML), custom algorithms (.js), links, files that contain
    /// a link, or names of built-in scenarios. Use - for standard input.
    #[arg(required = true)]
    files: Vec<String>,
    /// Also print each caption of a scenario with the state that it is shown with
    #[arg(long)]
    captions: bool,
}

pub fn check(args: &CheckArgs) -> ExitCode {
    let (mut errors, mut report) = (Vec::new(), String::new());
    for file in &args.files {
        let checked = read_file_or_reference(file).map_err(|error| vec![error]).and_then(|text| {
            check_text(file, &text)?.iter().for_each(|problem| print_stderr(format_warning(file, 0, problem)));
            if args.captions { list_captions(file, &text) } else { Ok(String::new()) }
        });
        match checked {
            Ok(captions) => report += &captions,
            Err(problems) => errors.extend(format_errors(file, 0, &problems)),
        }
    }
    let status = print_text(report);
    if errors.is_empty() { status } else { report_errors(&errors) }
}

/// Empty for a valid file that isn't a scenario.
fn list_captions(file: &str, text: &str) -> Result<String, Vec<DocumentError>> {
    let Ok(source) = parse_source(file, text) else { return Ok(String::new()) };
    let captions = describe_captions(&source).map_err(|error| vec![DocumentError::at_line(1, error)])?;
    Ok(format!("== {}\n\n{captions}", sanitize(file)))
}

fn check_text(file: &str, text: &str) -> Result<Vec<DocumentError>, Vec<DocumentError>> {
    if is_reference(file, text) {
        return RunSource::parse(text)
            .map(|_| Vec::new())
            .map_err(|error| error.messages().iter().map(|message| DocumentError::at_line(1, message)).collect());
    }
    let (document, mut warnings) = parse_with_code_file(file, text, validate_json)?;
    if let Document::Scenario(recording) = document {
        warnings.extend(authoring_warnings(&recording, text));
    }
    Ok(warnings)
}
