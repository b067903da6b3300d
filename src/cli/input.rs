//! Reads input files and describes their problems.

use conclave_formats::document::{DocumentError, MAX_ERRORS};
use conclave_formats::syntax::decode_text;
use conclave_formats::syntax::parser::MAX_INPUT_BYTES;
use conclave_text::t;
use std::fmt::Display;
use std::fs::File;
use std::io;
use std::io::Read;

/// Reads at most `limit` bytes from a file, or from standard input for `-`.
pub fn read_up_to(file: &str, limit: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    match file {
        "-" => io::stdin().lock().take(limit).read_to_end(&mut bytes),
        file => File::open(file)?.take(limit).read_to_end(&mut bytes),
    }?;
    Ok(bytes)
}

/// Reads and decodes a size-limited text file, such as a scenario file or a saved link.
pub fn read_text(file: &str) -> Result<String, ReadError> {
    // Allow for UTF-16, which takes two bytes per character plus a byte order mark.
    let limit = 2 * MAX_INPUT_BYTES + 2;
    let bytes = read_up_to(file, limit as u64 + 1)?;
    if bytes.len() > limit {
        let message = t!("error-input-too-large", megabytes = MAX_INPUT_BYTES >> 20);
        return Err(ReadError::Content(DocumentError::at_line(1, message)));
    }
    decode_text(&bytes).map_err(|error| ReadError::Content(error.into()))
}

/// Reads a whole file, or standard input for `-`.
pub fn read_bytes(file: &str) -> io::Result<Vec<u8>> {
    read_up_to(file, u64::MAX)
}

#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    #[error(transparent)]
    Io(#[from] io::Error),
    /// The input was read, but it is not text or exceeds the size limit.
    #[error(transparent)]
    Content(DocumentError),
}

impl From<ReadError> for DocumentError {
    fn from(error: ReadError) -> DocumentError {
        match error {
            ReadError::Content(error) => error,
            other => DocumentError::at_line(1, other),
        }
    }
}

/// Any problem with a file, prefixed with the file's name.
#[derive(Debug, thiserror::Error)]
#[error("{file}: {message}")]
pub struct FileError {
    file: String,
    message: String,
}

impl FileError {
    pub fn new(file: &str, problem: impl Display) -> FileError {
        FileError { file: file.into(), message: problem.to_string() }
    }
}

/// Formats a problem as `FILE:LINE: path: message` for editors and CI. `line_offset` is added to the line number.
pub fn format_problem(file: &str, line_offset: u32, problem: &DocumentError) -> String {
    let DocumentError { line, path, message, .. } = problem;
    if problem.code_file().is_some() {
        return problem.to_string();
    }
    let path_prefix = if path.is_empty() { String::new() } else { format!("{path}: ") };
    format!("{file}:{}: {path_prefix}{message}", line_offset + line)
}

/// Formats a file's errors, followed by a note if the parser stopped at its limit.
pub fn format_errors(file: &str, line_offset: u32, errors: &[DocumentError]) -> Vec<String> {
    let note = (errors.len() >= MAX_ERRORS)
        .then(|| format!("{file}: stopped after {MAX_ERRORS} errors; fix these to see any others"));
    errors.iter().map(|error| format_problem(file, line_offset, error)).chain(note).collect()
}

/// Formats a warning as `FILE:LINE: path: warning: message`. `line_offset` is added to the line number.
pub fn format_warning(file: &str, line_offset: u32, problem: &DocumentError) -> String {
    let message = format!("warning: {}", problem.message);
    format_problem(file, line_offset, &DocumentError { message, ..problem.clone() })
}
