//! `conclave-cli html`: prints HTML that embeds a scenario, with a fallback for readers without JavaScript.

use crate::input::{format_problem, format_warning, read_text, report_errors};
use crate::output::{Output, print_stderr};
use conclave_formats::RunSource;
use conclave_formats::document::{DocumentError, validate_scenario};
use conclave_formats::embed::element_with_fallback;
use std::process::ExitCode;

#[derive(clap::Args)]
#[command(after_help = "Examples:
  conclave-cli html SCENARIO.yaml --site /conclave/ -o EMBED.html")]
pub struct HtmlArgs {
    /// A scenario file (JSON or YAML). Use - for standard input.
    file: String,
    /// URL of the web app, either absolute or relative to the page that will contain the HTML.
    #[arg(long, value_name = "URL", default_value = "conclave/")]
    site: String,
    /// File name to use in error messages.
    #[arg(long, value_name = "FILE")]
    name: Option<String>,
    /// Number of lines that precede the scenario in that file, added to line numbers in error messages.
    #[arg(long, value_name = "LINES", default_value_t = 0)]
    above: u32,
    #[command(flatten)]
    output: Output,
}

pub fn html(args: &HtmlArgs) -> ExitCode {
    let name = args.name.as_ref().unwrap_or(&args.file);
    let text = read_text(&args.file).map_err(|error| vec![error.into()]);
    match text.and_then(|text| embed_html(&text, name, args.above, &args.site)) {
        Ok(html) => args.output.print(format!("{html}\n")),
        Err(problems) => {
            let lines: Vec<String> = problems.iter().map(|problem| format_problem(name, args.above, problem)).collect();
            report_errors(&lines)
        }
    }
}

/// Builds the HTML that embeds the scenario `text` in a page, using the web app at the URL `site`. Prints warnings to
/// standard error, located by `file` and `line_offset` (the number of lines before the scenario).
pub fn embed_html(text: &str, file: &str, line_offset: u32, site: &str) -> Result<String, Vec<DocumentError>> {
    let (recording, warnings) = validate_scenario(text)?;
    warnings.iter().for_each(|problem| print_stderr(format_warning(file, line_offset, problem)));
    element_with_fallback(&RunSource::from_recording(recording), site, text)
        .map_err(|error| vec![DocumentError::at_line(1, error)])
}
