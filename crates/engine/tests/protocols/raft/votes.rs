//! Granting and persisting votes (R-5, R-6, R-6b).

use conclave_engine::protocols::raft::{Message, RequestVote, Role, Settings};
use conclave_test_support::cluster::n;
use conclave_test_support::raft_harness::{RaftHarness, append, append_ok, disk, vote, vote_args, vote_request};
use conclave_test_support::run_summary::play;

fn server_with(term: u64, voted: Option<u8>, terms: &[u64]) -> RaftHarness {
    RaftHarness::new(3, Settings::paper(), disk(term, voted, terms))
}

fn is_granted(server: &mut RaftHarness) -> bool {
    let (_, message) = server.take_one_sent();
    matches!(message, Message::RequestVoteReply { granted: true, .. })
}

#[test]
fn one_vote_per_term_is_repeated_only_for_same_candidate() {
    for (voted, candidate, granted) in [
        (None, 2, true),
        (None, 3, true),
        (Some(2), 2, true),
        (Some(3), 3, true),
        (Some(2), 3, false),
        (Some(3), 2, false),
    ] {
        let mut server = server_with(1, voted, &[]);
        server.receive(candidate, vote_request(1, 0, 0));
        assert_eq!(is_granted(&mut server), granted, "voted {voted:?}, asked by {candidate}");
    }
}

#[test]
fn logs_are_compared_by_last_term_then_length() {
    for (voter_log, candidate_last, granted) in [
        (&[1][..], (1, 1), true),
        (&[1], (1, 2), true),
        (&[1, 1], (1, 1), false),
        (&[1], (2, 1), true),
        (&[1], (2, 2), true),
        (&[1, 1], (2, 1), true),
        (&[2], (1, 1), false),
        (&[2], (1, 2), false),
        (&[2, 2], (1, 1), false),
        (&[1, 1], (1, 1), false),
    ] {
        let mut server = server_with(2, None, voter_log);
        server.receive(2, vote_request(3, candidate_last.0, candidate_last.1));
        assert_eq!(is_granted(&mut server), granted, "log {voter_log:?}, candidate's last entry {candidate_last:?}");
        assert_eq!(server.raft.current_term, 3);
    }
}

#[test]
fn any_role_can_grant_vote() {
    let follower = server_with(1, None, &[]);
    let mut candidate = server_with(0, None, &[]);
    candidate.time_out();
    let mut leader = server_with(0, None, &[]);
    leader.become_leader();
    let mut pre_candidate = RaftHarness::new(3, Settings { pre_vote: true, ..Settings::paper() }, disk(1, None, &[]));
    pre_candidate.time_out();
    for mut server in [follower, candidate, leader, pre_candidate] {
        let term = server.raft.current_term + 1;
        server.take_sent();
        server.receive(2, vote_request(term, term, 42));
        assert!(is_granted(&mut server));
        assert_eq!(server.raft.role, Role::Follower { leader: None });
        assert_eq!((server.raft.current_term, server.raft.voted_for), (term, Some(n(2))));
    }
}

#[test]
fn stale_vote_request_is_denied_with_current_term() {
    let mut server = server_with(5, None, &[]);
    server.receive(2, vote_request(4, 9, 9));
    assert_eq!(server.take_one_sent(), (n(2), vote(5, false)));
    assert_eq!(server.raft.voted_for, None);
}

#[test]
fn vote_is_sent_only_after_it_is_persisted() {
    let mut server = server_with(0, None, &[]);
    server.delay_writes().receive(2, vote_request(1, 0, 0));
    assert!(server.sent.is_empty());
    assert_eq!(server.disk.vote, None);
    server.complete_writes();
    assert_eq!(server.disk.vote, Some(n(2)));
    assert_eq!(server.take_one_sent(), (n(2), vote(1, true)));
}

#[test]
fn duplicate_request_also_waits_for_disk_write() {
    let mut server = server_with(0, None, &[]);
    server.delay_writes().receive(2, vote_request(1, 0, 0)).receive(2, vote_request(1, 0, 0));
    assert!(server.sent.is_empty());
    server.complete_writes();
    assert_eq!(server.sent, [(n(2), vote(1, true)), (n(2), vote(1, true))]);
}

#[test]
fn term_and_vote_are_persisted_atomically() {
    let mut server = server_with(0, None, &[]);
    server.delay_writes().receive(2, vote_request(7, 0, 0));
    server.complete_writes();
    assert_eq!((server.disk.term, server.disk.vote), (7, Some(n(2))));
    assert!(server.raft.is_fully_persisted());
}

#[test]
fn candidate_requests_votes_immediately_but_counts_own_vote_once_persisted() {
    let mut server = server_with(0, None, &[]);
    server.delay_writes().time_out();
    assert_eq!(server.take_sent().len(), 2);
    server.receive(2, vote(1, true)).receive(3, vote(1, true));
    assert!(!server.raft.is_leader(), "two votes of three, but not its own");
    assert_eq!(server.reasons.last(), Some(&"own_vote_not_durable"));
    server.complete_writes();
    assert!(server.raft.is_leader());
}

#[test]
fn votes_based_on_entries_lost_in_crash_do_not_elect() {
    // When N1 first requests votes, it has an entry that N2 and N3 have committed but its slow disk has not written.
    let json = r#"{ "algorithm": "raft", "nodes": 3, "seed": 240, "settings": { "preset": "paper" }, "script": [
        { "at": "0ms", "slow_disk": 1, "time": ["117ms", "117ms"] },
        { "at": "250ms", "timeout_now": 1 },
        { "at": "265ms", "crash": 1 },
        { "at": "265ms", "restart": 1 },
        { "at": "270ms", "timeout_now": 1 }] }"#;
    play(json, 2_000).assert_no_violations();
}

#[test]
fn vote_requests_can_be_configured_to_wait_for_disk() {
    let settings = Settings { persist_before_campaign: true, ..Settings::paper() };
    let mut server = RaftHarness::new(3, settings, disk(0, None, &[]));
    server.delay_writes().time_out();
    assert!(server.sent.is_empty());
    server.complete_writes();
    assert_eq!(server.sent.len(), 2);
}

#[test]
fn own_vote_persisted_after_stepping_down_is_ignored() {
    let mut server = server_with(0, None, &[]);
    server.delay_writes().time_out();
    server.receive(2, append(2, (0, 0), &[], 0));
    server.complete_writes();
    assert_eq!(server.raft.role, Role::Follower { leader: Some(n(2)) });
}

#[test]
fn stale_and_duplicate_votes_do_not_count() {
    let mut server = RaftHarness::new(5, Settings::paper(), disk(0, None, &[]));
    server.time_out().time_out();
    assert_eq!(server.raft.current_term, 2);
    server.receive(2, vote(1, true)).receive(3, vote(1, true));
    assert_eq!(server.reasons.last(), Some(&"old_reply"));
    server.receive(2, vote(2, true)).receive(2, vote(2, true)).receive(2, vote(2, true));
    assert_eq!(server.reasons.last(), Some(&"counted_already"));
    assert!(!server.raft.is_leader());
    server.receive(3, vote(2, true));
    assert!(server.raft.is_leader());
}

#[test]
fn late_vote_is_ignored() {
    let mut server = server_with(0, None, &[]);
    server.become_leader().receive(3, vote(1, true));
    assert!(server.raft.is_leader());
    assert_eq!(server.reasons.last(), Some(&"not_a_candidate_any_more"));
}

#[test]
fn follower_that_has_not_voted_may_vote_in_current_term() {
    let mut server = server_with(1, None, &[]);
    server.receive(2, append(1, (0, 0), &[], 0)).take_sent();
    server.receive(3, vote_request(1, 0, 0));
    assert!(is_granted(&mut server), "the paper's rule; the candidate cannot win");
}

#[test]
fn forced_request_overrides_leader_stickiness() {
    let forced = RequestVote { force: true, ..vote_args(2, 0, 0) };
    let mut server = RaftHarness::new(3, Settings { check_quorum: true, ..Settings::paper() }, disk(1, None, &[]));
    server.receive(2, append(1, (0, 0), &[], 0)).take_sent();
    server.receive(3, vote_request(2, 0, 0));
    assert!(server.sent.is_empty(), "a sticky voter does not reply");
    server.receive(3, Message::RequestVote(forced));
    assert!(is_granted(&mut server));
}

#[test]
fn new_leader_resets_progress_and_sends_no_op_immediately() {
    let mut server = RaftHarness::new(5, Settings::paper(), disk(3, None, &[1, 3]));
    server.become_leader();
    let Role::Leader(leader) = &server.raft.role else { panic!() };
    assert!(leader.progress[1..].iter().all(|progress| progress.match_index == 0 && progress.next_index == 4));
    assert_eq!(leader.progress[0].match_index, 3, "its own disk is instant");
    let appends =
        server.sent.iter().filter(|(_, message)| matches!(message, Message::AppendEntries(a) if a.entries.len() == 1));
    assert_eq!(appends.count(), 4);
    assert_eq!(server.raft.log.last_term(), 4);
}

#[test]
fn leaders_copy_counts_only_once_persisted() {
    let mut server = RaftHarness::new(3, Settings::paper(), disk(0, None, &[]));
    server.time_out().delay_writes().receive(2, vote(1, true));
    server.receive(2, append_ok(1, 1));
    assert_eq!(server.raft.commit_index, 0, "one disk of three");
    server.complete_writes();
    assert_eq!(server.raft.commit_index, 1);
}
