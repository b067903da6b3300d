//! `conclave-cli log` reads folders and streams, and names what it leaves out.
#![allow(clippy::disallowed_methods, reason = "writes the input files")]

use crate::run_check_link::{cli, stdout_lines};
use conclave_test_support::repo;
use serde_json::{Value, json};
use std::fs;
use std::path::Path;

fn summary(arguments: &[&str], input: &str) -> Value {
    serde_json::from_str(&stdout_lines(&cli(arguments, input))[0]).expect("a summary")
}

#[test]
fn folder_is_read_recursively_and_unused_files_are_named() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("log-folder");
    for name in ["n1", "n2", "n3"] {
        fs::create_dir_all(folder.join(name)).expect("a folder");
        let source = repo::path(&format!("tests/golden/logs/etcd/{name}.log"));
        fs::copy(source, folder.join(name).join("etcd.log")).expect("a copy");
    }
    fs::write(folder.join(".DS_Store"), [0, 0, 0, 1]).expect("a file");
    fs::write(folder.join("notes.txt"), "The leader was gone.").expect("a file");
    let output = cli(&["log", &folder.to_string_lossy()], "");
    let summary: Value = serde_json::from_slice(&output.stdout).expect("a summary");
    assert_eq!((&summary["members"], &summary["elections"]), (&json!(["n1", "n2/etcd", "n3/etcd"]), &json!(2)));
    let (notes, reason) = (folder.join("notes.txt"), "No line matches a supported log format.");
    assert_eq!(summary["unused_files"], json!([{ "file": notes, "reason": reason }]));
    assert_eq!(String::from_utf8_lossy(&output.stderr), format!("Not used: {}. {reason}\n", notes.display()));
}

#[test]
fn group_option_selects_a_group() {
    let input = "1:X 12 Mar 2024 10:00:00.000 # +monitor master cache 192.0.2.11 6379 quorum 2\n\
        1:X 12 Mar 2024 10:00:00.000 # +monitor master queue 192.0.2.15 6379 quorum 2\n";
    let queue = summary(&["log", "-", "--group", "queue"], input);
    assert_eq!((&queue["group"], &queue["leaders"][0]["member"]), (&json!("queue"), &json!("192.0.2.15:6379")));
    assert_eq!(cli(&["log", "-", "--group", "jobs"], input).status.code(), Some(2));
}

#[test]
fn details_add_the_timeline_to_the_short_report() {
    let report =
        |flags: &[&str]| stdout_lines(&cli(&[&["log", "assets/logs/example.log"], flags].concat(), "")).join("\n");
    let (short, detailed) = (report(&["--text"]), report(&["--text", "--details"]));
    assert_eq!(short.lines().next(), detailed.lines().next());
    assert!(short.ends_with("Use --details for more.") && !short.contains("became leader"), "{short}");
    assert!(detailed.contains("n3 became leader in term 8") && detailed.contains("Next steps:"), "{detailed}");
    assert_eq!(cli(&["log", "assets/logs/example.log", "--details"], "").status.code(), Some(2));
}

mod long {
    use super::*;

    /// The input is large enough to move from memory to a temporary file.
    #[test]
    fn standard_input_is_read_to_its_end() {
        let line = |second: u8, text: &str| format!("2026-12-18 10:00:{second:02}.000000 I | {text}\n");
        let elected = |second, term: u8| line(second, &format!("raft: aaaaaaaa00000001 became leader at term {term}"));
        let input =
            elected(0, 2) + &line(5, &format!("etcdserver: {}", "x".repeat(1_000))).repeat(2_000) + &elected(9, 3);
        assert_eq!(summary(&["log", "-"], &input)["leaders"][1]["term"], 3);
    }
}
