//! `conclave-cli html`: prints HTML that embeds a scenario, with a fallback for readers without JavaScript.

use crate::input::{format_errors, format_warning};
use crate::output::{Output, print_stderr, report_errors};
use crate::source::read_file_or_reference;
use conclave_output::embed::Block;
use std::process::ExitCode;

#[derive(clap::Args)]
#[command(after_help = "Examples:
  conclave-cli html SCENARIO.yaml --site /conclave/ -o EMBED.html
  conclave-cli html raft-split-vote --options 'stop=2s loop autoplay'")]
pub struct HtmlArgs {
    /// A scenario file (JSON or YAML), a link in quotes, or the name of a built-in scenario. Use - for standard input.
    file: String,
    /// URL of the web app, either absolute or relative to the page that will contain the HTML.
    #[arg(long, value_name = "URL", default_value = "conclave/")]
    site: String,
    /// Attributes for the element, written as on a code block: 'start=2s loop caption="A crash"'.
    #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true)]
    options: String,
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
    let text = read_file_or_reference(&args.file).map_err(|error| vec![error]);
    match text.and_then(|text| Block { text: &text, options: &args.options }.html(&args.site)) {
        Ok((html, warnings)) => {
            warnings.iter().for_each(|warning| print_stderr(format_warning(name, args.above, warning)));
            args.output.print(format!("{html}\n"))
        }
        Err(problems) => report_errors(&format_errors(name, args.above, &problems)),
    }
}
