//! The `lab` subcommand, which runs experiments.
#![allow(clippy::disallowed_methods, reason = "reads experiment and golden files")]

use crate::run_check_link::{cli, stdout_lines};
use std::process::Output;

const MESSAGES_EXPERIMENT: &str = "assets/lab/messages.json";

fn stdout(output: &Output) -> String {
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout.clone()).expect("UTF-8")
}

#[test]
fn lab_prints_one_line_per_case_and_metric() {
    let lines = stdout_lines(&cli(&["lab", "assets/lab/wide-area.json", "--trials", "50"], ""));
    assert_eq!(lines.len(), 6);
    assert!(lines[0].starts_with(
        "{\"kind\":\"lab\",\"series\":\"\",\"point\":\"all up\",\"metric\":\"new_leader\",\"seeds\":[1,50]"
    ));
    for name in ["median_us", "p99_us", "median_95_us", "mean_us", "censored", "never_began"] {
        assert!(lines[0].contains(&format!("\"{name}\":")), "{name}");
    }
    assert!(lines[1].contains("\"metric\":\"split\"") && lines[1].contains("\"mean_95\":["));
}

#[test]
fn merged_seed_ranges_match_a_single_run() {
    let single_run = stdout(&cli(&["lab", MESSAGES_EXPERIMENT, "--seeds", "1..30"], ""));
    let rows = |seeds: &str| stdout(&cli(&["lab", MESSAGES_EXPERIMENT, "--seeds", seeds, "--csv"], ""));
    let (first, second) = (rows("1..11"), rows("12..30"));
    let without_header = second.split_once('\n').expect("a header").1;
    assert_eq!(format!("{first}{without_header}"), rows("1..30"));
    let directory = std::env::temp_dir().join(format!("conclave-lab-{}", std::process::id()));
    std::fs::create_dir_all(&directory).expect("a temporary directory");
    let (a, b) = (directory.join("a.csv"), directory.join("b.csv"));
    std::fs::write(&a, &first).expect("a writable file");
    std::fs::write(&b, &second).expect("a writable file");
    let (a, b) = (a.to_str().expect("a path"), b.to_str().expect("a path"));
    assert_eq!(stdout(&cli(&["lab", MESSAGES_EXPERIMENT, "--rows", a, "--rows", b], "")), single_run);
    let swapped = cli(&["lab", MESSAGES_EXPERIMENT, "--rows", b, "--rows", a], "");
    assert_eq!(swapped.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&swapped.stderr).contains("continue at seed 31, but they start at seed 1"));
    std::fs::remove_dir_all(directory).expect("cleanup succeeds");
}

#[test]
fn cli_and_web_app_compute_the_same_samples() {
    // The web app calls `run_case` with its own batch sizes.
    let document = std::fs::read_to_string(MESSAGES_EXPERIMENT).expect("a document");
    let experiment = conclave_formats::document::parse_experiment(&document).expect("a valid experiment");
    let mut samples = conclave_engine::lab::Samples::empty(&experiment, 1);
    for case in 0..experiment.cases.len() {
        for (first, count) in [(1, 3), (4, 5), (9, 2)] {
            let batch = conclave_engine::lab::run_case(&experiment, case, first, count).expect("a valid scenario");
            batch.chunks(experiment.metrics.len()).for_each(|row| samples.push(case, row));
        }
    }
    let mut rows = conclave_output::report::csv_header(&experiment) + "\n";
    (1..=10).for_each(|seed| conclave_output::report::write_csv_rows(&experiment, &samples, seed, &mut rows));
    assert_eq!(stdout(&cli(&["lab", MESSAGES_EXPERIMENT, "--seeds", "1..10", "--csv"], "")), rows);
}

#[test]
fn invalid_experiments_and_arguments_exit_with_code_2() {
    let output = cli(&["lab", "-"], "{ \"base\": { \"algorithm\": \"raft\" },\n\"vary\": { \"nodes\": [3, 99] } }");
    assert_eq!(output.status.code(), Some(2));
    assert!(output.stdout.is_empty());
    assert_eq!(String::from_utf8_lossy(&output.stderr), "-:2: base.nodes: must be an integer from 1 to 25\n");
    for arguments in [
        &["lab", "no-such-file.json"][..],
        &["lab", MESSAGES_EXPERIMENT, "--seeds", "9..1"],
        &["lab", MESSAGES_EXPERIMENT, "--seeds", "7"],
        &["lab", MESSAGES_EXPERIMENT, "--trials", "0"],
        &["lab", MESSAGES_EXPERIMENT, "--rows", "no-such-file.csv"],
        &["lab", MESSAGES_EXPERIMENT, "--trials", "5", "--seeds", "1..5"],
    ] {
        let output = cli(arguments, "");
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(!output.stderr.is_empty());
    }
}

#[test]
fn csv_output_matches_the_golden_file() {
    let golden = std::fs::read_to_string("tests/golden/lab_wide_area.csv").expect("golden rows");
    assert_eq!(stdout(&cli(&["lab", "assets/lab/wide-area.json", "--seeds", "1..5", "--csv"], "")), golden);
}

#[test]
fn csv_saved_before_a_series_was_renamed_still_loads() {
    let saved = "tests/compat/fixtures/lab-messages.csv";
    assert!(include_str!("../compat/fixtures/lab-messages.csv").contains("the best placed notices"));
    let summary = stdout(&cli(&["lab", MESSAGES_EXPERIMENT, "--rows", saved], ""));
    assert!(summary.contains("Bully, best case"));
    assert_eq!(summary, stdout(&cli(&["lab", MESSAGES_EXPERIMENT, "--seeds", "1..2"], "")));
}
