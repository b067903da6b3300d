//! Output helpers. A closed pipe, as with `| head`, ends the command quietly and successfully. `print!` would panic
//! instead, so Clippy forbids it in the CLI.

use std::fmt::Display;
use std::io;
use std::io::{ErrorKind, Write};
use std::process::ExitCode;

/// Writes the text to standard output and returns the exit code.
pub fn print_text(text: impl AsRef<[u8]>) -> ExitCode {
    let mut out = io::stdout().lock();
    exit_code(out.write_all(text.as_ref()).and_then(|()| out.flush()))
}

/// Converts the result of writing to standard output into an exit code. A broken pipe counts as success.
pub fn exit_code(result: io::Result<()>) -> ExitCode {
    match result {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            print_stderr(format_args!("cannot write to standard output: {error}"));
            ExitCode::FAILURE
        }
        _ => ExitCode::SUCCESS,
    }
}

/// Writes a line to standard error, ignoring write errors.
pub fn print_stderr(line: impl Display) {
    let _ = writeln!(io::stderr(), "{line}");
}
