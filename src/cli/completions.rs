//! `conclave-cli completions`: prints a shell completion script.

use crate::builtin::{EXPERIMENTS, exercise_ids, scenario_names};
use crate::output::Output;
use clap::builder::PossibleValuesParser;
use clap_complete::Shell;
use std::process::ExitCode;

#[derive(clap::Args)]
#[command(after_help = "Examples:
  conclave-cli completions bash -o conclave-cli.bash
  conclave-cli completions zsh -o _conclave-cli")]
pub struct CompletionsArgs {
    /// The shell to print the script for.
    shell: Shell,
    #[command(flatten)]
    output: Output,
}

pub fn completions(args: &CompletionsArgs, mut command: clap::Command) -> ExitCode {
    // Bash completes file names if no value matches. In the other shells, a list of values would replace them.
    if args.shell == Shell::Bash {
        command = command.mut_subcommands(with_builtin_names);
    }
    // `generate` panics on a write error such as a closed pipe, so it writes to memory.
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut command, "conclave-cli", &mut script);
    args.output.print(script)
}

/// Offers the built-in names that a subcommand accepts in place of its input file.
fn with_builtin_names(command: clap::Command) -> clap::Command {
    let names: Vec<&'static str> = match command.get_name() {
        "run" | "export" | "search" | "check" | "link" | "html" => scenario_names().collect(),
        "lab" => EXPERIMENTS.iter().map(|&(id, _)| id).collect(),
        "grade" => exercise_ids().collect(),
        _ => return command,
    };
    let input = command.get_positionals().next().map(|argument| argument.get_id().clone());
    command.mut_args(|argument| match input.as_ref() == Some(argument.get_id()) {
        true => argument.value_parser(PossibleValuesParser::new(names.clone())),
        false => argument,
    })
}
