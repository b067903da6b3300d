//! The differences that the differential test against raft-rs 0.7.0 found (docs/raft-rs.md). Each test names the
//! function in raft-rs, and checks the behavior with and without `etcd_rules`.

use super::Run;
use conclave_engine::protocols::raft::{Command, Disk, Entry, Log, Message, Settings, Timer};
use conclave_engine::sim::{Members, NodeSet};
use conclave_test_support::raft_harness::{RaftHarness, disk, heartbeat, pre_vote, vote, vote_request};

fn raft_rs(etcd_rules: bool) -> Settings {
    Settings { etcd_rules, ..Settings::raft_rs() }
}

/// A disk whose log consists of one uncommitted configuration from term 1.
fn disk_with(members: Members) -> Disk {
    Disk { log: Log::from_entries(vec![Entry { term: 1, command: Command::Members(members) }]), ..disk(1, None, &[]) }
}

/// handle_append_response
#[test]
fn lost_timeout_now_is_not_resent() {
    let script = "{at: 1s, drop: {kind: timeout_now}}, {at: 1s, transfer: 2}";
    let leaders = |settings| Run::new(3, settings, "", script, 5_000).summary.leader_history();
    assert_eq!(leaders("raft_rs"), [1]);
    assert_eq!(leaders("etcd"), [1]);
    assert_eq!(leaders("raft_rs, etcd_rules: false"), [1, 2]);
}

/// handle_transfer_leader
#[test]
fn transfer_postpones_check_quorum() {
    // Without the transfer, the check at 4 s is the first to fail.
    let script = "{at: 1s, isolate: 1}, {at: 3.5s, transfer: 2, from: 1}";
    let role = |more, until_ms| {
        Run::new(3, &format!("raft_rs, check_quorum: true, {more}"), "", script, until_ms).field(1, "role")
    };
    assert_eq!([role("", 5_400), role("", 5_600)], ["leader", "follower"]);
    assert_eq!(role("etcd_rules: false", 4_100), "follower");
}

/// RawNode::step
#[test]
fn reply_from_a_non_member_does_not_change_the_term() {
    for (is_on, term) in [(true, 1), (false, 5)] {
        let mut server = RaftHarness::new(4, Settings { members: 3, ..raft_rs(is_on) }, disk(1, None, &[]));
        assert_eq!(server.receive(4, vote(5, false)).raft.current_term, term);
        assert_eq!(server.receive(3, vote(6, false)).raft.current_term, 6);
    }
}

/// step_candidate
#[test]
fn pre_vote_granted_for_the_current_term_counts() {
    for (is_on, term) in [(true, 3), (false, 2)] {
        let mut server = RaftHarness::new(3, Settings { pre_vote: true, ..raft_rs(is_on) }, disk(2, None, &[]));
        assert_eq!(server.time_out().receive(2, pre_vote(1, true)).raft.current_term, 2);
        assert_eq!(server.receive(2, pre_vote(2, true)).raft.current_term, term);
    }
}

/// step
#[test]
fn repeated_vote_renews_leader_stickiness() {
    for is_on in [true, false] {
        let mut server = RaftHarness::new(3, Settings { check_quorum: true, ..raft_rs(is_on) }, disk(1, Some(2), &[]));
        server.receive(2, heartbeat(1)).fire_timer(Timer::LeaderContact).receive(2, vote_request(1, 0, 0));
        assert_eq!(server.receive(3, vote_request(2, 0, 0)).raft.current_term, if is_on { 1 } else { 2 });
    }
}

/// become_leader and has_pending_conf
#[test]
fn membership_can_change_before_the_no_op_entry_commits() {
    // N1 wins at 21 ms, and its no-op entry commits at 41 ms.
    let last_index = |settings| Run::new(3, settings, "", "{at: 30ms, remove: 3}", 1_000).field(1, "last_index");
    assert_eq!(last_index("raft_rs"), "2");
    assert_eq!(last_index("raft_rs, etcd_rules: false"), "1");
    // TiKV refuses (components/raftstore/src/store/peer.rs, propose_conf_change).
    assert_eq!(last_index("raft_rs, reconfig_check: tikv"), "1");
}

/// commit_apply
#[test]
fn new_leader_leaves_a_committed_joint_configuration_at_once() {
    let joint = Members { voters: NodeSet::up_to(2), outgoing_voters: NodeSet::up_to(3), ..Members::default() };
    for (is_on, last_index) in [(true, 3), (false, 2)] {
        let mut server = RaftHarness::new(3, raft_rs(is_on), Disk { commit_index: 1, ..disk_with(joint) });
        assert_eq!(server.become_leader().raft.log.last_index(), last_index);
    }
}

/// tick_election
#[test]
fn time_spent_as_a_learner_counts_toward_the_election_timeout() {
    // N3 has the entry that promotes it, but learns of the commit only from N2's pre-vote request at 20 s.
    let script = "{at: 1s, promote: 3}, {at: 1015ms, cut: {from: 1, to: 3}}, {at: 1100ms, crash: 1},
                  {at: 1100ms, pause: 2}, {at: 20s, resume: 2}";
    let leaders = |more| {
        let settings = format!("raft_rs, pre_vote: true, members: 2, learners: 1, {more}");
        let run = Run::new(3, &settings, "3: {priority: 1}", script, 20_500);
        assert_eq!(run.field(3, "members"), "1 2 3");
        run.summary.leader_history()
    };
    assert_eq!(leaders(""), [1, 3]);
    assert_eq!(leaders("etcd_rules: false"), [1]);
}

/// maybe_commit_by_vote
#[test]
fn repeated_rejection_still_carries_the_commit_index() {
    let mut server = RaftHarness::new(5, Settings::raft_rs(), disk(1, None, &[1]));
    server.time_out().receive(2, vote(2, false));
    server.receive(2, Message::RequestVoteReply { term: 2, granted: false, commit: (1, 1) });
    assert_eq!(server.raft.commit_index, 1);
}
