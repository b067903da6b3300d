//! Restrictions on who can become leader: Raft priorities, a Bully quorum and a lag limit for lease candidates.

use conclave_test_support::run_summary::{SummaryJson, play, play_actions};

/// Runs `actions` in order on N1 with `priority`, N2 with priority 2 and N3 with 3. No election starts on its own.
fn run_raft(priority: u64, initial: &str, actions: &[&str]) -> SummaryJson {
    let fields = format!(
        r#""algorithm": "raft", "nodes": 3, "wires": {{ "latency": "10ms" }},
        "settings": {{ "preset": "raft_rs", "election_timeout": "1h", "heartbeat": "50ms", "tick": "0ms" }},
        "initial": {{ "1": {{ "priority": {priority}{initial} }}, "2": {{ "priority": 2 }}, "3": {{ "priority": 3 }} }}"#
    );
    play_actions(&fields, actions)
}

const TIMEOUT_1: &str = r#""timeout_now": 1"#;

#[test]
fn candidate_needs_majority_without_higher_priority() {
    for (priority, role) in [(0, "follower"), (1, "follower"), (2, "leader"), (3, "leader")] {
        let run = run_raft(priority, "", &[TIMEOUT_1]);
        assert_eq!(run.assert_no_violations().node_field(1, "role"), role, "{priority}");
    }
    // A priority that changes mid-run applies from the next election on.
    let actions =
        [TIMEOUT_1, r#""tune": { "priority": 2 }, "of": 1"#, TIMEOUT_1, r#""tune": { "priority": 0 }, "of": 1"#];
    assert_eq!(run_raft(0, "", &actions).nodes_with_role("leader"), [1]);
    let actions = [&actions[..], &[r#""resign": 1"#, TIMEOUT_1]].concat();
    assert!(run_raft(0, "", &actions).nodes_with_role("leader").is_empty());
}

#[test]
fn longer_log_beats_any_priority() {
    assert_eq!(run_raft(0, r#", "log": [1]"#, &[TIMEOUT_1]).nodes_with_role("leader"), [1]);
}

#[test]
fn priorities_apply_to_pre_votes_and_transfers() {
    let enable_pre_vote = r#""tune": { "pre_vote": true }"#;
    let run = run_raft(0, "", &[enable_pre_vote, TIMEOUT_1]);
    assert_eq!((run.node_field(1, "role"), run.node_field(1, "term")), ("follower".into(), "0".into()));
    let run = run_raft(0, "", &[r#""timeout_now": 3"#, r#""transfer": 1"#]);
    assert!(run.assert_no_violations().nodes_with_role("leader").is_empty());
}

fn run_bully(nodes: u8, quorum: u64, script: &str, until_ms: u64) -> SummaryJson {
    let json = format!(
        r#"{{ "algorithm": "bully", "nodes": {nodes}, "settings": {{ "quorum": {quorum} }}, "script": [ {script} ] }}"#
    );
    play(&json, until_ms)
}

#[test]
fn quorum_prevents_coordinator_in_minority_partition() {
    for (sides, with_quorum, without_quorum) in [("[[1], [2, 3]]", [3], vec![1, 3]), ("[[1, 2], [3]]", [2], vec![2, 3])]
    {
        let partition = format!(r#"{{ "at": "2s", "partition": {sides} }}"#);
        assert_eq!(run_bully(3, 0, &partition, 10_000).nodes_with_role("leader"), without_quorum, "{sides}");
        let run = run_bully(3, 2, &partition, 10_000);
        assert_eq!(run.assert_no_violations().nodes_with_role("leader"), with_quorum, "{sides}");
    }
    // After the partition heals, all nodes follow the highest node, which was the coordinator throughout.
    let run = run_bully(3, 2, r#"{ "at": "2s", "isolate": 1 }, { "at": "4s", "heal": true }"#, 10_000);
    assert_eq!((run.leader_history(), run.node_field(1, "follows")), (vec![3], "3".into()));
}

#[test]
fn overlapping_partitions_both_reach_quorum() {
    let run = run_bully(3, 2, r#"{ "at": "2s", "cut": { "from": 2, "to": 3 } }"#, 10_000);
    assert!(run.number("multi_leader_us") > 100_000 && run.leader_history().contains(&2));
}

#[test]
fn no_coordinator_until_quorum_is_restored() {
    let crash_two = r#"{ "at": "2s", "crash": 1 }, { "at": "2s", "crash": 2 }"#;
    let run = run_bully(3, 2, &format!("{crash_two}, {{ \"at\": \"20s\", \"heal\": true }}"), 30_000);
    assert!(run.assert_no_violations().nodes_with_role("leader").is_empty());
    let run = run_bully(3, 2, &format!("{crash_two}, {{ \"at\": \"20s\", \"restart\": 1 }}"), 30_000);
    assert_eq!(run.assert_no_violations().nodes_with_role("leader"), [3]);
    assert_eq!(run_bully(3, 0, crash_two, 30_000).nodes_with_role("leader"), [3]);
}

#[test]
fn lagging_replica_does_not_acquire_lease() {
    let run = |lag_2: u64, lag_3: u64| {
        let json = format!(
            r#"{{ "algorithm": "lease", "nodes": 3, "settings": {{ "preset": "patroni" }}, "wires": {{ "latency": "5ms" }},
            "initial": {{ "2": {{ "lag": {lag_2}, "down": true }}, "3": {{ "lag": {lag_3}, "down": true }} }},
            "script": [ {{ "when": "leader", "restart": 2 }}, {{ "after": "0ms", "restart": 3 }}, {{ "at": "20s", "crash": 1 }} ] }}"#
        );
        play(&json, 120_000)
    };
    assert_eq!(run(2_000_000, 1_000).assert_no_violations().leader_history(), [1, 3]);
    assert_eq!(run(1_000, 2_000_000).leader_history(), [1, 2]);
    assert_eq!(run(2_000_000, 2_000_000).leader_history(), [1]);
}
