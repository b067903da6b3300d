//! `conclave-cli completions`: prints a shell completion script.

use crate::output::Output;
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
    // `generate` panics on a write error such as a closed pipe, so it writes to memory.
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut command, "conclave-cli", &mut script);
    args.output.print(script)
}
