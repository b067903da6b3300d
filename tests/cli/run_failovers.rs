//! The failovers in the output of `run`.

use crate::run_check_link::cli;
use crate::run_reports::{summary, text};
use serde_json::json;

#[test]
fn the_summary_has_each_failover_with_phases_that_cover_its_outage() {
    let scenario = "{algorithm: raft, until: 6s, script: [{at: 5s, crash: leader}]}";
    let report = summary(scenario, &[]);
    let failover = &report["failovers"][1];
    assert_eq!(
        failover["cause"],
        json!({"reason": "crashed", "faults": [{"at_us": 5_000_000, "action": "crash", "target": 2}]})
    );
    assert_eq!([&failover["detection"]["reason"], &failover["win"]["reason"]], ["timeout", "votes"]);
    assert_eq!(failover["phases"][0]["from_us"], report["outages"][1]["from_us"]);
    assert_eq!(failover["phases"][0]["until_us"], failover["detection"]["at_us"]);
    assert_eq!(failover["phases"][1]["until_us"], failover["win"]["at_us"]);
    assert_eq!(failover["phases"][2]["until_us"], report["outages"][1]["until_us"]);
    assert_eq!(report["failovers"], summary(scenario, &["--events"])["failovers"]);
}

#[test]
fn a_long_list_of_failovers_says_how_many_it_leaves_out() {
    let scenario = "{algorithm: raft, until: 20s, network: {loss: 35%}}";
    let count = summary(scenario, &[])["failovers"].as_array().unwrap().len() - 1;
    let text = text(scenario);
    assert_eq!(text.matches("\nFailover ").count(), 6);
    assert!(text.contains(&format!("(Failovers left out: {}.", count - 6)), "{text}");
}

#[test]
fn single_decree_paxos_has_no_failover_and_no_warning_about_a_leader() {
    let scenario = "{algorithm: paxos, nodes: 3, settings: {preset: single_decree}, until: 1s, script: [
        {at: 5ms, partition: [[1, 2], [3]]}, {at: 10ms, request: tea, to: 3}, {at: 50ms, request: milk, to: 1}]}";
    assert_eq!(summary(scenario, &[])["failovers"], json!([]));
    assert_eq!(String::from_utf8_lossy(&cli(&["run", "-", "--text"], scenario).stderr), "");
}

#[test]
fn a_report_says_each_thing_once_and_counts_one_node() {
    let report = text(
        "{algorithm: lease, nodes: 2, first_leader: 1, settings: {preset: patroni, synchronous_mode: true},
        until: 2min, script: [{at: 62s, crash: 2}]}",
    );
    assert_eq!(report.matches("no failover is possible").count(), 1, "{report}");
    assert!(text("{algorithm: lease, nodes: 1}").starts_with("Lease, 1 node, "));
}

#[test]
fn the_timeline_says_when_tcp_notices_a_heal() {
    let scenario = "{ algorithm: raft, nodes: 3, network: { transport: tcp }, \
        script: [{ at: 1s, isolate: leader }, { at: 5s, heal: true }] }";
    let text = crate::limits::output(&["run", "-", "--text"], scenario);
    // The old leader has sent to both peers, but only its successor has sent to it.
    assert_eq!(text.matches("TCP retransmission to").count(), 3, "{text}");
}
