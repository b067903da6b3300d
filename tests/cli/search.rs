//! The `search` subcommand: output, exit codes, and merging results from several machines.
#![allow(clippy::disallowed_methods, reason = "runs the CLI")]

use crate::run_check_link::cli;
use std::process::Output;

fn stderr(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

#[test]
fn search_prints_a_scenario_and_merges_results_from_other_searches() {
    let directory = std::env::temp_dir().join(format!("conclave-search-{}", std::process::id()));
    std::fs::create_dir_all(&directory).expect("a temporary directory");
    let file = |name: &str| directory.join(name).to_str().expect("a path").to_owned();
    let (cluster, short, long, none) = (file("raft.yaml"), file("short.json"), file("long.json"), file("none.json"));
    std::fs::write(&cluster, "algorithm: raft").expect("a writable file");
    let arguments = ["search", &cluster, "--for", "broken promise", "--without", "plurality"];
    let found = cli(&arguments, "");
    assert_eq!(found.status.code(), Some(0), "{}", stderr(&found));
    assert!(stderr(&found).contains("Election Safety violated"));
    std::fs::write(&short, &found.stdout).expect("a writable file");
    std::fs::write(&none, "").expect("a writable file");
    // The same run with an extra action that has no effect.
    let text = String::from_utf8(found.stdout.clone()).expect("UTF-8");
    let longer = text.replacen("\"script\":[", "\"script\": [{ \"at\": \"0ms\", \"heal\": true }, ", 1);
    assert_ne!(longer, text);
    std::fs::write(&long, longer).expect("a writable file");
    let merged = cli(&[&arguments[..], &["--found", &none, &long, &short]].concat(), "");
    assert_eq!(merged.status.code(), Some(0), "{}", stderr(&merged));
    assert_eq!(merged.stdout, found.stdout);
    assert!(stderr(&merged).contains("2 of 3 searches found a counterexample"));
    let not_found = cli(&[&arguments[..], &["--found", &none]].concat(), "");
    assert_eq!((not_found.status.code(), not_found.stdout.len()), (Some(1), 0));
    // With the rule enabled, the saved run is not a counterexample.
    let other = cli(&["search", &cluster, "--for", "broken promise", "--found", &short], "");
    assert_eq!(other.status.code(), Some(2));
    assert!(stderr(&other).contains("short.json: "), "{}", stderr(&other));
    std::fs::remove_dir_all(directory).expect("cleanup succeeds");
}

#[test]
fn example_marks_the_step_at_which_the_rule_would_have_applied() {
    let example = |rules: &str| cli(&["search", "-", "--example", "--without", rules], "algorithm: raft");
    let found = example("no_log_check");
    let text = stderr(&found);
    assert_eq!(found.status.code(), Some(0), "{text}");
    assert!(text.starts_with("Loss of a committed entry\nViolated property: Leader Completeness\n"), "{text}");
    assert!(text.contains(">> The disabled rule would have applied here"), "{text}");
    let replayed = cli(&["run", "-"], &String::from_utf8_lossy(&found.stdout));
    assert!(String::from_utf8_lossy(&replayed.stdout).contains("committed_survive"));
    assert_eq!(example("commit_to_own_end").status.code(), Some(1));
    assert_eq!(example("no_log_check,plurality").status.code(), Some(2));
}

#[test]
fn failed_search_exits_with_1_and_invalid_input_with_2() {
    let not_found = cli(&["search", "-", "--for", "broken promise", "--budget", "50ms"], "algorithm: raft");
    assert_eq!((not_found.status.code(), not_found.stdout.len()), (Some(1), 0));
    assert!(stderr(&not_found).contains("No counterexample found"));
    // An impossible goal fails immediately instead of using up the budget.
    let impossible = cli(&["search", "-", "--for", "lost write", "--budget", "10min"], "algorithm: bully");
    assert_eq!(impossible.status.code(), Some(1));
    assert!(
        stderr(&impossible).contains("can't happen with this algorithm: Bully only elects"),
        "{}",
        stderr(&impossible)
    );
    for arguments in [
        &["search", "-", "--for", "world peace"][..],
        &["search", "-", "--for", "broken promise", "--without", "no_such_rule"],
        &["search", "no-such-file.json", "--for", "broken promise"],
        &["search", "-"],
    ] {
        assert_eq!(cli(arguments, "algorithm: raft").status.code(), Some(2), "{arguments:?}");
    }
}
