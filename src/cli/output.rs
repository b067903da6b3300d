//! Output helpers. A closed pipe, as with `| head`, ends the command quietly and successfully. `print!` would panic
//! instead, so Clippy forbids it in the CLI.

use std::fmt::Display;
use std::fs::File;
use std::io;
use std::io::{BufWriter, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// Exit code for an invalid file or invalid arguments.
pub const EXIT_BAD_INPUT: u8 = 2;

/// The `-o` option: where a command writes its result.
#[derive(clap::Args)]
pub struct Output {
    /// Write to this file instead of standard output.
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
}

impl Output {
    /// The file to write to, or `None` for standard output, which `-o -` also selects.
    pub fn file(&self) -> Option<&Path> {
        self.output.as_deref().filter(|&path| path != "-")
    }

    pub fn print(&self, bytes: impl AsRef<[u8]>) -> ExitCode {
        self.write_with(|out| out.write_all(bytes.as_ref()))
    }

    /// Opens the destination and passes it to `write`. This empties an existing file, so validate the input first.
    pub fn write_with(&self, write: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> ExitCode {
        let write_to = |out: &mut dyn Write| {
            let mut out = BufWriter::new(out);
            write(&mut out).and_then(|()| out.flush())
        };
        let Some(path) = self.file() else { return exit_code(write_to(&mut io::stdout().lock())) };
        match File::create(path).and_then(|mut file| write_to(&mut file)) {
            Ok(()) => ExitCode::SUCCESS,
            Err(error) => report_errors(&[format!("cannot write {}: {error}", path.display())]),
        }
    }
}

/// Replaces the control characters in one line of user text, which a terminal would interpret.
pub fn sanitize(line: &str) -> String {
    conclave_text::printable(line)
}

/// Writes the text to standard output and returns the exit code.
pub fn print_text(text: impl AsRef<[u8]>) -> ExitCode {
    let mut out = io::stdout().lock();
    exit_code(out.write_all(text.as_ref()).and_then(|()| out.flush()))
}

/// Converts the result of writing to standard output into an exit code. A broken pipe counts as success.
fn exit_code(result: io::Result<()>) -> ExitCode {
    match result {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            print_stderr(format_args!("cannot write to standard output: {error}"));
            ExitCode::FAILURE
        }
        _ => ExitCode::SUCCESS,
    }
}

/// Writes a message to standard error, ignoring write errors. Messages quote the input, so each line is sanitized.
pub fn print_stderr(message: impl Display) {
    let lines: Vec<String> = message.to_string().split('\n').map(sanitize).collect();
    let _ = writeln!(io::stderr(), "{}", lines.join("\n"));
}

/// Prints each problem to standard error and returns `EXIT_BAD_INPUT`.
pub fn report_errors(problems: &[impl Display]) -> ExitCode {
    problems.iter().for_each(print_stderr);
    ExitCode::from(EXIT_BAD_INPUT)
}
