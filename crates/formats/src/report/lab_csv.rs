//! Lab results as CSV, with one row per seed and case. Rows are ordered by seed, so files for consecutive seed ranges
//! can be concatenated.

use crate::document::DocumentError;
use conclave_engine::lab::{CENSORED, Experiment, NOT_STARTED, Samples, Unit};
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
    for (case_index, case) in experiment.cases.iter().enumerate() {
        let (series, point) = (&experiment.series[case.series].name, &experiment.points[case.point].name);
        let _ = write!(out, "{seed},{},{}", quote_csv_field(series), quote_csv_field(point));
        for metric in 0..experiment.metrics.len() {
            let _ = match samples.values(case_index, metric).get(index as usize) {
                Some(&CENSORED) => write!(out, ",{CENSORED_CELL}"),
                Some(&NOT_STARTED) => write!(out, ",{NOT_STARTED_CELL}"),
                Some(reading) => write!(out, ",{reading}"),
                None => write!(out, ","),
            };
        }
        out.push('\n');
    }
}

/// Quotes a CSV field if it contains a quote, a comma or a line break.
pub fn quote_csv_field(text: &str) -> String {
    let is_plain = !text.contains(['"', ',', '\n', '\r']);
    if is_plain { text.to_owned() } else { format!("\"{}\"", text.replace('"', "\"\"")) }
}

/// Parses one CSV file or several concatenated ones. Repeated headers are skipped.
///
/// # Errors
/// Fails if a row doesn't match the experiment, is out of order or is missing.
pub fn parse_csv(experiment: &Experiment, text: &str) -> Result<Samples, DocumentError> {
    let header = csv_header(experiment);
    let cases = experiment.cases.len();
    let mut samples: Option<Samples> = None;
    let mut rows = 0;
    for (index, line) in text.lines().enumerate() {
        let error_here = |message: String| DocumentError::at_line(index as u32 + 1, message);
        let line = line.trim_end_matches('\r');
        if line.is_empty() || line == header {
            continue;
        }
        let fields = split_row(line);
        let seed: Option<u64> = fields.first().and_then(|seed| seed.parse().ok());
        let (Some(seed), true) = (seed, fields.len() == 3 + experiment.metrics.len()) else {
            return Err(error_here(t!("error-results-columns", header)));
        };
        let samples = samples.get_or_insert_with(|| Samples::empty(experiment, seed));
        let (case, expected_seed) = (rows % cases, samples.first_seed + (rows / cases) as u64);
        let (series, point) =
            (&experiment.series[experiment.cases[case].series], &experiment.points[experiment.cases[case].point]);
        let is_series = fields[1] == series.name || series.alias.as_ref() == Some(&fields[1]);
        let is_point = fields[2] == point.name || point.alias.as_ref() == Some(&fields[2]);
        if seed != expected_seed || !is_series || !is_point {
            return Err(error_here(t!("error-results-order", seed = expected_seed, case = experiment.case_name(case))));
        }
        let mut readings = Vec::with_capacity(experiment.metrics.len());
        for field in &fields[3..] {
            readings.push(match field.as_str() {
                CENSORED_CELL => CENSORED,
                NOT_STARTED_CELL => NOT_STARTED,
                digits => digits.parse().map_err(|_| error_here(t!("error-results-value", value = digits)))?,
            });
        }
        samples.push(case, &readings);
        rows += 1;
    }
    let last = text.lines().count() as u32;
    match samples {
        Some(samples) if rows.is_multiple_of(cases) => Ok(samples),
        Some(_) => Err(DocumentError::at_line(last, t!("error-results-incomplete"))),
        None => Err(DocumentError::at_line(1, t!("error-results-empty"))),
    }
}

/// Splits a row into fields. A quoted field may contain commas.
fn split_row(line: &str) -> Vec<String> {
    let mut fields = vec![String::new()];
    let mut in_quotes = false;
    let mut chars = line.chars().peekable();
    while let Some(c) = chars.next() {
        let last = fields.len() - 1;
        match c {
            '"' if in_quotes && chars.next_if_eq(&'"').is_some() => fields[last].push('"'),
            '"' => in_quotes = !in_quotes,
            ',' if !in_quotes => fields.push(String::new()),
            c => fields[last].push(c),
        }
    }
    fields
}
