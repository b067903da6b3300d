//! `conclave-cli check`: validates files and reports each problem with its location.

use crate::code_fences::find_code_blocks;
use crate::code_file::parse_with_code_file;
use crate::input::{format_errors, format_warning};
use crate::output::{print_stderr, print_text, report_errors, sanitize};
use crate::source::{is_reference, parse_source, read_file_or_reference};
use conclave_formats::RunSource;
use conclave_formats::document::{DocumentError, remove_dismissed};
use conclave_learn::validate::{Document, validate_json};
use conclave_output::authoring_warnings;
use conclave_output::embed::{Block, recording_warning};
use conclave_output::report::describe_captions;
use pulldown_cmark::Options;
use std::process::ExitCode;

const MARKDOWN_EXTENSIONS: [&str; 4] = [".md", ".mdx", ".mdown", ".markdown"];

/// The warnings about a valid input, or else its errors.
type Problems = Result<Vec<DocumentError>, Vec<DocumentError>>;

#[derive(clap::Args)]
#[command(after_help = "Examples:
  conclave-cli check SCENARIO.yaml EXERCISE.yaml
  conclave-cli check FIGURE.yaml --captions --strict")]
pub struct CheckArgs {
    /// Scenario, experiment, exercise or scene files (JSON or YAML), Markdown pages, custom algorithms (.js), links,
    /// files that contain a link, or names of built-in scenarios. Use - for standard input.
    #[arg(required = true)]
    files: Vec<String>,
    /// Also print each caption of a scenario with the state that it is shown with
    #[arg(long)]
    captions: bool,
    /// Exit with code 1 if there is a warning. To dismiss one, add the comment "# ignore-warning" to its line.
    #[arg(long)]
    strict: bool,
}

#[derive(Default)]
struct Report {
    errors: Vec<String>,
    has_warnings: bool,
    /// `None` unless the user has asked for them.
    captions: Option<String>,
}

pub fn check(args: &CheckArgs) -> ExitCode {
    let mut report = Report { captions: args.captions.then(String::new), ..Report::default() };
    for file in &args.files {
        match read_file_or_reference(file) {
            Ok(text) => report.check_file(file, &text),
            Err(error) => report.errors.extend(format_errors(file, 0, &[error])),
        }
    }
    let status = print_text(report.captions.unwrap_or_default());
    if !report.errors.is_empty() {
        return report_errors(&report.errors);
    }
    if args.strict && report.has_warnings {
        print_stderr("--strict fails on warnings. To dismiss one, add the comment \"# ignore-warning\" to its line.");
        return ExitCode::FAILURE;
    }
    status
}

impl Report {
    fn check_file(&mut self, file: &str, text: &str) {
        let is_markdown = MARKDOWN_EXTENSIONS.iter().any(|extension| file.ends_with(extension));
        let blocks = if is_markdown { find_code_blocks(text, Options::empty()) } else { Vec::new() };
        if blocks.is_empty() {
            self.add(file, 0, text, check_text(file, text));
        }
        for block in blocks {
            let fence_line = text[..block.range.start].split('\n').count() as u32;
            let checked = Block { text: &block.text, options: &block.options }.recorded("", None);
            self.add(file, fence_line, &block.text, checked.map(|(_, warnings)| warnings));
        }
    }

    /// `above` is the number of lines that precede `text` in the file.
    fn add(&mut self, file: &str, above: u32, text: &str, problems: Problems) {
        let warnings = match problems {
            Ok(warnings) => warnings,
            Err(errors) => return self.errors.extend(format_errors(file, above, &errors)),
        };
        self.has_warnings |= !warnings.is_empty();
        warnings.iter().for_each(|warning| print_stderr(format_warning(file, above, warning)));
        if let Some(listing) = &mut self.captions
            && let Ok(source) = parse_source(file, text)
        {
            let place = if above > 0 { format!("{file}:{above}") } else { file.to_owned() };
            match describe_captions(&source) {
                Ok(captions) => *listing += &format!("== {}\n\n{captions}", sanitize(&place)),
                Err(error) => self.errors.extend(format_errors(file, above, &[DocumentError::at_line(1, error)])),
            }
        }
    }
}

fn check_text(file: &str, text: &str) -> Problems {
    if is_reference(file, text) {
        return RunSource::parse(text)
            .map(|source| recording_warning(&source).into_iter().collect())
            .map_err(|error| error.messages().iter().map(|message| DocumentError::at_line(1, message)).collect());
    }
    let (document, mut warnings) = parse_with_code_file(file, text, validate_json)?;
    if let Document::Scenario(recording) = document {
        warnings.extend(authoring_warnings(&recording, text));
        if recording.scenario.is_narrated() {
            warnings.extend(recording_warning(&parse_with_code_file(file, text, RunSource::from_json)?));
        }
    }
    remove_dismissed(&mut warnings, text);
    Ok(warnings)
}
