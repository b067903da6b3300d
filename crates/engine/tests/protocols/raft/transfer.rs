//! Leadership transfer, resignation, and stepping down after being fenced by the store.

use conclave_engine::protocols::raft::{Message, Raft, RequestVote, Role, Settings, Timer};
use conclave_engine::sim::cluster::term_and_role::Term;
use conclave_engine::sim::{AdminCommand, MILLISECOND, ProcessId, SECOND};
use conclave_test_support::cluster::n;
use conclave_test_support::manual_raft::{RaftOps, manual_raft, manual_settings};
use conclave_test_support::raft_harness::{RaftHarness, append_ok, disk, heartbeat, vote, vote_args};

fn manual_check_quorum() -> Settings {
    let election_timeout = (60 * SECOND, 120 * SECOND);
    Settings { election_timeout, heartbeat: 20 * SECOND, check_quorum: true, pre_vote: true, ..Settings::paper() }
}

fn leader_of_3() -> RaftHarness {
    let mut server = RaftHarness::new(3, Settings::paper(), disk(0, None, &[]));
    server.become_leader().receive(2, append_ok(1, 1)).take_sent();
    server
}

#[test]
fn transfer_overrides_leader_stickiness() {
    let mut cluster = manual_raft(3, manual_check_quorum(), &[]);
    cluster.campaign(1).transfer(1, 2);
    assert_eq!((cluster.leaders(), cluster.term(2)), (vec![n(2)], 2));
    cluster.write(2, "x");
    cluster.transfer(2, 1);
    assert_eq!((cluster.leaders(), cluster.term(1)), (vec![n(1)], 3));
    assert_eq!(cluster.sent_count("pre_vote_request"), 2, "only the first election uses PreVote");
    cluster.assert_no_violations();
}

#[test]
fn transfer_is_aborted_after_timeout() {
    let settings =
        Settings { election_timeout: (SECOND, 2 * SECOND), heartbeat: 100 * MILLISECOND, ..Settings::paper() };
    let mut cluster = manual_raft(3, settings, &[]);
    cluster.campaign(1).isolate_node(3).transfer(1, 3);
    cluster.run_for(500 * MILLISECOND);
    assert_eq!(transfer_target(cluster.raft(1)), Some(n(3)));
    cluster.request(n(1), "x");
    assert_eq!(cluster.reason_count("handing_over"), 1);
    cluster.run_for(600 * MILLISECOND);
    assert_eq!((transfer_target(cluster.raft(1)), cluster.leaders()), (None, vec![n(1)]));
    assert_eq!(cluster.note_count("handover_failed"), 1);
    cluster.write(1, "y");
    assert_eq!(cluster.log_terms(1), [1, 1]);
    cluster.assert_no_violations();
}

fn transfer_target(raft: &Raft) -> Option<ProcessId> {
    match &raft.role {
        Role::Leader(leader) => leader.transfer_target,
        _ => None,
    }
}

#[test]
fn new_target_replaces_pending_transfer_and_self_cancels_it() {
    let mut cluster = manual_raft(3, manual_settings(), &[]);
    cluster.campaign(1).isolate_node(3).transfer(1, 3).transfer(1, 2);
    assert_eq!(cluster.leaders(), [n(2)]);
    let mut cluster = manual_raft(3, manual_settings(), &[]);
    cluster.campaign(1).isolate_node(3).transfer(1, 3).transfer(1, 1);
    assert_eq!((cluster.leaders(), transfer_target(cluster.raft(1))), (vec![n(1)], None));
    cluster.assert_no_violations();
}

#[test]
fn higher_term_aborts_pending_transfer() {
    let mut cluster = manual_raft(3, manual_settings(), &[]);
    cluster.campaign(1).isolate_node(3).transfer(1, 3).campaign(2);
    assert_eq!((cluster.leaders(), cluster.title(1), cluster.term(1)), (vec![n(2)], "follower", 2));
    cluster.assert_no_violations();
}

#[test]
fn lagging_target_catches_up_before_transfer() {
    let mut cluster = manual_raft(3, manual_settings(), &[]);
    cluster.campaign(1).isolate_node(3).write(1, "a").write(1, "b").heal_and_deliver();
    cluster.transfer(1, 3);
    assert_eq!((cluster.leaders(), cluster.log_terms(3)), (vec![n(3)], vec![1, 1, 1, 2]));
    cluster.assert_no_violations();
}

#[test]
fn timeout_now_starts_forced_election_without_pre_vote() {
    let mut server = RaftHarness::new(3, Settings { pre_vote: true, ..Settings::paper() }, disk(1, None, &[]));
    server.receive(2, heartbeat(1)).take_sent();
    server.receive(2, Message::TimeoutNow { term: 1 });
    assert_eq!(server.raft.current_term, 2);
    let forced = Message::RequestVote(RequestVote { force: true, ..vote_args(2, 0, 0) });
    assert_eq!(server.take_sent(), [(n(2), forced.clone()), (n(3), forced)]);
}

#[test]
fn stale_or_duplicate_timeout_now_is_ignored() {
    let mut server = RaftHarness::new(3, Settings::paper(), disk(2, None, &[]));
    server.receive(2, Message::TimeoutNow { term: 1 });
    assert_eq!((server.raft.current_term, server.reasons.last()), (2, Some(&"old_term")));
    server.receive(2, Message::TimeoutNow { term: 2 }).receive(2, Message::TimeoutNow { term: 2 });
    assert_eq!(server.raft.current_term, 3);
    server.receive(2, Message::TimeoutNow { term: 3 });
    assert_eq!((server.raft.current_term, server.reasons.last()), (3, Some(&"not_following")));
}

#[test]
fn r_25_repeated_transfer_request_does_not_extend_deadline() {
    let mut server = leader_of_3();
    server.command(AdminCommand::Transfer(Some(n(3))));
    assert!(server.is_running(Timer::Transfer));
    server.command(AdminCommand::Transfer(Some(n(3))));
    assert_eq!(server.reasons.last(), Some(&"handing_over_already"));
    server.fire_timer(Timer::Transfer);
    assert_eq!(transfer_target(&server.raft), None);
}

#[test]
fn transfer_without_target_picks_most_up_to_date_follower() {
    let mut server = leader_of_3();
    server.command(AdminCommand::Transfer(None));
    assert_eq!(server.take_one_sent(), (n(2), Message::TimeoutNow { term: 1 }));
}

#[test]
fn only_leader_transfers_and_only_to_voter() {
    let mut follower = RaftHarness::new(3, Settings::paper(), disk(1, None, &[]));
    follower.command(AdminCommand::Transfer(Some(n(2))));
    assert_eq!(follower.reasons.last(), Some(&"not_the_leader"));
    let mut leader = leader_of_3();
    leader.command(AdminCommand::Transfer(Some(ProcessId::Store)));
    assert_eq!((leader.reasons.last(), transfer_target(&leader.raft)), (Some(&"not_a_voter"), None));
}

#[test]
fn timeout_now_is_resent_on_next_append_reply() {
    let mut server = leader_of_3();
    server.command(AdminCommand::Transfer(Some(n(2)))).receive(2, append_ok(1, 1));
    let timeout_nows = server.sent.iter().filter(|(_, message)| matches!(message, Message::TimeoutNow { .. }));
    assert_eq!(timeout_nows.count(), 2);
}

#[test]
fn resigning_leader_becomes_follower_in_same_term() {
    let mut cluster = manual_raft(3, manual_settings(), &[]);
    cluster.campaign(1).resign(n(1)).deliver_all();
    assert_eq!((cluster.title(1), cluster.term(1), cluster.leader_of(1)), ("follower", 1, None));
    cluster.campaign(1);
    assert_eq!(cluster.term(1), 2);
    cluster.assert_no_violations();
}

#[test]
fn fenced_leader_steps_down() {
    let mut server = leader_of_3();
    server.command(AdminCommand::Fenced(Term::new(1)));
    assert!(server.raft.is_leader(), "its own token");
    server.command(AdminCommand::Fenced(Term::new(4)));
    assert_eq!(server.raft.role, Role::Follower { leader: None });
    assert_eq!(server.raft.current_term, 1, "terms come from servers, not from stores");
    server.time_out().receive(2, vote(2, true));
    assert!(server.raft.is_leader());
}
