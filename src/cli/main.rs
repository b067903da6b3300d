//! The command-line interface.
#![allow(clippy::disallowed_methods, reason = "the CLI reads files and the clock")]

mod builtin;
mod check;
mod code_fences;
mod code_file;
mod completions;
mod export;
mod export_format;
mod export_raster;
mod grade;
mod html;
mod input;
mod lab;
mod lab_text;
mod link;
mod list;
mod log;
mod log_input;
mod mdbook;
mod mdbook_includes;
mod output;
mod progress;
mod run;
mod schema;
mod search;
mod search_code;
mod search_report;
mod source;
mod table;

use clap::{CommandFactory, Parser, Subcommand};
use std::process::ExitCode;

/// Simulate leader election, inject faults, and check safety properties.
#[derive(Parser)]
#[command(
    name = "conclave-cli",
    version,
    after_help = "Examples:
  conclave-cli list
  conclave-cli run raft-split-vote --text
  conclave-cli lab wide-area --trials 100 --text

Run conclave-cli COMMAND --help for a command's options and examples."
)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Run a scenario and print a summary as JSON Lines or text.
    Run(run::RunArgs),
    /// Export a run as an image, an animated GIF, a diagram or a transcript.
    Export(export::ExportArgs),
    /// Run an experiment over many seeds in parallel and print the results as JSON Lines, CSV or a table.
    Lab(lab::LabArgs),
    /// Search for a counterexample, such as a safety violation, and print it as a scenario file.
    Search(search::SearchArgs),
    /// Validate files and report problems as FILE:LINE: path: message.
    Check(check::CheckArgs),
    /// Print the JSON Schema for scenario files, which gives editors completion and validation.
    Schema(schema::SchemaArgs),
    /// Print a URL that opens a scenario, an exercise or an experiment in the web app.
    Link(link::LinkArgs),
    /// Print HTML that embeds a scenario, with a fallback image and text, for use by site generators.
    Html(html::HtmlArgs),
    /// Run as an mdBook preprocessor that turns conclave code blocks into simulations.
    Mdbook(mdbook::MdBookArgs),
    /// Analyze a real cluster's logs and report each leader change and its cause, as JSON or text.
    Log(log::LogArgs),
    /// Grade students' answers to an exercise from a form export, and print the results as CSV.
    Grade(grade::GradeArgs),
    /// List the built-in scenarios, experiments, exercises, presets and rules.
    List(list::ListArgs),
    /// Print a completion script for your shell.
    Completions(completions::CompletionsArgs),
}

fn main() -> ExitCode {
    let command = Cli::parse().command;
    // Exercises never use custom code, so code in a student's answer is refused without being evaluated.
    if !matches!(command, Command::Grade(_)) {
        conclave_custom::native::install();
    }
    match command {
        Command::Run(args) => run::run(&args),
        Command::Export(args) => export::export(&args),
        Command::Lab(args) => lab::lab(&args),
        Command::Search(args) => search::search(&args),
        Command::Check(args) => check::check(&args),
        Command::Schema(args) => schema::schema(&args),
        Command::Link(args) => link::link(&args),
        Command::Html(args) => html::html(&args),
        Command::Mdbook(args) => mdbook::mdbook(&args),
        Command::Log(args) => log::log(&args),
        Command::Grade(args) => grade::grade(&args),
        Command::List(args) => list::list(&args),
        Command::Completions(args) => completions::completions(&args, Cli::command()),
    }
}
