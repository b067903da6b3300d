//! Parses the table of student names and links for `conclave-cli grade`, as exported by spreadsheets and online forms.

use crate::submission_columns::Columns;
use conclave_formats::document::DocumentError;
use conclave_formats::syntax::encoding_and_file_type::{self, DecodeError};
use conclave_formats::url::is_invisible;
use conclave_learn::exercise::submission::looks_like_run;
use conclave_text::t;
use std::io;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Submission {
    pub name: String,
    pub link: String,
}

#[derive(Debug)]
pub struct SubmissionTable {
    pub submissions: Vec<Submission>,
    /// Non-fatal problems to report on standard error.
    pub warnings: Vec<String>,
}

#[derive(Debug, thiserror::Error)]
pub enum TableError {
    #[error(transparent)]
    Io(io::Error),
    #[error("{}", t!("grade-csv-workbook"))]
    Workbook,
    #[error("{}", t!("grade-csv-wrong-type", kind))]
    WrongType { kind: &'static str },
    #[error("{}", .0.message)]
    Encoding(DocumentError),
    #[error("{}", t!("grade-csv-unclosed-quote", name))]
    UnclosedQuote { name: String },
}

/// Cell delimiters to try, in order of preference.
const DELIMITERS: [u8; 4] = [b',', b';', b'\t', b'|'];

/// Parses a table of student submissions, detecting its encoding, delimiter and columns.
///
/// # Errors
///
/// The file is not a text table, or has an unclosed quote.
pub fn parse_submissions(bytes: Vec<u8>) -> Result<SubmissionTable, TableError> {
    let mut warnings = Vec::new();
    // Text copied from HTML source has its ampersands escaped.
    let text = decode_text(bytes, &mut warnings)?.replace("&amp;", "&");
    let text = text.trim_start_matches('\u{feff}');
    // Text pasted from a chat or notes app may be wrapped in a code fence.
    let fenced = text.trim_start().strip_prefix("```").and_then(|text| text.split_once('\n'));
    let text = fenced.map_or(text, |(_, text)| text.trim_end().trim_end_matches('`'));
    let (declared, text) = declared_delimiter(text);
    let delimiters = declared.as_ref().map_or(DELIMITERS.as_slice(), std::slice::from_ref);
    let tables = delimiters.iter().rev().map(|&delimiter| parse_rows(text, delimiter));
    let rows = tables.max_by_key(|rows| delimiter_score(rows)).unwrap_or_default();
    if let Some(row) = rows.iter().find(|row| row.iter().any(|cell| has_unclosed_quote(cell))) {
        let name = row.first().and_then(|cell| cell.lines().next()).unwrap_or("");
        return Err(TableError::UnclosedQuote { name: name.into() });
    }
    let submissions = Columns::detect(&rows).submissions(&rows);
    if submissions.is_empty() {
        warnings.push(t!("grade-csv-empty").into());
    }
    Ok(SubmissionTable { submissions, warnings })
}

fn decode_text(bytes: Vec<u8>, warnings: &mut Vec<String>) -> Result<String, TableError> {
    if bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"\xd0\xcf\x11\xe0") {
        return Err(TableError::Workbook);
    }
    if let Some(format) = encoding_and_file_type::detect_binary_format(&bytes) {
        return Err(TableError::WrongType { kind: format });
    }
    match encoding_and_file_type::decode_text(bytes.clone()) {
        Ok(text) => Ok(text),
        Err(DecodeError::NotUtf8 { .. }) => {
            warnings.push(t!("grade-csv-not-utf8").into());
            Ok(bytes.into_iter().map(decode_windows_1252).collect())
        }
        Err(_) if bytes.contains(&0) => Err(TableError::WrongType { kind: t!("files-format-binary") }),
        Err(error) => Err(TableError::Encoding(error.into())),
    }
}

/// Decodes one Windows-1252 byte. The encoding matches Latin-1 except for the bytes 0x80 to 0x9F.
fn decode_windows_1252(byte: u8) -> char {
    const C1_REPLACEMENTS: [char; 32] = [
        '€', '\u{81}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{8d}', 'Ž', '\u{8f}', '\u{90}', '‘',
        '’', '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{9d}', 'ž', 'Ÿ',
    ];
    match byte {
        0x80..=0x9f => C1_REPLACEMENTS[usize::from(byte - 0x80)],
        _ => char::from(byte),
    }
}

/// The delimiter declared by an Excel-style first line such as `sep=;`, if any, and the text without that line.
fn declared_delimiter(text: &str) -> (Option<u8>, &str) {
    let (first, rest) = text.split_once('\n').unwrap_or((text, ""));
    let first = first.trim_end_matches('\r').trim_matches('"');
    match first.strip_prefix("sep=").or_else(|| first.strip_prefix("SEP=")).map(str::as_bytes) {
        Some(&[delimiter]) => (Some(delimiter), rest),
        _ => (None, text),
    }
}

/// Parses the rows and trims invisible characters from each cell. Skips blank rows and Markdown table separators.
fn parse_rows(text: &str, delimiter: u8) -> Vec<Vec<String>> {
    let mut reader =
        csv::ReaderBuilder::new().has_headers(false).flexible(true).delimiter(delimiter).from_reader(text.as_bytes());
    let is_text = |c: &char| !c.is_control() || c.is_whitespace();
    let cell = |cell: &str| cell.trim_matches(is_invisible).chars().filter(is_text).collect::<String>();
    let rows = reader.records().filter_map(Result::ok).map(|row| row.iter().map(cell).collect::<Vec<_>>());
    rows.filter(|row| row.iter().any(|cell| !cell.trim_matches(['-', ':']).is_empty())).collect()
}

/// Scores how well a delimiter split `rows`; higher is better. Returns the number of multi-cell rows with a link alone
/// in a cell, then the number of all multi-cell rows.
fn delimiter_score(rows: &[Vec<String>]) -> (usize, usize) {
    let is_lone_link =
        |cell: &String| looks_like_run(cell) && !cell.contains([';', '\t', '|']) && starts_like_link(cell);
    let split_rows = rows.iter().filter(|row| row.len() > 1);
    (split_rows.clone().filter(|row| row.iter().any(is_lone_link)).count(), split_rows.count())
}

fn starts_like_link(cell: &str) -> bool {
    cell.starts_with(['#', 'h', 'H', '{', '<', '?', '%', 's', 'a', 'w'])
        || cell.starts_with(|first: char| first.is_ascii_digit())
}

/// Whether a cell contains later rows, which happens when a quotation mark is never closed.
fn has_unclosed_quote(cell: &str) -> bool {
    let looks_like_row =
        |line: &str| looks_like_run(line) && !starts_like_link(line.trim()) && line.contains([',', ';', '\t', '|']);
    !cell.contains("algorithm") && cell.lines().skip(1).any(looks_like_row)
}
