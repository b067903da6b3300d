//! The outcomes that clients see for writes, and the detection of lost writes.

use conclave_test_support::run_summary::{SummaryJson, event_lines, play};

fn write_outcomes(run: &SummaryJson) -> [u64; 4] {
    ["written", "refused", "unknown", "unanswered"].map(|outcome| run.number(&format!("requests.{outcome}")))
}

#[test]
fn write_has_one_of_four_outcomes() {
    let json = r#"{ "algorithm": "raft", "nodes": 3, "settings": { "election_timeout": ["150ms", "300ms"], "check_quorum": true },
        "initial": { "1": { "election_timeout": "100ms" } }, "wires": { "latency": "5ms" },
        "script": [ { "at": "1s", "request": "a" }, { "at": "2s", "request": "b", "to": 2 }, { "at": "3s", "isolate": 1 },
        { "after": "1ms", "request": "c", "to": 1 }, { "at": "4s", "crash": 2 }, { "after": "1ms", "request": "d", "to": 2 } ] }"#;
    let run = play(json, 5_000);
    assert_eq!(write_outcomes(&run), [1, 1, 1, 1]);
    assert_eq!(run.get("lost_writes"), "0");
}

#[test]
fn time_without_commits_is_measured_while_leader_receives_nothing() {
    // The leader's heartbeats still arrive, so no follower starts an election.
    let json = r#"{ "algorithm": "raft", "nodes": 3, "settings": { "election_timeout": ["150ms", "300ms"], "check_quorum": false },
        "initial": { "1": { "election_timeout": "100ms" } }, "wires": { "latency": "5ms" },
        "script": [ { "at": "4s", "cut": { "from": 2, "to": 1, "one_way": true } },
        { "at": "4s", "cut": { "from": 3, "to": 1, "one_way": true } }, { "at": "5s", "request": "x" } ] }"#;
    let run = play(json, 40_000);
    assert_eq!(write_outcomes(&run), [0, 0, 0, 1]);
    assert_eq!(run.get("uncommitted_us"), "35000000");
    assert!(run.number("majority_leaderless_us") < 1_000_000);
}

#[test]
fn time_without_commits_ends_at_next_commit() {
    let json = r#"{ "algorithm": "raft", "nodes": 3, "settings": { "election_timeout": ["150ms", "300ms"] }, "wires": { "latency": "5ms" },
        "script": [ { "at": "2s", "crash": "leader" }, { "after": "0ms", "request": "x" }, { "at": "4s", "request": "y" } ] }"#;
    let run = play(json, 9_000);
    // There was no leader at 2 s. The next write committed one round trip after 4 s.
    assert_eq!(write_outcomes(&run), [1, 0, 0, 1]);
    assert_eq!(run.get("uncommitted_us"), "2010000");
}

#[test]
fn write_is_lost_when_its_last_copy_is_wiped() {
    for algorithm in ["raft", "zab", "paxos", "appointed"] {
        let json = format!(
            r#"{{ "algorithm": "{algorithm}", "nodes": 1, "settings": {{ {} }},
            "script": [ {{ "when": "leader", "heal": true }}, {{ "after": "2s", "request": "x" }}, {{ "after": "1s", "wipe": 1 }} ] }}"#,
            if algorithm == "appointed" { r#""min_insync": 1"# } else { "" }
        );
        let run = play(&json, 20_000);
        assert_eq!((run.number("requests.written"), run.get("lost_writes")), (1, "1".into()), "{algorithm}");
        let events = event_lines(&json, 20_000);
        assert_eq!(events.matches(r#""kind":"write_lost""#).count(), 1, "{algorithm}");
    }
}

#[test]
fn write_wiped_from_majority_is_lost_when_wiped_node_leads() {
    let run = |wipe_actions: &str| {
        let json = format!(
            r#"{{ "algorithm": "raft", "nodes": 3, "settings": {{ "election_timeout": ["150ms", "300ms"] }},
            "initial": {{ "1": {{ "election_timeout": "100ms" }} }}, "wires": {{ "latency": "5ms" }},
            "script": [ {{ "at": "1s", "request": "x" }}, {{ "at": "2s", "crash": 1 }}, {wipe_actions} ] }}"#
        );
        play(&json, 5_000)
    };
    assert_eq!(run(r#"{ "after": "0ms", "wipe": 2 }, { "after": "0ms", "restart": 2 }"#).get("lost_writes"), "0");
    let both = r#"{ "after": "0ms", "wipe": 2 }, { "after": "0ms", "wipe": 3 }, { "after": "0ms", "restart": 2 },
        { "after": "0ms", "restart": 3 }"#;
    assert_eq!(run(both).get("lost_writes"), "1");
}

#[test]
fn unreplicated_write_is_lost_with_acks_1() {
    // With Kafka's acks=1, the leader acknowledges a record before replicating it.
    let run = |acks_all: bool| {
        let json = format!(
            r#"{{ "algorithm": "appointed", "nodes": 3, "settings": {{ "preset": "quick", "acks_all": {acks_all} }},
            "wires": {{ "latency": "5ms" }}, "script": [ {{ "when": "followed", "heal": true }}, {{ "after": "2s", "isolate": "leader" }},
            {{ "after": "1ms", "request": "x" }}, {{ "when": "elected", "heal": true }} ] }}"#
        );
        play(&json, 30_000)
    };
    assert_eq!((run(false).number("requests.written"), run(false).get("lost_writes")), (1, "1".into()));
    assert_eq!((run(true).number("requests.written"), run(true).get("lost_writes")), (0, "0".into()));
}

#[test]
fn violation_after_disk_loss_is_reported_on_voided_invariant() {
    for (algorithm, invariant) in [("raft", "committed_survive"), ("zab", "nothing_committed_is_lost")] {
        let json = format!(
            r#"{{ "algorithm": "{algorithm}", "nodes": 1, "script": [ {{ "at": "2s", "request": "x" }}, {{ "at": "3s", "wipe": 1 }},
            {{ "at": "4s", "restart": 1 }} ] }}"#
        );
        let run = play(&json, 10_000);
        let voided = (0..12)
            .find(|index| run.get(&format!("withdrawn.{index}.promise")) == invariant)
            .expect("a voided invariant");
        assert_eq!(run.get(&format!("withdrawn.{voided}.then.places")), "1", "{algorithm}");
    }
}

#[test]
fn concurrent_clients_write_distinct_values() {
    let run = |to: u8| {
        let json = format!(
            r#"{{ "algorithm": "raft", "nodes": 3, "settings": {{ "election_timeout": ["150ms", "300ms"] }},
            "initial": {{ "1": {{ "election_timeout": "100ms" }} }}, "wires": {{ "latency": "5ms" }},
            "script": [ {{ "at": "1s", "crash": 3 }}, {{ "at": "2s", "requests": 70, "to": {to} }} ] }}"#
        );
        (play(&json, 5_000), event_lines(&json, 5_000))
    };
    let (to_leader, events) = run(1);
    assert_eq!((to_leader.number("requests.written"), to_leader.get("lost_writes")), (70, "0".into()));
    assert_eq!((events.matches(r#""value":"w1""#).count(), events.matches(r#""value":"w70""#).count()), (1, 1));
    let (to_crashed, _) = run(3);
    assert_eq!(to_crashed.number("requests.unanswered"), 70);
}
