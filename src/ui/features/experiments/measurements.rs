//! Loads times measured on real clusters, to plot next to the simulated ones.

use crate::ui::browser::fetch::{FetchError, fetch_text_with_retry};
use conclave_engine::lab::{DisplayConfig, ReferencePoints};
use std::collections::BTreeMap;

/// Downloads the times measured on real clusters. Returns one sorted list per reference (outside data that the results
/// are compared with), which is empty for a formula or inline values.
pub async fn fetch_measurements(display: &DisplayConfig) -> Result<Vec<Vec<u64>>, FetchError> {
    let mut files = BTreeMap::new();
    let mut times = Vec::new();
    for reference in &display.references {
        let ReferencePoints::Measured { file, run, column } = &reference.points else {
            times.push(Vec::new());
            continue;
        };
        if !files.contains_key(file) {
            files.insert(file, fetch_text_with_retry(&format!("measured/{file}")).await?);
        }
        times.push(parse_times(&files[file], run, column));
    }
    Ok(times)
}

fn parse_times(text: &str, run: &str, column: &str) -> Vec<u64> {
    let mut lines = text.lines();
    let Some(column_index) = lines.next().and_then(|header| header.split(',').position(|name| name == column)) else {
        return Vec::new();
    };
    let rows = lines.filter(|line| line.split(',').next() == Some(run));
    let mut times: Vec<u64> = rows.filter_map(|line| line.split(',').nth(column_index)?.parse().ok()).collect();
    times.sort_unstable();
    times
}
