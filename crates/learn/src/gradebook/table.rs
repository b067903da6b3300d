//! Reads a file of answers into tables of text.

use super::{delimited, xlsx};
use conclave_formats::syntax::decode_text;
use conclave_formats::url::is_invisible;
use conclave_text::t;

pub const MAX_FILE_BYTES: usize = 10 << 20;
/// Limit on the non-empty rows of a file, across all of its sheets.
pub const MAX_ROWS: usize = 10_000;
pub(super) const MAX_COLUMNS: usize = 1_000;
/// Limit on the cells of a file, including empty ones.
pub(super) const MAX_CELLS: usize = 1_000_000;
/// Limit on the size of a workbook after decompression.
pub(super) const MAX_UNPACKED_BYTES: usize = 50 << 20;

#[derive(Clone, Debug, Default)]
pub struct Table {
    /// The name of the workbook's sheet. Empty for a text file.
    pub name: String,
    /// The rows that aren't blank.
    pub(super) rows: Vec<Row>,
}

#[derive(Clone, Debug)]
pub(super) struct Row {
    /// The row number that a spreadsheet shows, starting at 1.
    pub number: usize,
    pub cells: Vec<Cell>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Cell {
    pub text: String,
    /// The target of the cell's hyperlink, in a workbook.
    pub hyperlink: Option<String>,
}

/// Why a file can't be read as a table. Each message is a complete sentence.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum TableError {
    #[error("{}", t!("gradebook-error-too-large", megabytes = MAX_FILE_BYTES >> 20))]
    TooLarge,
    #[error("{}", t!("gradebook-error-unpacked-too-large", megabytes = MAX_UNPACKED_BYTES >> 20))]
    UnpackedTooLarge,
    #[error("{}", t!("gradebook-error-too-many-rows", thousands = MAX_ROWS / 1_000))]
    TooManyRows,
    #[error("{}", t!("gradebook-error-too-many-columns", thousands = MAX_COLUMNS / 1_000))]
    TooManyColumns,
    #[error("{}", t!("gradebook-error-too-many-cells", millions = MAX_CELLS / 1_000_000))]
    TooManyCells,
    #[error("{}", t!("gradebook-error-not-unicode"))]
    NotUnicode,
    #[error("{}", t!("gradebook-error-not-a-table"))]
    NotATable,
    #[error("{}", t!("gradebook-error-workbook"))]
    UnreadableWorkbook,
    #[error("{}", t!("gradebook-error-unclosed-quote", row, start))]
    UnclosedQuote { row: usize, start: String },
}

/// Reads the visible sheets of an xlsx workbook, or delimited text, such as a CSV file or pasted cells.
///
/// # Errors
/// The file exceeds a limit, is damaged or has another format.
pub fn read_tables(bytes: &[u8]) -> Result<Vec<Table>, TableError> {
    if bytes.len() > MAX_FILE_BYTES {
        return Err(TableError::TooLarge);
    }
    if bytes.starts_with(b"PK\x03\x04") {
        return xlsx::read_workbook(bytes);
    }
    let text = decode_text(bytes).map_err(|_| TableError::NotUnicode)?;
    if is_markup(&text) {
        return Err(TableError::NotATable);
    }
    Ok(vec![delimited::read_table(&text)?])
}

/// Any text splits into rows, so a learning platform's HTML or JSON export would be graded with markup for names.
fn is_markup(text: &str) -> bool {
    let start = text.chars().filter(|c| !c.is_whitespace()).take(6).collect::<String>().to_lowercase();
    ["<!", "<?", "<html", "<table", "{", "[[", "[{"].iter().any(|prefix| start.starts_with(prefix))
}

impl Table {
    pub fn row_count(&self) -> usize {
        self.rows.len()
    }
}

impl Cell {
    /// A cell without surrounding whitespace, and without control characters other than line breaks and tabs.
    pub fn new(text: &str) -> Cell {
        let is_text = |c: &char| !c.is_control() || c.is_whitespace();
        Cell { text: text.trim_matches(is_invisible).chars().filter(is_text).collect(), hyperlink: None }
    }

    pub fn is_empty(&self) -> bool {
        self.text.is_empty() && self.hyperlink.is_none()
    }
}

/// Collapses whitespace and removes control characters, so that user text is safe to show in a table or a terminal.
pub(super) fn single_line(text: &str) -> String {
    let is_hidden = |c: char| c.is_control() || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    text.split_whitespace().map(|word| word.replace(is_hidden, "")).collect::<Vec<_>>().join(" ")
}

/// The start of `text` on a single line, for use in a label or message.
pub(super) fn excerpt(text: &str) -> String {
    const MAX_CHARS: usize = 48;
    let line = single_line(text);
    match line.char_indices().nth(MAX_CHARS) {
        Some((end, _)) => format!("{}…", line[..end].trim_end()),
        None => line,
    }
}

/// The most frequent value and its count. The smallest value wins a tie.
pub(super) fn most_common<T: Ord>(values: impl IntoIterator<Item = T>) -> Option<(T, usize)> {
    let mut counts = std::collections::BTreeMap::new();
    for value in values {
        *counts.entry(value).or_insert(0) += 1;
    }
    counts.into_iter().rev().max_by_key(|&(_, count)| count)
}
