//! Unwraps CSV exports (Kibana, Grafana, Datadog, CloudWatch, Splunk) into plain log lines.

use super::encoding::{decode_line, line_terminator, lines};
use super::export_records::{
    MESSAGE_FIELDS, SAMPLE_LINES, TIME_FIELDS, WRITER_FIELDS, normalize_timestamp, write_line,
};
use super::json_exports::unwrap_json_line;
use csv::{ReaderBuilder, StringRecord};

/// Converts a CSV export to log lines, or returns `None` if the file is not a table. The header row may follow a title
/// or Excel's `sep=` line.
pub fn unwrap_csv(file: &[u8]) -> Option<String> {
    lines(file).take(SAMPLE_LINES).map(decode_line).enumerate().find_map(|(line_index, header)| {
        let delimiter = b",;\t".iter().copied().find(|&delimiter| is_header(&header, delimiter, line_index > 0))?;
        let terminator = line_terminator(file);
        let offset: usize = file.split(|&byte| byte == terminator).take(line_index).map(|line| line.len() + 1).sum();
        unwrap_rows(&file[offset..], &header, delimiter)
    })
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
    let Some(columns) = parse_header(header, delimiter) else { return false };
    let has_column = |names: &[&str]| names.iter().any(|name| column_index(&columns, name).is_some());
    has_column(MESSAGE_FIELDS) && (!has_preamble || has_column(TIME_FIELDS) || has_column(WRITER_FIELDS))
}

fn unwrap_rows(file: &[u8], header: &str, delimiter: u8) -> Option<String> {
    let header = parse_header(header, delimiter)?;
    let column = |name: &&str| column_index(&header, name);
    let message_column = MESSAGE_FIELDS.iter().find_map(column)?;
    let mut reader = ReaderBuilder::new();
    reader.delimiter(delimiter).flexible(true).has_headers(false);
    let file = String::from_utf8_lossy(file);
    let rows = reader.from_reader(file.trim_start_matches('\u{feff}').trim_start().as_bytes()).into_records();
    let rows: Vec<StringRecord> = rows.skip(1).map_while(Result::ok).collect();
    let varies = |&column: &usize| rows.iter().any(|row| row.get(column) != rows[0].get(column));
    let writers: Vec<usize> = WRITER_FIELDS.iter().filter_map(column).collect();
    let writer = writers.iter().copied().find(varies).or(writers.first().copied());
    let time = TIME_FIELDS.iter().filter(|name| column(name) != Some(message_column)).find_map(column);
    let mut out = String::with_capacity(file.len());
    for row in &rows {
        let cell = |column: Option<usize>| column.and_then(|column| row.get(column)).unwrap_or_default();
        let text = cell(Some(message_column));
        match unwrap_json_line(text) {
            Some(unwrapped) => out.push_str(&unwrapped),
            None => write_line(cell(writer), &normalize_timestamp(cell(time)), text, &mut out),
        }
    }
    Some(out)
}
