//! Summaries and events still have every field that earlier releases printed.

use crate::cli::invoke;
use crate::recorded::{json_lines, read_lines};
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeSet;

/// A run, and some of the fields in its output.
#[derive(Deserialize)]
struct Sample {
    args: Vec<String>,
    #[serde(default)]
    stdin: String,
    /// Paths that start with the record's `kind`. A `*` stands for a key that names a process.
    fields: Vec<String>,
}

fn add_paths(value: &Value, path: &str, paths: &mut BTreeSet<String>) {
    match value {
        Value::Object(fields) => {
            for (key, field) in fields {
                let is_process = key.starts_with(|first: char| first.is_ascii_digit() || first.is_ascii_uppercase());
                let path = format!("{path}.{}", if is_process { "*" } else { key });
                add_paths(field, &path, paths);
                paths.insert(path);
            }
        }
        Value::Array(items) => items.iter().for_each(|item| add_paths(item, path, paths)),
        _ => {}
    }
}

#[test]
fn runs_print_every_recorded_field() {
    let samples: Vec<Sample> = read_lines("fields");
    let mut printed = BTreeSet::new();
    for sample in &samples {
        let output = invoke(&sample.args, &sample.stdin);
        for record in json_lines(&String::from_utf8_lossy(&output.stdout)) {
            add_paths(&record, record["kind"].as_str().unwrap_or_default(), &mut printed);
        }
    }
    let missing: Vec<_> = samples.iter().flat_map(|it| &it.fields).filter(|it| !printed.contains(*it)).collect();
    assert!(missing.is_empty(), "{missing:#?}");
}
