//! `conclave-cli link`: prints a URL that opens a scenario in the web app.

use crate::input::report_errors;
use crate::output::print_text;
use crate::source::load_source;
use std::process::ExitCode;

#[derive(clap::Args)]
#[command(after_help = "Examples:
  conclave-cli link raft-split-vote --base https://example.com/conclave/")]
pub struct LinkArgs {
    /// A scenario file (JSON or YAML) or the name of a built-in scenario such as raft-split-vote. Use - for standard
    /// input.
    file: String,
    /// Base URL of the web app, prepended to the link.
    #[arg(long, value_name = "URL", default_value = "")]
    base: String,
}

pub fn link(args: &LinkArgs) -> ExitCode {
    match load_source(&args.file) {
        Ok(source) => print_text(format!("{}\n", source.absolute_url(&args.base))),
        Err(error) => report_errors(&[error]),
    }
}
