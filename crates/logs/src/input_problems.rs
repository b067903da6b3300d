//! Describes the parts of the input that could not be used.

use crate::SystemId;
use crate::limits::{MAX_DOCUMENT_BYTES, MAX_FILES, MAX_LINE_BYTES, MAX_LINES, MAX_NESTING};
use conclave_text::t;

/// A file that contributed no line to the analysis.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct UnusedFile {
    pub name: String,
    pub reason: UnusedReason,
}

/// Why a file contributed nothing. Each message consists of complete sentences.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum UnusedReason {
    #[error("{}", t!("logs-unused-empty"))]
    Empty,
    #[error("{}", t!("logs-unused-unrecognized"))]
    Unrecognized,
    #[error("{}", t!("logs-unused-no-timestamps"))]
    NoTimestamps,
    #[error("{}", t!("logs-unused-other-system", system = system.vocabulary().system))]
    OtherSystem { system: SystemId },
    /// Holds the name of a system that Conclave recognizes but can't analyze.
    #[error("{}", t!("logs-error-unsupported", system))]
    Unsupported { system: &'static str },
    #[error("{}", t!("logs-unused-other-group"))]
    OtherGroup,
    #[error("{}", t!("logs-unused-unknown-group"))]
    UnknownGroup,
    #[error("{}", t!("logs-unused-not-text"))]
    NotText,
    #[error("{}", t!("logs-unused-compression", format, command))]
    UnsupportedCompression { format: &'static str, command: &'static str },
    #[error("{}", t!("logs-unused-zip-method"))]
    UnsupportedZipEntry,
    #[error("{}", t!("logs-unused-damaged"))]
    Damaged,
    #[error("{}", t!("logs-unused-nested", levels = MAX_NESTING))]
    NestedTooDeeply,
    #[error("{}", t!("logs-unused-large-document", megabytes = MAX_DOCUMENT_BYTES >> 20))]
    DocumentTooLarge,
    #[error("{}", t!("logs-unused-link"))]
    Link,
    /// A socket, pipe or device in a folder or an archive.
    #[error("{}", t!("logs-unused-special"))]
    SpecialFile,
    #[error("{}", t!("logs-unused-unreadable", error))]
    Unreadable { error: String },
}

/// A part of a file that was skipped.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum InputWarning {
    /// `count` lines were cut at `MAX_LINE_BYTES`, of which `line` is the first.
    #[error("{}", t!("logs-note-long-lines", file, line, count, megabytes = MAX_LINE_BYTES >> 20))]
    LongLines { file: String, line: u32, count: usize },
    #[error("{}", t!("logs-note-damaged", file))]
    Damaged { file: String },
    #[error("{}", problem.describe(file, *line))]
    InvalidLine { file: String, line: u32, problem: LineProblem },
    #[error("{}", t!("logs-note-more-invalid", count))]
    MoreInvalidLines { count: usize },
}

/// Why a line of a trace is invalid.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum LineProblem {
    NotJson,
    Missing {
        field: &'static str,
    },
    /// `expected` is a translated phrase, and `value` is JSON text.
    Invalid {
        field: &'static str,
        expected: &'static str,
        value: String,
    },
}

impl LineProblem {
    fn describe(&self, file: &str, line: u32) -> String {
        match self {
            LineProblem::NotJson => t!("logs-note-invalid-json", file, line),
            LineProblem::Missing { field } => t!("logs-note-missing-value", file, line, field),
            LineProblem::Invalid { field, expected, value } => {
                t!("logs-note-invalid-value", file, line, field, expected, value)
            }
        }
    }
}

/// The input as a whole can't be read.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum InputError {
    #[error("{}", t!("logs-error-read", file, error))]
    Read { file: String, error: String },
    #[error("{}", t!("logs-error-scratch", file, error))]
    Scratch { file: String, error: String },
    #[error("{}", t!("logs-error-unpacked-too-large", file, megabytes = limit >> 20))]
    UnpackedTooLarge { file: String, limit: u64 },
    #[error("{}", t!("logs-error-too-many-lines", file, millions = MAX_LINES / 1_000_000))]
    TooManyLines { file: String },
    #[error("{}", t!("logs-error-too-many-files", thousands = MAX_FILES / 1_000))]
    TooManyFiles,
}

impl InputError {
    pub(crate) fn read(file: &str, error: &std::io::Error) -> InputError {
        InputError::Read { file: file.into(), error: error.to_string() }
    }
}

/// One note for each reason, which names the files that were not used for that reason, and one for each warning.
pub(crate) fn describe_problems(unused_files: &[UnusedFile], warnings: &[InputWarning]) -> Vec<String> {
    let mut by_reason: Vec<(&UnusedReason, Vec<&str>)> = Vec::new();
    for file in unused_files {
        match by_reason.iter_mut().find(|(reason, _)| **reason == file.reason) {
            Some((_, names)) => names.push(&file.name),
            None => by_reason.push((&file.reason, vec![&file.name])),
        }
    }
    let unused = by_reason.iter().map(|(reason, names)| t!("logs-note-unused", files = names.join(", "), reason));
    unused.chain(warnings.iter().map(InputWarning::to_string)).collect()
}
