//! Replays the recorded CLI invocations.

use crate::migrations::migrate;
use crate::recorded::{Case, FIXTURES, Format, cases, json_lines};
use serde_json::Value;
use std::ffi::OsStr;
use std::io::Write;
use std::process::{Command, Output, Stdio};

pub fn invoke(args: &[impl AsRef<OsStr>], stdin: &str) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_conclave-cli"))
        .args(args)
        .current_dir(FIXTURES)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the CLI starts");
    // The CLI may exit without reading its input.
    let _ = child.stdin.take().expect("a pipe").write_all(stdin.as_bytes());
    child.wait_with_output().expect("the CLI exits")
}

fn csv_rows(text: &str) -> Vec<Value> {
    let mut reader = csv::ReaderBuilder::new().has_headers(false).from_reader(text.as_bytes());
    reader.records().map(|row| row.expect("a CSV row").iter().collect()).collect()
}

/// Checks the exit code and standard output.
fn replay(case: &Case) {
    let output = invoke(&case.args, &case.stdin);
    let stdout = String::from_utf8_lossy(&output.stdout);
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(case.exit), "{}: {stderr}", case.name);
    match case.format {
        Format::Json => case.assert_records(&[serde_json::from_str(&stdout).expect("JSON")]),
        Format::Jsonl => case.assert_records(&json_lines(&stdout)),
        Format::Csv => case.assert_records(&csv_rows(&stdout)),
        Format::Text => assert!(stdout.contains(&case.contains), "{}: {} is missing", case.name, case.contains),
        Format::None => assert_eq!(stdout, "", "{}", case.name),
    }
}

fn replay_all(group: &str) {
    for mut case in cases(group) {
        if case.args.iter().any(|arg| arg == "--document") {
            case.records.values_mut().for_each(|document| migrate(document, case.args[1].contains('#')));
        }
        replay(&case);
    }
}

#[test]
fn experiments_produce_the_same_results_and_read_their_saved_csv() {
    replay_all("experiments");
}

#[test]
fn answers_get_the_same_verdicts() {
    replay_all("exercises");
}

#[test]
fn answer_links_replay_and_get_the_same_verdicts() {
    replay_all("answer-links");
}

#[test]
fn traces_produce_the_same_analysis() {
    replay_all("traces");
}

#[test]
fn flags_and_exit_codes_are_unchanged() {
    for group in ["commands", "f00c62f/commands", "bab27fa/commands", "bab8b34/commands", "de7134c9/commands"] {
        replay_all(group);
    }
}

#[test]
fn custom_scripts_keep_their_api() {
    replay_all("f00c62f/custom");
}
