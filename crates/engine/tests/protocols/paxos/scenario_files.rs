//! Black-box Paxos tests that run scenario files and check the `conclave-cli run` summary.

use conclave_engine::sim::Micros;
use conclave_formats::document::parse_scenario;
use conclave_test_support::run_summary::{SummaryJson, play};

fn run_paxos(fields: &str, until_ms: Micros) -> SummaryJson {
    play(&format!("{{ \"algorithm\": \"paxos\", {fields} }}"), until_ms)
}

/// Runs single-decree Paxos on three nodes with the given initial disks and script.
fn run_single_decree(initial: &str, script: &str) -> SummaryJson {
    let fields = format!(
        r#""nodes": 3, "settings": {{ "preset": "single_decree" }}, "initial": {{ {initial} }}, "script": [ {script} ]"#
    );
    let run = run_paxos(&fields, 3_000);
    assert_eq!(run.get("broken"), "");
    run
}

#[test]
fn summary_lists_chosen_values() {
    let run = run_single_decree("", r#"{ "at": "10ms", "request": "foo", "to": 1 }"#);
    assert!((1..=3).all(|node| run.node_field(node, "chosen") == "foo"));
    let fields =
        r#""nodes": 3, "script": [ { "when": "leader", "request": "a" }, { "after": "1ms", "request": "b" } ]"#;
    let run = run_paxos(fields, 3_000);
    assert!((1..=3).all(|node| run.node_field(node, "chosen") == "a, b"));
    // No value has been chosen yet.
    assert_eq!(run_paxos(r#""nodes": 3"#, 100).node_field(1, "chosen"), "null");
}

#[test]
fn value_of_highest_reported_ballot_is_proposed_again() {
    let disks = r#""1": { "accepted": { "1": [[1, 1], "v"] } }, "2": { "accepted": { "1": [[2, 2], "w"] } }"#;
    let run = run_single_decree(disks, r#"{ "at": "1ms", "isolate": 3 }, { "at": "2ms", "request": "x", "to": 1 }"#);
    assert_eq!((run.node_field(1, "chosen"), run.node_field(2, "chosen")), ("w".into(), "w".into()));
}

#[test]
fn value_at_one_acceptor_is_chosen_only_if_acceptor_is_in_quorum() {
    let disk = r#""1": { "accepted": { "1": [[1, 1], "v"] } }"#;
    for (isolated, chosen) in [(1, "w"), (2, "v")] {
        let script = format!(r#"{{ "at": "1ms", "isolate": {isolated} }}, {{ "at": "2ms", "request": "w", "to": 3 }}"#);
        assert_eq!(run_single_decree(disk, &script).node_field(3, "chosen"), chosen);
    }
}

#[test]
fn log_gaps_are_filled_with_no_ops() {
    let disk = r#"{ "accepted": { "1": [[1, 1], "a"], "3": [[1, 1], "c"] } }"#;
    let run = run_paxos(&format!(r#""nodes": 3, "initial": {{ "1": {disk}, "2": {disk} }}"#), 3_000);
    assert_eq!(run.assert_no_violations().node_field(3, "chosen"), "a, no-op, c");
}

#[test]
fn preempted_proposer_soon_retries_with_higher_ballot() {
    let disk = r#"{ "promised": [2, 3], "window": "1h" }"#;
    let run = run_paxos(&format!(r#""nodes": 3, "initial": {{ "2": {disk}, "3": {disk} }}"#), 1_000);
    assert_eq!((run.leader_history(), run.get("leaders.0.reign")), (vec![1], "3 1".into()));
}

#[test]
fn rejected_leader_steps_down_unless_its_library_waits_for_a_quorum() {
    let run = |settings: &str| {
        let script = "[{ at: 20s, cut: { from: 1, to: 3 } }]";
        play(
            &format!("{{ algorithm: paxos, nodes: 3, first_leader: 1, settings: {{ {settings} }}, script: {script} }}"),
            40_000,
        )
    };
    let plain = run("leases: false");
    assert_eq!(plain.assert_no_violations().leader_history()[..4], [1, 3, 1, 3]);
    assert!(plain.number("leaders.0.zombie_us") < 150_000, "one heartbeat and its Nack");
    assert_eq!(run("leases: true").leader_history(), [1]);
    for settings in ["preset: cocagne", "leases: false, tolerate_nacks: true"] {
        assert_eq!(run(settings).nodes_with_role("leader"), [1, 3], "{settings}");
    }
}

#[test]
fn leader_that_tolerates_nacks_continues_until_quorum_rejects_it() {
    // Node 5 sends Prepare and crashes before the promises arrive. Only node 1 has a timeout short enough to expire.
    let leaders = |unreachable_nodes: &[u64]| {
        let long_timeouts =
            [2, 3, 4, 5].map(|node| format!(r#""{node}": {{ "window": "1h", "deference": "1h" }}"#)).join(", ");
        let cut = |node| format!(r#"{{ "at": "600ms", "cut": {{ "from": 5, "to": {node} }} }}, "#);
        let cuts: String = unreachable_nodes.iter().map(cut).collect();
        let fields = format!(
            r#""wires": {{ "latency": "10ms" }}, "settings": {{ "leases": false, "tolerate_nacks": true, "slack": "0ms" }}, "initial": {{ {long_timeouts} }},
            "script": [ {cuts} {{ "at": "700ms", "timeout_now": 5 }}, {{ "at": "715ms", "crash": 5 }} ]"#
        );
        let run = run_paxos(&fields, 3_000);
        run.assert_no_violations().leader_history()
    };
    assert_eq!(leaders(&[1, 3, 4]), [1], "only node 2 rejects the leader");
    assert_eq!(leaders(&[1]), [1, 1], "nodes 2, 3 and 4 reject the leader, so it needs a higher ballot");
}

#[test]
fn rejected_proposer_retries_without_pending_request() {
    let promised =
        r#""1": { "accepted": { "1": [[1, 1], "v"] } }, "2": { "promised": [5, 3] }, "3": { "promised": [5, 3] }"#;
    let run = run_single_decree(promised, r#"{ "at": "1ms", "timeout_now": 1 }"#);
    assert!((1..=3).all(|node| run.node_field(node, "chosen") == "v"));
}

mod long {
    use super::*;

    #[test]
    fn initial_slot_number_is_limited() {
        let disk =
            |slot: u64| format!(r#""nodes": 3, "initial": {{ "1": {{ "accepted": {{ "{slot}": [[3, 2], "v"] }} }} }}"#);
        let run = run_paxos(&disk(10_000), 3_000);
        assert_eq!(run.assert_no_violations().node_field(3, "commit"), "10000");
        let errors = parse_scenario(&format!("{{ \"algorithm\": \"paxos\", {} }}", disk(10_001))).unwrap_err();
        assert_eq!(errors[0].to_string(), "initial.1.accepted: slot numbers must be from 1 to 10000 (line 1)");
    }
}
