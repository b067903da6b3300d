//! Unwraps CSV exports (Kibana, Grafana, Datadog, CloudWatch, Splunk) into plain log lines.

use super::export_records::{
    MESSAGE_FIELDS, RecordWriter, TIME_FIELDS, WRITER_FIELDS, normalize_timestamp, write_line,
};
use super::json_exports::unwrap_json_line;
use super::spool::CHUNK_BYTES;
use super::text_file::TextFile;
use crate::input_problems::InputError;
use crate::strings::find_ignoring_case;
use csv::{ByteRecord, ReaderBuilder, StringRecord, Terminator};
use std::io;

/// Converts a CSV export to log lines. Writes nothing if the file is not a table. `head` holds the file's first lines,
/// because the header row may follow a title or Excel's `sep=` line.
pub fn unwrap_csv(file: &TextFile, head: &[String], out: &mut RecordWriter) -> Result<(), InputError> {
    let table = head.iter().enumerate().find_map(|(header_index, header)| {
        let header = header.trim_start();
        let delimiter = b",;\t".iter().copied().find(|&delimiter| is_header(header, delimiter, header_index > 0))?;
        Some(Table { file, header_index, header: parse_header(header, delimiter)?, delimiter })
    });
    table.map_or(Ok(()), |table| table.unwrap_rows(out))
}

fn parse_header(header: &str, delimiter: u8) -> Option<StringRecord> {
    let mut columns = StringRecord::new();
    let mut reader = ReaderBuilder::new().delimiter(delimiter).has_headers(false).from_reader(header.as_bytes());
    reader.read_record(&mut columns).is_ok_and(|is_read| is_read).then_some(columns)
}

fn column_index(columns: &StringRecord, name: &str) -> Option<usize> {
    columns.iter().position(|title| title.trim().eq_ignore_ascii_case(name))
}

/// Whether the line is a CSV header with a message column. Below other lines (`has_preamble`) it also needs a time or
/// writer column, because a single word could be ordinary text.
fn is_header(header: &str, delimiter: u8, has_preamble: bool) -> bool {
    // Building a CSV reader costs far more than this search.
    let may_be_header = MESSAGE_FIELDS.iter().any(|name| find_ignoring_case(name, header).is_some());
    let Some(columns) = may_be_header.then(|| parse_header(header, delimiter)).flatten() else { return false };
    let has_column = |names: &[&str]| names.iter().any(|name| column_index(&columns, name).is_some());
    has_column(MESSAGE_FIELDS) && (!has_preamble || has_column(TIME_FIELDS) || has_column(WRITER_FIELDS))
}

struct Table<'f, 'a> {
    file: &'f TextFile<'a>,
    header_index: usize,
    header: StringRecord,
    delimiter: u8,
}

impl Table<'_, '_> {
    /// The rows below the header, each with the number of the line on which it starts.
    fn rows(&self) -> Result<impl Iterator<Item = Result<(usize, ByteRecord), InputError>>, InputError> {
        let read_error = |error: io::Error| InputError::read(&self.file.name, &error);
        let mut lines = self.file.reader()?;
        for _ in 0..=self.header_index {
            lines.next_line().map_err(read_error)?;
        }
        let body = self.file.blob.slice(lines.offset, u64::MAX).reader().map_err(read_error)?;
        let mut builder = ReaderBuilder::new();
        builder.delimiter(self.delimiter).flexible(true).has_headers(false).buffer_capacity(CHUNK_BYTES);
        // With the default terminator, the position of a row that follows CRLF is one line too low.
        builder.terminator(Terminator::Any(self.file.shape.terminator));
        Ok(builder.from_reader(body).into_byte_records().map(move |row| {
            let row = row.map_err(|error| read_error(error.into()))?;
            Ok((self.header_index + 1 + row.position().map_or(0, |position| position.line() as usize), row))
        }))
    }

    /// The most specific writer column whose value differs between rows, or else the most specific one.
    fn writer_column(&self) -> Result<Option<usize>, InputError> {
        let columns: Vec<usize> = WRITER_FIELDS.iter().filter_map(|name| column_index(&self.header, name)).collect();
        let mut best = columns.len();
        let mut rows = self.rows()?;
        if columns.len() > 1
            && let Some((_, first)) = rows.next().transpose()?
        {
            while best > 0
                && let Some((_, row)) = rows.next().transpose()?
            {
                let differs = |&column: &usize| row.len() == first.len() && row.get(column) != first.get(column);
                best = columns[..best].iter().position(differs).unwrap_or(best);
            }
        }
        Ok(columns.get(best).or(columns.first()).copied())
    }

    fn unwrap_rows(&self, out: &mut RecordWriter) -> Result<(), InputError> {
        let column = |name: &&str| column_index(&self.header, name);
        let message = MESSAGE_FIELDS.iter().find_map(column);
        let time = TIME_FIELDS.iter().filter(|name| column(name) != message).find_map(column);
        let writer = self.writer_column()?;
        for row in self.rows()? {
            let (line, row) = row?;
            let cell = |column: Option<usize>| {
                String::from_utf8_lossy(column.and_then(|column| row.get(column)).unwrap_or_default())
            };
            let text = cell(message);
            let lines = unwrap_json_line(&text).unwrap_or_else(|| {
                let mut lines = String::new();
                write_line(&cell(writer), &normalize_timestamp(&cell(time)), &text, &mut lines);
                lines
            });
            out.add(line, &lines)?;
        }
        Ok(())
    }
}
