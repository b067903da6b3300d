//! Lab results as CSV, with one row per seed and case. Rows are ordered by seed, so files for consecutive seed ranges
//! can be concatenated.

use super::spreadsheet::{cell_matches, parse_integer, read_rows, safe_cell};
use conclave_engine::lab::{CENSORED, Experiment, NOT_STARTED, Samples, Unit};
use conclave_formats::document::DocumentError;
use conclave_formats::syntax::decode_text;
use conclave_text::t;
use std::fmt::Write;

/// The CSV cell for a measurement that didn't finish within the time limit (a censored sample).
const CENSORED_CELL: &str = "none";
const NOT_STARTED_CELL: &str = "never_began";

/// The header row without a newline, such as `seed,series,point,new_leader_us`.
pub fn csv_header(experiment: &Experiment) -> String {
    let mut line = String::from("seed,series,point");
    for metric in &experiment.metrics {
        let unit = if metric.unit() == Unit::Time { "_us" } else { "" };
        let _ = write!(line, ",{}{unit}", metric.id());
    }
    line
}

/// Appends one CSV row per experiment configuration, with its metrics for `seed` and a final newline.
pub fn write_csv_rows(experiment: &Experiment, samples: &Samples, seed: u64, out: &mut String) {
    let Some(index) = seed.checked_sub(samples.first_seed) else { return };
    // The writer quotes a field that contains the comment character, and some spreadsheets split cells at semicolons.
    let mut writer = csv::WriterBuilder::new().comment(Some(b';')).from_writer(Vec::new());
    for (case_index, case) in experiment.cases.iter().enumerate() {
        let series = safe_cell(&experiment.series[case.series].name);
        let point = safe_cell(&experiment.points[case.point].name);
        let mut row = vec![seed.to_string(), series, point];
        for metric in 0..experiment.metrics.len() {
            row.push(match samples.values(case_index, metric).get(index as usize) {
                Some(&CENSORED) => CENSORED_CELL.into(),
                Some(&NOT_STARTED) => NOT_STARTED_CELL.into(),
                Some(reading) => reading.to_string(),
                None => String::new(),
            });
        }
        writer.write_record(row).expect("writing to memory succeeds");
    }
    out.push_str(&String::from_utf8_lossy(&writer.into_inner().expect("writing to memory succeeds")));
}

/// Decodes a saved CSV file.
///
/// # Errors
/// Fails if the file isn't Unicode text, as with an xlsx workbook.
pub fn decode_csv(bytes: &[u8]) -> Result<String, DocumentError> {
    decode_text(bytes).map_err(|error| DocumentError::at_line(error.line, t!("error-results-not-unicode")))
}

/// Parses one CSV file or several concatenated ones, as written by this module or saved again by a spreadsheet.
/// Columns are found by their headers, and other columns are ignored.
///
/// # Errors
/// Fails if a row doesn't match the experiment, is out of order or is missing.
pub fn parse_csv(experiment: &Experiment, text: &str) -> Result<Samples, DocumentError> {
    let header = csv_header(experiment);
    let names: Vec<&str> = header.split(',').collect();
    // Where the latest header row has each of the `names`. Without a header, the columns are in their original order.
    let mut columns = None;
    let cases = experiment.cases.len();
    let mut samples: Option<Samples> = None;
    let (mut rows, mut last_line) = (0, 1);
    // Each of several concatenated files may start with a byte order mark.
    let text = text.replace('\u{feff}', "").replace("\r\n", "\n").replace('\r', "\n");
    for (line, cells) in read_rows(&text) {
        let error_here = |message: String| DocumentError::at_line(line, message);
        last_line = line;
        if let Some(found) = find_columns(&names, &cells) {
            columns = Some(found);
            continue;
        }
        let cells: Vec<&str> = match &columns {
            Some(columns) => columns.iter().map(|&index| cells.get(index).map_or("", String::as_str)).collect(),
            None => cells.iter().map(String::as_str).collect(),
        };
        let invalid = |value: &str| error_here(t!("error-results-value", value));
        let seed = match parse_integer(cells[0]) {
            Some(seed) if cells.len() == names.len() => seed,
            None if columns.is_some() && !cells[0].eq_ignore_ascii_case(names[0]) => return Err(invalid(cells[0])),
            _ => return Err(error_here(t!("error-results-columns", header))),
        };
        let samples = samples.get_or_insert_with(|| Samples::empty(experiment, seed));
        let (case, expected_seed) = (rows % cases, samples.first_seed.wrapping_add((rows / cases) as u64));
        let (series, point) =
            (&experiment.series[experiment.cases[case].series], &experiment.points[experiment.cases[case].point]);
        let is_named = |cell: &str, name: &str, alias: &Option<String>| {
            cell_matches(cell, name) || alias.as_ref().is_some_and(|alias| cell_matches(cell, alias))
        };
        let is_case = is_named(cells[1], &series.name, &series.alias) && is_named(cells[2], &point.name, &point.alias);
        if seed != expected_seed || !is_case {
            return Err(error_here(t!("error-results-order", seed = expected_seed, case = experiment.case_name(case))));
        }
        let parse = |cell: &&str| parse_reading(cell).ok_or_else(|| invalid(cell));
        samples.push(case, &cells[3..].iter().map(parse).collect::<Result<Vec<_>, _>>()?);
        rows += 1;
    }
    match samples {
        Some(samples) if rows.is_multiple_of(cases) => Ok(samples),
        Some(_) => Err(DocumentError::at_line(last_line, t!("error-results-incomplete"))),
        None => Err(DocumentError::at_line(1, t!("error-results-empty"))),
    }
}

/// The index of each of the column `names` in a row, if that row is a header with all of them.
fn find_columns(names: &[&str], cells: &[String]) -> Option<Vec<usize>> {
    names.iter().map(|name| cells.iter().position(|cell| cell.eq_ignore_ascii_case(name))).collect()
}

fn parse_reading(cell: &str) -> Option<u64> {
    let words = [(CENSORED_CELL, CENSORED), (NOT_STARTED_CELL, NOT_STARTED)];
    words
        .iter()
        .find(|(word, _)| word.eq_ignore_ascii_case(cell))
        .map(|&(_, value)| value)
        .or_else(|| parse_integer(cell))
}
