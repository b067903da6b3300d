//! Regression tests for fault handling, written as scenario files.

use conclave_test_support::run_summary::{SummaryJson, play};

#[test]
fn store_messages_can_be_duplicated() {
    let run = |action: &str| {
        let json = format!(
            r#"{{ "algorithm": "paxos", "nodes": 1, "work": {{ "job": "scheduler" }}, "wires": {{ "latency": "10ms" }},
            "script": [ {{ "when": "at work after 2 writes", "heal": true }}, {{ "after": "7ms", {action} }} ] }}"#
        );
        play(&json, 4_000)
    };
    let (once, twice) = (run(r#""heal": true"#), run(r#""duplicate": {}"#));
    let kinds = ["store_write", "store_accepted"];
    let delivered = |run: &SummaryJson| kinds.map(|kind| run.number(&format!("messages.{kind}.delivered")));
    let (baseline, duplicated) = (delivered(&once), delivered(&twice));
    assert!(duplicated.iter().sum::<u64>() > baseline.iter().sum(), "{baseline:?} {duplicated:?}");
    assert_eq!(twice.get("store.double_runs"), "0");
}

#[test]
fn single_zab_server_commits_acknowledged_write() {
    let run = play(r#"{ "algorithm": "zab", "nodes": 1, "script": [ { "when": "leader", "request": "x" } ] }"#, 3_000);
    assert_eq!(run.assert_no_violations().node_field(1, "commit"), "1");
}

#[test]
fn time_advances_when_proposer_has_zero_backoff() {
    let json = r#"{ "algorithm": "paxos", "settings": { "back_off": "0ms", "window": "1ms" },
        "script": [ { "when": "followed", "crash": "leader" } ] }"#;
    let run = play(json, 8_000);
    assert_eq!(run.assert_no_violations().get("at_us"), "8000000");
}

#[test]
fn quiet_condition_counts_from_last_role_change() {
    let json = r#"{ "algorithm": "raft", "nodes": 3, "settings": { "election_timeout": "1h" }, "wires": { "latency": "10ms" },
        "script": [ { "at": "100ms", "timeout_now": 1 }, { "when": "quiet for 500ms", "crash": "leader" } ] }"#;
    let run = play(json, 2_000);
    // The leader is elected at 120 ms and followed at 130 ms. Its first commit, at 140 ms, changes no role.
    assert_eq!(run.get("leaders.0.until_us"), "630000");
}

#[test]
fn short_pause_does_not_delay_timers() {
    let script = r#"[ { "at": "450ms", "pause": 1 }, { "at": "500ms", "resume": 1 } ]"#;
    let run = |nodes: u8, job: &str| {
        let json = format!(
            r#"{{ "algorithm": "raft", "nodes": {nodes}, "settings": {{ "election_timeout": "1s", "heartbeat": "400ms" }},
            "initial": {{ "1": {{ "election_timeout": "200ms" }} }}, "wires": {{ "latency": "1ms" }}, "work": {{ {job} }}, "script": {script} }}"#
        );
        play(&json, 5_000)
    };
    // A leader that resumes before its heartbeat is due still sends it.
    let run_of_three = run(3, "");
    assert_eq!((run_of_three.leader_history(), run_of_three.sent_count("heartbeat")), (vec![1], 2 * 11));
    // The leader also finishes the work it had started.
    assert!(run(1, r#""job": "database", "pace": "2s", "takes": "600ms""#).sent_count("store_write") > 1);
}

#[test]
fn delayed_message_suspends_bully_invariant_on_arrival() {
    let run_delayed = |until_ms| {
        let json = r#"{ "algorithm": "bully", "nodes": 5,
            "script": [ { "at": "5ms", "delay": { "kind": "election", "from": 3, "to": 4, "by": "3s" } } ] }"#;
        play(json, until_ms)
    };
    assert_eq!(run_delayed(3_020).assert_no_violations().get("suspended.0.why"), "message_late");
    assert_eq!(run_delayed(6_000).assert_no_violations().get("suspended"), "");
}

#[test]
fn restart_or_resume_by_role_targets_the_stopped_node() {
    for (stop, recover) in [("crash", "restart"), ("pause", "resume")] {
        for role in ["leader", "follower"] {
            let json = format!(
                r#"{{ "algorithm": "raft", "script": [ {{ "at": "1s", "{stop}": "{role}" }}, {{ "at": "3s", "{recover}": "{role}" }} ] }}"#
            );
            let stopped = |until_ms| {
                let run = play(&json, until_ms);
                (1..=5).filter(|&node| run.node_field(node, "status") != "up").count()
            };
            assert_eq!((stopped(2_999), stopped(3_000)), (1, 0), "{stop} and {recover} the {role}");
        }
    }
}

#[test]
fn rejoin_by_role_targets_the_isolated_node() {
    // The isolated node learns of the third leader only if all its links have healed.
    let json = r#"{ "algorithm": "raft", "script": [
            { "at": "1s", "isolate": "leader" }, { "at": "3s", "rejoin": "leader" }, { "at": "4s", "crash": "leader" } ] }"#;
    let run = play(json, 6_000);
    let up: Vec<u64> = (1..=5).filter(|&node| run.node_field(node, "status") == "up").collect();
    assert_eq!(up.len(), 4);
    assert!(up.iter().all(|&node| run.node_field(node, "term") == run.node_field(up[0], "term")));
}
