//! What `run` reports about elections, quorums, acceptances and uncommitted entries.

use crate::run_check_link::{cli, stdout_lines};
use serde_json::{Value, json};

const BULLY: &str =
    "{algorithm: bully, nodes: 6, until: 3s, script: [{at: 2s, crash: 6}, {after: 0s, timeout_now: 2}]}";

pub fn text(scenario: &str) -> String {
    stdout_lines(&cli(&["run", "-", "--text"], scenario)).join("\n")
}

pub fn summary(scenario: &str, options: &[&str]) -> Value {
    let lines = stdout_lines(&cli(&[&["run", "-"], options].concat(), scenario));
    serde_json::from_str(lines.last().expect("a summary")).expect("JSON")
}

/// The value of the outcome's first row with this label.
pub fn row<'a>(text: &'a str, label: &str) -> Option<&'a str> {
    text.lines().find_map(|line| Some(line.strip_prefix(label)?.strip_prefix(':')?.trim_start()))
}

#[track_caller]
pub fn assert_in_order(text: &str, parts: &[&str]) {
    let mut rest = text;
    for part in parts {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("no {part:?} at its place in\n{text}")).1;
    }
}

#[test]
fn each_election_has_its_own_message_counts() {
    assert_in_order(&text(BULLY), &["Election 2:", "won by N5", "10 Election, 6 OK and 4 Coordinator messages"]);
    let elections = &summary(BULLY, &[])["elections"];
    assert_eq!(elections[1]["messages"], json!({"election": 10, "ok": 6, "coordinator": 4}));
    assert_eq!((&elections[1]["winners"], &elections[1]["from_us"]), (&json!([5]), &json!(2_000_000)));
    assert_eq!(elections, &summary(BULLY, &["--events"])["elections"]);
}

#[test]
fn a_crash_of_the_leader_makes_a_second_election_in_every_algorithm() {
    for algorithm in ["raft", "paxos", "zab", "bully", "ring", "lease", "zookeeper", "kafka"] {
        let summary =
            summary(&format!("{{algorithm: {algorithm}, until: 90s, script: [{{at: 20s, crash: leader}}]}}"), &[]);
        let elections = summary["elections"].as_array().expect("a list");
        let leader = &summary["leaders"].as_array().and_then(|leaders| leaders.last()).expect("a leader")["node"];
        assert!(elections.len() == 2 && elections[1]["winners"] == json!([leader]), "{algorithm}: {elections:?}");
        if summary["servers"].is_null() {
            for kind in elections[1]["messages"].as_object().expect("counts").keys().filter(|&kind| kind != "closed") {
                let sum: u64 = elections.iter().filter_map(|election| election["messages"][kind].as_u64()).sum();
                assert_eq!(summary["messages"][kind]["sent"], sum, "{algorithm}: {kind}");
            }
        }
    }
}

#[test]
fn the_phases_of_one_election_are_not_repeats() {
    assert_in_order(&text(BULLY), &["2,000 ms  Between now and", "N2, N3, N4 and N5 campaign for leadership.\n"]);
    for scenario in ["{algorithm: raft, settings: {pre_vote: true}}", "{algorithm: zab}", "{algorithm: ring}"] {
        let text = text(scenario);
        assert!(!text.contains("repeatedly") && !text.contains("more than once"), "{text}");
    }
}

#[test]
fn a_leader_without_a_quorum_counts_as_an_outage() {
    for algorithm in ["raft", "paxos", "zab"] {
        let script = "[{at: 1s, partition: [[1, 2], [3, 4], [5, 6]]}, {at: 1001ms, request: a=1}]";
        let scenario = format!("{{algorithm: {algorithm}, nodes: 6, until: 60s, script: {script}}}");
        let total = summary(&scenario, &[])["unavailable_us"].as_u64().expect("a time");
        let (text, total) = (text(&scenario), conclave_text::format_instant(total));
        assert_in_order(
            &text,
            &[&format!("No write could commit for {total} ms"), "to the end", "Not committed:", "a=1"],
        );
    }
    let split = text(
        "{algorithm: raft, nodes: 6, script: [{at: 1s, partition: [[1, 2], [3, 4], [5, 6]]}, {at: 2s, request: a=1}]}",
    );
    assert_in_order(&split, &["repeatedly", "no new leader"]);
    assert_eq!(row(&split, "Unanswered writes"), Some("\"a=1\""));
    let paused = text("{algorithm: raft, nodes: 3, script: [{at: 1s, pause: 1}, {at: 1s, pause: 3}]}");
    assert_in_order(&paused, &["from 1,000 ms to the end"]);
}

#[test]
fn single_decree_paxos_has_acceptances_and_no_leader() {
    let text = text(
        "{algorithm: paxos, nodes: 3, settings: {preset: single_decree}, network: {latency: 10ms}, until: 1s, script: [
           {at: 0s, cut: {from: 1, to: 3}}, {at: 100ms, request: red, to: 1}, {after: 0ms, drop: {kind: accept, from: 1, to: 2}},
           {at: 150ms, heal: true}, {at: 150ms, drop: {kind: prepare, from: 3, to: 1}}, {at: 150ms, request: green, to: 3}]}",
    );
    let changed = "N1 accepts \"green\" in ballot 1·N3, in place of \"red\".";
    assert_in_order(&text, &["N1 accepts \"red\" in ballot 1·N1.", "N3 starts phase 1", changed]);
    assert_in_order(&text, &["\"green\" is chosen", "N3 tells the client"]);
    assert_eq!(row(&text, "Chosen value"), Some("\"green\", in ballot 1·N3"));
    let idle = self::text("{algorithm: paxos, settings: {preset: single_decree}}");
    assert_eq!(row(&idle, "Chosen value"), Some("none"));
    assert!(!(text + &idle).to_lowercase().contains("leader"));
}

#[test]
fn an_entry_from_an_old_term_commits_only_with_a_no_op() {
    let run = |without: &str| {
        let script = "[{at: 1s, request: a=1}, {after: 15ms, crash: leader}]";
        text(&format!(
            "{{algorithm: raft, nodes: 3, without: [{without}], network: {{latency: 10ms}}, script: {script}}}"
        ))
    };
    assert_eq!(row(&run("no_noop"), "Not committed"), Some("index 1 (term 1: \"a=1\"), stored on N1, N2 and N3"));
    let with_no_op = run("");
    assert_eq!(row(&with_no_op, "Not committed"), None);
    assert_eq!(row(&with_no_op, "Unanswered writes"), Some("\"a=1\" (committed anyway)"));
}

#[test]
fn only_the_write_to_an_isolated_leader_is_uncommitted() {
    for algorithm in ["raft", "paxos", "zab", "kafka"] {
        let script = "[{at: 10s, request: kept}, {at: 12s, isolate: leader}, {after: 1ms, request: stuck}]";
        let text = text(&format!("{{algorithm: {algorithm}, until: 40s, script: {script}}}"));
        let entries = row(&text, "Not committed").unwrap_or_else(|| panic!("{text}"));
        assert!(entries.contains("\"stuck\"), stored on N") && !entries.contains(" and "), "{text}");
        assert_eq!(text.matches("Not committed").count(), 1, "{text}");
    }
    let crashed = text(
        "{algorithm: raft, nodes: 3, script: [{at: 1s, request: x}, {at: 2s, crash: 1}, {at: 2s, crash: 2}, {at: 2s, crash: 3}]}",
    );
    assert_eq!(row(&crashed, "Not committed"), None, "{crashed}");
}
