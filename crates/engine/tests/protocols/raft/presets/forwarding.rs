//! Proposal forwarding (R-15b; etcd-io/raft, raft.go, stepFollower; raft-rs, src/raft.rs, step_follower).

use super::Run;

#[test]
fn follower_forwards_a_write_only_in_etcd_and_raft_rs() {
    for (preset, written) in [("etcd", 1), ("raft_rs", 1), ("tikv", 0), ("cockroachdb", 0), ("paper", 0)] {
        let run = Run::new(3, preset, "", "{at: 3s, request: a, to: 2}", 3_041);
        assert_eq!((run.written(), run.summary.sent_count("forward")), (written, written), "{preset}");
    }
}

#[test]
fn learner_forwards_writes_and_membership_changes() {
    let run = Run::new(4, "etcd, learners: 1", "", "{at: 6s, request: a, to: 4}, {at: 7s, promote: 4, by: 4}", 8_000);
    assert_eq!((run.written(), run.field(4, "members")), (1, "1 2 3 4".into()));
}

#[test]
fn duplicated_proposal_is_written_once_but_equal_values_are_not_merged() {
    let script = "{at: 3s, request: a, to: 2}, {at: 3s, request: a, to: 3}, {at: 3001ms, duplicate: {kind: forward}}";
    let run = Run::new(3, "raft_rs", "", script, 4_000);
    assert!(run.summary.number("messages.forward.delivered") > 2);
    assert_eq!((run.written(), run.field(1, "last_index")), (2, "3".into()));
}

#[test]
fn former_leader_passes_a_proposal_on() {
    let script = "{at: 3s, request: a, to: 3}, {at: 3001ms, delay: {kind: forward, by: 1s}}, {at: 3.1s, transfer: 2}";
    let run = Run::new(3, "etcd", "", script, 5_000);
    assert_eq!((run.written(), run.summary.sent_count("forward")), (1, 2));
}

#[test]
fn lost_proposal_times_out_after_seven_seconds() {
    // etcd, server/config/config.go, ReqTimeout.
    let script =
        "{at: 3s, drop: {kind: forward, every: true}}, {at: 3s, request: a, to: 2}, {at: 4s, request: b, to: 2}";
    for (until_ms, unknown) in [(9_999, 0), (10_001, 1), (11_001, 2)] {
        let run = Run::new(3, "etcd", "", script, until_ms);
        assert_eq!((run.written(), run.summary.number("requests.unknown")), (0, unknown), "at {until_ms} ms");
    }
}
