//! Raft elections: timeouts, campaigning, counting votes, winning and stepping down.

use conclave_engine::protocols::raft::{Message, Raft, Role, Settings, Timer};
use conclave_engine::sim::cluster::term_and_role;
use conclave_engine::sim::{AdminCommand, MILLISECOND, Settings as _, Value, field_by_id};
use conclave_test_support::cluster::{TestCluster, ms, n};
use conclave_test_support::manual_raft::{RaftOps, manual_raft, manual_settings};
use conclave_test_support::raft_harness::{
    RaftHarness, append, disk, heartbeat, pre_vote, pre_vote_request, vote, vote_args, vote_request,
};

fn new_server(nodes: u8) -> RaftHarness {
    RaftHarness::new(nodes, Settings::paper(), disk(0, None, &[]))
}

fn server_at_term_1(nodes: u8) -> RaftHarness {
    RaftHarness::new(nodes, Settings::paper(), disk(1, None, &[]))
}

#[test]
fn cluster_elects_leader_and_replaces_it_after_crash() {
    let mut cluster = TestCluster::<Raft>::new(5, Settings::paper());
    let old = cluster.wait_for_leader();
    assert!(cluster.now() < ms(1_000));
    cluster.run_for(ms(500));
    cluster.crash(old);
    let new = cluster.wait_for_leader();
    assert_ne!(new, old);
    assert!(cluster.process(new).current_term > 1);
    cluster.restart(old).run_for(ms(500));
    assert_eq!(cluster.role_state(old).leader, Some(new));
    cluster.assert_no_violations();
}

#[test]
fn higher_term_turns_any_role_into_follower() {
    let follower = server_at_term_1(3);
    let mut candidate = new_server(3);
    candidate.time_out();
    let mut leader = new_server(3);
    leader.become_leader();
    for mut server in [follower, candidate, leader] {
        assert_eq!(server.raft.current_term, 1);
        server.receive(2, append(2, (0, 0), &[], 0));
        assert_eq!(server.raft.role, Role::Follower { leader: Some(n(2)) });
        assert_eq!((server.raft.current_term, server.disk.term), (2, 2));
        assert_eq!(server.raft.voted_for, None);
    }
}

#[test]
fn stale_append_changes_nothing_and_does_not_reset_timer() {
    let mut server = RaftHarness::new(3, Settings::paper(), disk(2, None, &[1]));
    server.receive(2, append(1, (1, 1), &[1], 2));
    assert_eq!(server.raft.log.last_index(), 1);
    assert_eq!(server.raft.leader(), None);
    assert_eq!(server.election_timer_starts, 0);
    let (to, reply) = server.take_one_sent();
    assert!(to == n(2) && matches!(reply, Message::AppendEntriesReply(reply) if reply.term == 2 && !reply.success));
}

#[test]
fn server_starts_as_follower_without_leader() {
    let server = new_server(3);
    assert_eq!(server.raft.role, Role::Follower { leader: None });
    assert_eq!(server.raft.current_term, 0);
    assert!(server.is_running(Timer::Election));
}

#[test]
fn pre_candidate_keeps_term_and_candidate_increments_it() {
    let mut server = RaftHarness::new(3, Settings { pre_vote: true, ..Settings::paper() }, disk(4, None, &[]));
    server.time_out();
    assert!(matches!(server.raft.role, Role::PreCandidate { .. }));
    assert_eq!((server.raft.current_term, server.disk.term), (4, 4));
    server.receive(2, pre_vote(5, true));
    assert!(matches!(server.raft.role, Role::Candidate { .. }));
    assert_eq!(server.raft.current_term, 5);
}

#[test]
fn follower_cannot_become_leader_nor_leader_candidate() {
    let mut server = server_at_term_1(3);
    server.receive(2, vote(1, true)).receive(3, vote(1, true));
    assert!(!server.raft.is_leader());
    server.become_leader();
    server.command(AdminCommand::TimeoutNow);
    assert!(server.raft.is_leader());
}

#[test]
fn leader_ignores_election_timeout() {
    for pre_vote in [false, true] {
        let mut server = RaftHarness::new(1, Settings { pre_vote, ..Settings::paper() }, disk(0, None, &[]));
        server.time_out();
        assert!(server.raft.is_leader());
        server.time_out();
        assert!(server.raft.is_leader());
        assert_eq!(server.raft.current_term, 1);
        assert_eq!(server.reasons.last(), Some(&"leads_already"));
    }
}

#[test]
fn election_timeout_sends_request_vote_to_every_peer() {
    let mut follower = server_at_term_1(3);
    follower.receive(2, heartbeat(1));
    let mut candidate = new_server(3);
    candidate.time_out();
    for mut server in [follower, candidate] {
        server.take_sent();
        server.time_out();
        assert_eq!(server.raft.current_term, 2);
        assert_eq!(server.raft.voted_for, Some(n(1)));
        let Role::Candidate { votes } = &server.raft.role else { panic!("{:?}", server.raft.role) };
        assert!(votes.granted.contains(n(1)) && votes.granted.len() == 1);
        let request = Message::RequestVote(vote_args(2, 0, 0));
        assert_eq!(server.take_sent(), [(n(2), request.clone()), (n(3), request)]);
    }
}

#[test]
fn request_vote_carries_last_log_term_and_index() {
    for (terms, term, expected) in [(&[1][..], 1, vote_args(2, 1, 1)), (&[1, 2], 2, vote_args(3, 2, 2))] {
        let mut server = RaftHarness::new(3, Settings::paper(), disk(term, None, terms));
        server.time_out();
        assert_eq!(server.take_sent()[0].1, Message::RequestVote(expected));
    }
}

#[test]
fn etcd_timeouts_are_randomized_over_10_to_19_ticks() {
    let mut server = RaftHarness::new(3, Settings { pre_vote: false, ..Settings::etcd() }, disk(0, None, &[]));
    let mut seen = [0; 30];
    for _ in 0..1_000 {
        server.time_out();
        assert_eq!(server.election_timeout % (100 * MILLISECOND), 0);
        seen[(server.election_timeout / (100 * MILLISECOND)) as usize] += 1;
    }
    assert!(seen[10..20].iter().all(|&count| count > 50), "{seen:?}");
    assert_eq!(seen[10..20].iter().sum::<i32>(), 1_000);
}

#[test]
fn timeout_probability_grows_by_a_tenth_per_tick() {
    let mut server = RaftHarness::new(3, Settings { pre_vote: false, ..Settings::etcd() }, disk(0, None, &[]));
    let draws: Vec<u64> = (0..10_000).map(|_| server.time_out().election_timeout / (100 * MILLISECOND)).collect();
    for (elapsed, tenths) in [(5, 0), (10, 1), (13, 4), (15, 6), (18, 9), (20, 10)] {
        let due = draws.iter().filter(|&&ticks| ticks <= elapsed).count();
        assert_eq!((due + 500) / 1_000, tenths, "after {elapsed} ticks");
    }
}

#[test]
fn single_value_timeout_range_is_exact_and_invalid_ranges_are_rejected() {
    let same = (150 * MILLISECOND, 150 * MILLISECOND);
    let mut server = RaftHarness::new(3, Settings { election_timeout: same, ..Settings::paper() }, disk(0, None, &[]));
    assert!((0..50).all(|_| server.time_out().election_timeout == 150 * MILLISECOND));
    let field = field_by_id(Settings::FIELDS, "election_timeout").unwrap();
    assert!(!field.kind.accepts(Value::Range(300 * MILLISECOND, 150 * MILLISECOND)));
    assert!(!field.kind.accepts(Value::Range(0, 150 * MILLISECOND)));
}

#[test]
fn single_server_elects_itself_without_messages() {
    for pre_vote in [false, true] {
        let mut server = RaftHarness::new(1, Settings { pre_vote, ..Settings::paper() }, disk(0, None, &[]));
        server.time_out();
        assert!(server.raft.is_leader());
        assert_eq!((server.raft.current_term, server.raft.commit_index), (1, 1));
        assert!(server.sent.is_empty());
    }
}

#[test]
fn heartbeat_goes_to_each_follower_once() {
    let mut server = new_server(3);
    server.become_leader().take_sent();
    server.fire_timer(Timer::Heartbeat);
    let sent = server.take_sent();
    let to: Vec<_> = sent.iter().map(|(to, _)| *to).collect();
    assert_eq!(to, [n(2), n(3)]);
    let is_heartbeat =
        |sent: &Message| matches!(sent, Message::AppendEntries(a) if a.term == 1 && a.leader_commit == 0);
    assert!(sent.iter().all(|(_, message)| is_heartbeat(message)));
}

#[test]
fn candidate_wins_with_quorum_of_votes() {
    for (nodes, grants) in [(3, &[2, 3][..]), (3, &[2]), (5, &[2, 3, 4, 5]), (5, &[2, 3, 4]), (5, &[2, 3]), (1, &[])] {
        let mut server = new_server(nodes);
        server.time_out();
        for &voter in grants {
            server.receive(voter, vote(1, true));
        }
        assert!(server.raft.is_leader(), "{nodes} servers, grants of {grants:?}");
    }
}

#[test]
fn candidate_does_not_win_without_quorum() {
    for (nodes, grants) in [(3, &[][..]), (4, &[2]), (5, &[2]), (5, &[2, 2, 2])] {
        let mut server = new_server(nodes);
        server.time_out();
        for &voter in grants {
            server.receive(voter, vote(1, true));
        }
        assert!(matches!(server.raft.role, Role::Candidate { .. }), "{nodes} servers, grants of {grants:?}");
    }
}

#[test]
fn rejected_candidate_waits_in_paper_and_steps_down_in_etcd() {
    // In an even-sized cluster, rejections from half of the servers are enough.
    let lost =
        [(2, &[][..], &[2][..]), (3, &[], &[2, 3]), (4, &[2], &[3, 4]), (5, &[], &[2, 3, 4, 5]), (5, &[2], &[3, 4, 5])];
    for (nodes, grants, rejections) in lost {
        for steps_down in [false, true] {
            let settings = Settings { concede_lost_elections: steps_down, ..Settings::paper() };
            let mut server = RaftHarness::new(nodes, settings, disk(0, None, &[]));
            server.time_out();
            for &voter in grants {
                server.receive(voter, vote(1, true));
            }
            for &voter in rejections {
                server.receive(voter, vote(1, false));
            }
            assert_eq!(matches!(server.raft.role, Role::Follower { .. }), steps_down);
            assert_eq!(server.raft.current_term, 1);
            assert_eq!(server.raft.voted_for, Some(n(1)), "the candidate keeps its vote for itself");
        }
    }
}

#[test]
fn election_needs_majority_of_all_configured_servers() {
    for (nodes, crashed, title) in [
        (3, &[][..], "leader"),
        (3, &[3], "leader"),
        (3, &[2, 3], "candidate"),
        (4, &[3, 4], "candidate"),
        (5, &[4, 5], "leader"),
    ] {
        for pre_vote in [false, true] {
            let mut cluster = manual_raft(nodes, Settings { pre_vote, ..manual_settings() }, &[]);
            for &node in crashed {
                cluster.crash_node(node);
            }
            cluster.campaign(1);
            let undecided = pre_vote && title == "candidate";
            assert_eq!(cluster.title(1), if undecided { "pre_candidate" } else { title });
            assert_eq!(cluster.term(1), if undecided { 0 } else { 1 });
            cluster.assert_no_violations();
        }
    }
}

#[test]
fn each_server_can_be_elected_in_turn() {
    for pre_vote in [false, true] {
        let mut cluster = manual_raft(3, Settings { pre_vote, ..manual_settings() }, &[]);
        for node in 1..=3 {
            cluster.campaign(node);
            assert_eq!(cluster.leaders(), [n(node)]);
            assert!((1..=3).all(|other| cluster.term(other) == u64::from(node)));
        }
        cluster.assert_no_violations();
    }
}

#[test]
fn candidate_follows_leader_of_same_or_higher_term() {
    for term in [1, 2] {
        let mut server = new_server(3);
        server.time_out().receive(2, append(term, (0, 0), &[], 0));
        assert_eq!(server.raft.role, Role::Follower { leader: Some(n(2)) });
        assert_eq!(server.raft.current_term, term);
    }
}

#[test]
fn isolated_candidate_concedes_after_heal() {
    let mut cluster = manual_raft(3, manual_settings(), &[]);
    cluster.isolate_node(1).campaign(1);
    cluster.campaign(3);
    cluster.heal_and_deliver();
    cluster.send_heartbeats(3).write(3, "x").send_heartbeats(3);
    assert_eq!(cluster.title(1), "follower");
    assert!((1..=3).all(|node| cluster.term(node) == 1 && cluster.log_terms(node) == [1, 1]));
    assert!((1..=3).all(|node| cluster.commit_index(node) == 2));
    cluster.assert_no_violations();
}

#[test]
fn append_from_stale_leader_is_rejected() {
    let mut cluster = manual_raft(3, manual_settings(), &[]);
    cluster.campaign(1).campaign(2).campaign(1);
    assert_eq!(cluster.term(1), 3);
    let mut server = RaftHarness::new(3, Settings::paper(), disk(3, Some(1), &[1, 2, 3]));
    server.receive(2, append(2, (2, 2), &[2], 0));
    assert_eq!(server.raft.log.last_term(), 3);
    cluster.write(1, "x").send_heartbeats(1);
    assert!((1..=3).all(|node| cluster.log_terms(node) == [1, 2, 3, 3]));
    cluster.assert_no_violations();
}

#[test]
fn election_timer_resets_only_on_granted_vote_or_current_leader() {
    let timer_resets = |message: Message| {
        let mut server = RaftHarness::new(3, Settings::paper(), disk(2, None, &[1, 2]));
        server.receive(2, message);
        server.election_timer_starts
    };
    assert_eq!(timer_resets(vote_request(3, 2, 2)), 1, "vote granted");
    assert_eq!(timer_resets(append(2, (2, 2), &[], 0)), 1, "append from the current leader");
    assert_eq!(timer_resets(append(2, (9, 9), &[], 0)), 1, "append from the current leader, with a log mismatch");
    assert_eq!(timer_resets(vote_request(3, 1, 5)), 0, "vote denied for a stale log, with a higher term");
    assert_eq!(timer_resets(vote_request(1, 2, 2)), 0, "vote denied for a stale term");
    assert_eq!(timer_resets(append(1, (1, 1), &[], 0)), 0, "append from a stale leader");
    assert_eq!(timer_resets(vote(5, false)), 0, "higher term seen");
    assert_eq!(timer_resets(pre_vote_request(3, 2, 2)), 0, "pre-vote granted");
}

#[test]
fn deposed_leader_starts_election_timer() {
    let mut server = new_server(3);
    server.become_leader();
    assert!(!server.is_running(Timer::Election));
    server.receive(2, vote_request(9, 0, 0));
    assert!(server.is_running(Timer::Election) && !server.is_running(Timer::Heartbeat));
    assert_eq!(server.election_timer_starts, 2, "once to campaign, once to step down");
}

#[test]
fn reset_on_step_down_resets_timer_on_any_higher_term() {
    let settings = Settings { reset_on_step_down: true, ..Settings::paper() };
    let mut server = RaftHarness::new(3, settings, disk(2, None, &[1, 2]));
    server.receive(2, vote_request(3, 1, 5));
    assert_eq!(server.election_timer_starts, 1);
}

#[test]
fn split_vote_is_resolved_by_next_timeout() {
    let mut cluster = manual_raft(4, manual_settings(), &[]);
    cluster.cut_link(n(1), n(4)).cut_link(n(2), n(3)).time_out(n(1)).time_out(n(2)).deliver_all();
    assert_eq!((cluster.title(1), cluster.title(2)), ("candidate", "candidate"));
    assert_eq!((cluster.term(1), cluster.term(2)), (1, 1));
    assert!(cluster.leaders().is_empty());
    cluster.heal_and_deliver();
    cluster.campaign(1);
    assert_eq!(cluster.leaders(), [n(1)]);
    assert_eq!(cluster.term(4), 2);
    cluster.assert_no_violations();
}

#[test]
fn even_partition_elects_no_leader() {
    let mut cluster = TestCluster::<Raft>::new(4, Settings::paper());
    cluster.partition(&[&[1, 2], &[3, 4]]);
    assert!(!cluster.holds_within(ms(20_000), |cluster| !cluster.leaders().is_empty()));
    cluster.heal();
    cluster.wait_for_leader();
    cluster.assert_no_violations();
}

#[test]
fn up_to_date_log_beats_higher_term() {
    let disks = [(1, disk(1, None, &[1, 1])), (2, disk(1, None, &[1, 1])), (3, disk(7, None, &[]))];
    let mut cluster = manual_raft(3, manual_settings(), &disks);
    cluster.campaign(3);
    assert_eq!(cluster.title(3), "candidate");
    assert_eq!((cluster.term(1), cluster.term(2)), (8, 8));
    cluster.campaign(2);
    assert_eq!(cluster.leaders(), [n(2)]);
    assert_eq!(cluster.log_terms(3), [1, 1, 9]);
    cluster.assert_no_violations();
}

#[test]
fn uncontended_election_and_no_op_each_cost_two_messages_per_peer() {
    for (nodes, pre_vote) in [(3, false), (5, false), (5, true), (7, true)] {
        let mut cluster = manual_raft(nodes, Settings { pre_vote, ..manual_settings() }, &[]);
        cluster.campaign(1);
        let others = u64::from(nodes) - 1;
        let sent = |kinds: &[&str]| kinds.iter().map(|kind| cluster.sent_count(kind)).sum::<u64>();
        assert_eq!(sent(&["vote_request", "vote"]), 2 * others);
        assert_eq!(sent(&["pre_vote_request", "pre_vote"]), if pre_vote { 2 * others } else { 0 });
        assert_eq!(sent(&["append", "append_reply", "heartbeat"]), 2 * others);
        assert_eq!(cluster.commit_index(1), 1);
    }
}

#[test]
fn leader_has_token_only_after_committing_in_its_term() {
    let mut cluster = manual_raft(3, manual_settings(), &[]);
    cluster.drop_messages("append", None, None).campaign(1);
    assert_eq!(cluster.role_state(n(1)).role, term_and_role::Role::Leader);
    assert_eq!(cluster.role_state(n(1)).token, None);
    cluster.heal_and_deliver();
    cluster.resign(n(1)).campaign(1);
    assert_eq!(cluster.role_state(n(1)).token, Some(term_and_role::Term::new(2)));
}
