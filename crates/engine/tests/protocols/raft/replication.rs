//! Raft log replication and commitment.

use conclave_engine::protocols::raft::{AppendEntriesReply, Command, Message, Raft, Role, Settings};
use conclave_engine::sim::{EventKind, Fault, MessageSelector, Note, Reason, Request, Response, ShortText};
use conclave_test_support::cluster::{TestCluster, ms, n};
use conclave_test_support::manual_raft::{ManualRaft, RaftOps, manual_raft, manual_settings};
use conclave_test_support::raft_harness::{RaftHarness, append, append_ok, disk, vote};

fn take_reply(server: &mut RaftHarness) -> AppendEntriesReply {
    match server.take_one_sent() {
        (_, Message::AppendEntriesReply(reply)) => reply,
        other => panic!("{other:?}"),
    }
}

fn terms(server: &RaftHarness) -> Vec<u64> {
    server.raft.log.entries().iter().map(|entry| entry.term).collect()
}

#[test]
fn only_current_term_entries_commit_by_counting_replicas() {
    for (ack, commit) in [(1, 0), (2, 0), (3, 3)] {
        let mut server = RaftHarness::new(2, Settings::paper(), disk(2, None, &[1, 2]));
        server.time_out().receive(2, vote(3, true)).request(1, Request::Write(ShortText::default()));
        assert_eq!(terms(&server), [1, 2, 3, 3]);
        server.receive(2, append_ok(3, ack));
        assert_eq!(server.raft.commit_index, commit, "after an ack of {ack}");
    }
}

#[test]
fn new_leader_commits_old_entries_with_its_no_op() {
    let mut cluster = manual_raft(2, manual_settings(), &[(1, disk(3, None, &[1, 2])), (2, disk(3, None, &[1, 2]))]);
    cluster.campaign(1);
    cluster.drop_messages("append", None, None).write(1, "x");
    assert_eq!((cluster.log_terms(1), cluster.commit_index(1)), (vec![1, 2, 4, 4], 3));
    let disks = [(1, disk(2, None, &[1, 2])), (2, disk(2, None, &[1, 2])), (3, disk(2, None, &[1]))];
    let mut cluster = manual_raft(3, manual_settings(), &disks);
    cluster.isolate_node(1).campaign(2);
    assert_eq!((cluster.log_terms(2), cluster.log_terms(3)), (vec![1, 2, 3], vec![1, 2, 3]));
    assert_eq!(cluster.commit_index(2), 3);
    cluster.assert_no_violations();
}

#[test]
fn preceding_entries_commit_in_order() {
    for old in [&[][..], &[2], &[1, 2], &[1]] {
        let disks = [(1, disk(2, None, old)), (2, disk(2, None, old)), (3, disk(2, None, old))];
        let mut cluster = manual_raft(3, manual_settings(), &disks);
        cluster.campaign(1).write(1, "x").send_heartbeats(1);
        let expected: Vec<u64> = old.iter().copied().chain([3, 3]).collect();
        for node in 1..=3 {
            assert_eq!(cluster.log_terms(node), expected);
            assert_eq!(cluster.commit_index(node), expected.len() as u64);
        }
        let last_command = cluster.raft(3).log.entries().last().map(|entry| entry.command);
        assert_eq!(last_command, ShortText::new("x").map(Command::Write));
        cluster.assert_no_violations();
    }
}

#[test]
fn append_requires_matching_previous_entry() {
    for (prev, success, index, hint_term) in
        [((0, 0), true, 0, 0), ((1, 1), true, 1, 0), ((2, 2), true, 2, 0), ((1, 2), false, 1, 1), ((3, 3), false, 2, 2)]
    {
        let mut server = RaftHarness::new(3, Settings::paper(), disk(2, None, &[1, 2]));
        server.receive(2, append(2, prev, &[], 0));
        let reply = take_reply(&mut server);
        assert_eq!((reply.success, reply.index, reply.hint_term), (success, index, hint_term), "after {prev:?}");
        assert_eq!(terms(&server), [1, 2]);
    }
}

#[test]
fn rejection_hints_at_last_possibly_matching_entry() {
    let cases = [
        ((4, 7), 7, 3),   // the entry at that index has an older term
        ((4, 12), 11, 3), // no entry at that index
        ((2, 5), 3, 2),   // the entry at that index has a newer term
    ];
    for (prev, index, hint_term) in cases {
        let mut server = RaftHarness::new(3, Settings::paper(), disk(4, None, &[1, 2, 2, 3, 3, 3, 3, 3, 3, 3, 3]));
        server.receive(2, append(4, prev, &[], 0));
        let reply = take_reply(&mut server);
        assert_eq!((reply.success, reply.index, reply.hint_term), (false, index, hint_term), "after {prev:?}");
    }
}

#[test]
fn heartbeat_never_decreases_commit_index() {
    let mut server = RaftHarness::new(2, Settings::paper(), disk(3, None, &[1, 2, 3]));
    server.receive(2, append(3, (3, 3), &[], 2));
    assert_eq!(server.raft.commit_index, 2);
    server.receive(2, append(3, (3, 3), &[], 3));
    assert_eq!(server.raft.commit_index, 3);
    server.receive(2, append(3, (3, 3), &[], 1));
    assert_eq!(server.raft.commit_index, 3);
}

#[test]
fn follower_learns_commit_within_two_heartbeats_after_lost_ack() {
    let settings = Settings { election_timeout: (ms(5_000), ms(5_000)), heartbeat: ms(100), ..Settings::paper() };
    let mut cluster = TestCluster::<Raft>::with_config(3, settings, |config| config.network.latency = (ms(10), ms(10)));
    cluster.time_out(n(1)).run_for(ms(305));
    assert!(cluster.process(n(1)).is_leader());
    let start = cluster.now();
    cluster.inject(Fault::Drop(MessageSelector::All { kind: Some(6), from: None, to: None }));
    cluster.request(n(1), "x").run_for(ms(15)).heal();
    assert_eq!(cluster.process(n(1)).commit_index, 1);
    let learned = cluster.holds_within(ms(500), |cluster| cluster.process(n(3)).commit_index == 2);
    assert!(learned);
    // The reply to the next heartbeat commits the entry, and the following heartbeat announces the commit.
    assert!(cluster.now() - start <= ms(100 + 20 + 100 + 10), "{}", cluster.now() - start);
    cluster.assert_no_violations();
}

#[test]
fn only_conflicting_entries_truncate_log() {
    let mut server = RaftHarness::new(3, Settings::paper(), disk(2, None, &[1, 1, 2]));
    server.receive(2, append(2, (0, 0), &[1], 0));
    assert_eq!(terms(&server), [1, 1, 2], "a late, short message");
    server.take_sent();
    server.receive(2, append(2, (0, 0), &[1, 1], 0));
    assert_eq!(take_reply(&mut server).index, 2, "the matched index, not the follower's last index");
    server.receive(2, append(3, (1, 1), &[3], 0));
    assert_eq!(terms(&server), [1, 3], "a conflict");
    assert_eq!(server.disk.log.last_term(), 3);
}

#[test]
fn follower_commits_only_matched_entries() {
    let mut server = RaftHarness::new(3, Settings::paper(), disk(1, None, &[1, 1]));
    server.receive(2, append(2, (1, 1), &[], 2));
    assert_eq!(server.raft.commit_index, 1);
}

#[test]
fn commit_event_names_its_rule() {
    let mut cluster = manual_raft(3, manual_settings(), &[]);
    cluster.campaign(1).write(1, "x").send_heartbeats(1);
    let rules = |node: u8| -> Vec<String> {
        let committed = |kind: &EventKind| matches!(kind, EventKind::Note(Note::Committed { .. }));
        let of_node = cluster.events().filter(|event| event.process == n(node) && committed(&event.kind));
        of_node.map(|event| event.rule.expect("decided by a rule").to_string()).collect()
    };
    assert_eq!(rules(1), ["R-14"; 2], "the leader counts replicas");
    assert_eq!(rules(2), ["R-12"; 2], "a follower learns from an append and from a heartbeat");
}

#[test]
fn duplicate_append_is_idempotent() {
    let mut server = RaftHarness::new(3, Settings::paper(), disk(1, None, &[]));
    let message = append(1, (0, 0), &[1, 1], 1);
    server.receive(2, message.clone()).receive(2, message);
    assert_eq!(terms(&server), [1, 1]);
    assert_eq!(server.disk.log.last_index(), 2);
}

#[test]
fn follower_acknowledges_only_persisted_entries() {
    let mut server = RaftHarness::new(3, Settings::paper(), disk(1, None, &[]));
    server.delay_writes().receive(2, append(1, (0, 0), &[1], 0));
    assert!(server.sent.is_empty());
    server.receive(2, append(1, (1, 1), &[], 0));
    assert!(server.sent.is_empty(), "a heartbeat reply also acknowledges the entry");
    server.complete_writes();
    assert_eq!(server.sent.len(), 2);
    assert_eq!(server.disk.log.last_index(), 1);
}

#[test]
fn entries_truncated_during_write_do_not_count_as_persisted() {
    let mut server = RaftHarness::new(3, Settings::paper(), disk(1, None, &[]));
    server.delay_writes().receive(2, append(1, (0, 0), &[1, 1, 1], 0)).receive(3, append(2, (0, 0), &[2], 0));
    server.complete_writes();
    assert_eq!(terms(&server), [2]);
    assert_eq!(server.disk.log, server.raft.log);
    server.time_out().complete_writes().receive(2, vote(3, true));
    let Role::Leader(leader) = &server.raft.role else { panic!("{:?}", server.raft.role) };
    assert_eq!(leader.progress[0].match_index, 1, "the no-op is not persisted yet, but the previous entry is");
}

#[test]
fn figure_7_followers_converge_to_leaders_log() {
    let logs: [&[u64]; 7] = [
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6],
        &[1, 1, 1, 4],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
        &[1, 1, 1, 4, 4, 4, 4],
        &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    ];
    let disks: Vec<_> = logs.iter().zip(1..).map(|(log, node)| (node, disk(7, None, log))).collect();
    let mut cluster = manual_raft(7, manual_settings(), &disks);
    cluster.campaign(1);
    assert_eq!(cluster.leaders(), [n(1)], "a majority has no better log");
    cluster.send_heartbeats(1);
    let expected = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8];
    for node in 1..=7 {
        assert_eq!(cluster.log_terms(node), expected, "server {node}");
        assert_eq!(cluster.commit_index(node), 11);
    }
    cluster.assert_no_violations();
}

#[test]
fn minority_leader_writes_are_discarded_and_reported_as_unknown() {
    let mut cluster = manual_raft(5, manual_settings(), &[]);
    cluster.campaign(1);
    cluster.partition(&[&[1, 2], &[3, 4, 5]]).write(1, "lost");
    assert_eq!((cluster.log_terms(1), cluster.commit_index(1)), (vec![1, 1], 1));
    cluster.campaign(3).write(3, "kept");
    assert_eq!(cluster.leaders(), [n(1), n(3)], "N1 is stale, and only N3 can commit");
    assert_eq!(cluster.commit_index(3), 3);
    cluster.heal_and_deliver();
    cluster.send_heartbeats(3).send_heartbeats(3);
    assert!((1..=5).all(|node| cluster.log_terms(node) == [1, 2, 2] && cluster.commit_index(node) == 3));
    assert_eq!(cluster.note_count("truncated"), 2);
    assert!(cluster.responses().contains(&Response::Unknown(Reason("lost_leadership"))));
    cluster.assert_no_violations();
}

#[test]
fn write_is_acknowledged_once_majority_has_it() {
    let mut cluster = manual_raft(3, manual_settings(), &[]);
    cluster.campaign(1).isolate_node(2).isolate_node(3).write(1, "x");
    let ack = Response::Written { index: 2 };
    let acked_writes = |cluster: &ManualRaft| cluster.responses().into_iter().filter(|&r| r == ack).count();
    assert_eq!(acked_writes(&cluster), 0);
    cluster.heal_and_deliver();
    cluster.send_heartbeats(1);
    assert_eq!(acked_writes(&cluster), 1);
    cluster.assert_no_violations();
}

#[test]
fn followers_reject_writes_and_name_leader() {
    let mut cluster = manual_raft(3, manual_settings(), &[]);
    cluster.write(2, "x");
    assert_eq!(cluster.reason_count("no_leader_known"), 1);
    cluster.campaign(1).write(2, "x");
    assert_eq!((cluster.reason_count("not_the_leader"), cluster.note_count("leader_is")), (1, 1));
    assert_eq!(cluster.log_terms(1), [1]);
}

#[test]
fn lagging_follower_catches_up_in_batches_despite_loss() {
    let settings = Settings { election_timeout: (ms(2_000), ms(4_000)), heartbeat: ms(50), ..Settings::paper() };
    let mut cluster = TestCluster::<Raft>::with_config(3, settings, |config| {
        config.network.latency = (ms(1), ms(30));
        config.network.loss = 200_000;
        config.network.duplicate = 200_000;
    });
    let leader = cluster.wait_for_leader();
    let other = cluster.other_than(leader);
    cluster.isolate(other);
    for _ in 0..300 {
        cluster.request(leader, "x").run_for(ms(2));
    }
    cluster.heal();
    let last = cluster.process(leader).log.last_index();
    assert!(cluster.holds_within(ms(5_000), |cluster| cluster.process(other).commit_index >= last), "caught up");
    assert!(cluster.sent_count("append") < 3_000, "{} messages", cluster.sent_count("append"));
    cluster.assert_no_violations();
}

#[test]
fn idle_cluster_state_does_not_grow() {
    let mut cluster = TestCluster::<Raft>::new(5, Settings::paper());
    let leader = cluster.wait_for_leader();
    cluster.run_for(ms(2_000));
    let before = cluster.process(leader).clone();
    let in_flight = cluster.world.sim().peak_undelivered();
    cluster.run_for(ms(600_000));
    assert_eq!(*cluster.process(leader), before, "the same state, ten minutes later");
    assert!(cluster.world.sim().peak_undelivered() <= in_flight + 8);
}

#[test]
fn restarted_server_relearns_commit_index() {
    let mut cluster = manual_raft(3, manual_settings(), &[]);
    cluster.campaign(1).write(1, "x").send_heartbeats(1);
    assert_eq!(cluster.commit_index(2), 2);
    cluster.crash_node(2).restart_node(2);
    assert_eq!((cluster.commit_index(2), cluster.log_terms(2)), (0, vec![1, 1]));
    cluster.send_heartbeats(1);
    assert_eq!(cluster.commit_index(2), 2);
    cluster.assert_no_violations();
}

#[test]
fn old_term_entry_on_majority_can_be_overwritten() {
    // Figure 8 of the Raft paper, with three servers.
    let disks = [(1, disk(2, None, &[1])), (3, disk(2, Some(3), &[2])), (2, disk(2, None, &[]))];
    let mut cluster = manual_raft(3, manual_settings(), &disks);
    cluster.drop_messages("append_reply", None, None).connect_only(&[1, 2]).campaign(1);
    assert_eq!(cluster.log_terms(2), [1, 3]);
    let disks = [(1, disk(2, None, &[1])), (3, disk(2, Some(3), &[2])), (2, disk(2, None, &[1]))];
    let mut cluster = manual_raft(3, manual_settings(), &disks);
    cluster.connect_only(&[2, 3]).campaign(3);
    assert_eq!(cluster.log_terms(2), [2, 3], "the old entry was on two of three servers and was overwritten");
    cluster.assert_no_violations();
}
