//! Reads a file of answers one row at a time, so that the page can stay responsive.

use conclave_learn::gradebook::{Sheet, SheetReader, Table, TableError, read_tables};
use conclave_text::t;
use std::collections::VecDeque;

/// A file or pasted text that has been read.
pub struct Source {
    pub name: String,
    pub sheets: Vec<Sheet>,
    /// Whether these are the built-in sample answers, to which the teacher's exercise doesn't apply.
    pub is_sample: bool,
}

/// How many rows have been read or graded.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Progress {
    pub done: usize,
    pub total: usize,
}

#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    #[error("{}", t!("gradebook-unreadable-file"))]
    Unreadable,
    #[error("{}", t!("gradebook-empty"))]
    Empty,
    #[error(transparent)]
    Table(#[from] TableError),
}

pub(super) struct SourceReader {
    /// Holds the sheets that have been read so far.
    pub source: Source,
    pub progress: Progress,
    unread: VecDeque<SheetReader>,
}

impl SourceReader {
    pub fn new(name: &str, is_sample: bool, bytes: &[u8]) -> Result<SourceReader, OpenError> {
        let tables = read_tables(bytes)?;
        Ok(SourceReader {
            source: Source { name: name.to_owned(), sheets: Vec::new(), is_sample },
            progress: Progress { done: 0, total: tables.iter().map(Table::row_count).sum() },
            unread: tables.into_iter().map(SheetReader::new).collect(),
        })
    }

    /// Returns false once every row has been read.
    pub fn read_row(&mut self) -> bool {
        while let Some(mut sheet) = self.unread.pop_front() {
            if sheet.read_row() {
                self.unread.push_front(sheet);
                self.progress.done += 1;
                return true;
            }
            self.source.sheets.push(sheet.finish());
        }
        false
    }
}
