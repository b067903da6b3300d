//! Linearizable reads.

use conclave_engine::protocols::raft::{AppendEntriesReply, Message, Raft, Settings};
use conclave_engine::sim::{Reason, Request, Response, ShortText};
use conclave_test_support::cluster::{TestCluster, ms, n};
use conclave_test_support::manual_raft::{ManualRaft, RaftOps, manual_raft, manual_settings};
use conclave_test_support::raft_harness::{RaftHarness, append_ok, disk, heartbeat, vote};

fn read_request() -> Request {
    Request::Read(ShortText::default())
}

fn leader_of_5() -> RaftHarness {
    let mut server = RaftHarness::new(5, Settings::paper(), disk(1, None, &[1]));
    server.become_leader().take_sent();
    server
}

/// The confirmation round in the server's latest AppendEntries.
fn latest_round(server: &mut RaftHarness) -> u64 {
    let sent = server.take_sent();
    let rounds = sent.iter().filter_map(|(_, message)| match message {
        Message::AppendEntries(append) => Some(append.round),
        _ => None,
    });
    rounds.max().expect("an append")
}

fn served_reads(cluster: &ManualRaft) -> usize {
    cluster.responses().iter().filter(|response| matches!(response, Response::Read { .. })).count()
}

fn append_reply(term: u64, index: u64, round: u64) -> Message {
    let Message::AppendEntriesReply(reply) = append_ok(term, index) else { unreachable!() };
    Message::AppendEntriesReply(AppendEntriesReply { round, ..reply })
}

#[test]
fn read_waits_for_commit_in_current_term_then_for_quorum() {
    let mut server = leader_of_5();
    server.request(7, read_request());
    assert!(server.responses.is_empty());
    assert_eq!(server.reasons.last(), Some(&"own_term_not_committed"));
    server.receive(2, append_reply(2, 2, 0)).receive(3, append_reply(2, 2, 0));
    assert_eq!(server.raft.commit_index, 2);
    assert!(server.responses.is_empty(), "those replies predate the round");
    let round = latest_round(&mut server);
    server.receive(4, append_reply(2, 2, round));
    assert!(server.responses.is_empty(), "two of five");
    server.receive(5, append_reply(2, 2, round));
    assert_eq!(server.responses, [(7, Response::Read { as_of: 2 })]);
}

#[test]
fn replies_to_earlier_round_do_not_confirm_read() {
    let mut server = leader_of_5();
    server.receive(2, append_reply(2, 2, 0)).receive(3, append_reply(2, 2, 0)).request(1, read_request());
    let first = latest_round(&mut server);
    server.request(2, read_request());
    server.receive(2, append_reply(2, 2, first)).receive(3, append_reply(2, 2, first));
    assert_eq!(server.responses, [(1, Response::Read { as_of: 2 })]);
    server.receive(2, append_reply(2, 2, first + 1)).receive(4, append_reply(2, 2, first + 1));
    assert_eq!(server.responses.len(), 2);
}

#[test]
fn rejection_in_same_term_confirms_leadership() {
    let mut server = leader_of_5();
    server.receive(2, append_reply(2, 2, 0)).receive(3, append_reply(2, 2, 0)).request(1, read_request());
    let round = latest_round(&mut server);
    for voter in [4, 5] {
        let Message::AppendEntriesReply(reply) = append_reply(2, 0, round) else { unreachable!() };
        server.receive(voter, Message::AppendEntriesReply(AppendEntriesReply { success: false, ..reply }));
    }
    assert_eq!(server.responses.len(), 1);
}

#[test]
fn deposed_leader_rejects_reads_and_reports_writes_as_unknown() {
    let mut server = leader_of_5();
    server.request(1, read_request()).request(2, Request::Write(ShortText::default())).receive(2, vote(9, false));
    let reason = Reason("lost_leadership");
    assert_eq!(server.responses, [(2, Response::Unknown(reason)), (1, Response::Rejected(reason))]);
}

#[test]
fn follower_rejects_read() {
    let mut server = RaftHarness::new(3, Settings::paper(), disk(1, None, &[]));
    server.request(1, read_request());
    assert_eq!(server.responses, [(1, Response::Rejected(Reason("no_leader_known")))]);
    server.receive(2, heartbeat(1)).request(2, read_request());
    assert_eq!(server.responses[1], (2, Response::Rejected(Reason("not_the_leader"))));
}

#[test]
fn single_server_serves_read_immediately() {
    let mut server = RaftHarness::new(1, Settings::paper(), disk(0, None, &[]));
    server.time_out().request(1, read_request());
    assert_eq!(server.responses, [(1, Response::Read { as_of: 1 })]);
}

#[test]
fn stale_leader_cannot_serve_read() {
    let mut cluster = manual_raft(5, manual_settings(), &[]);
    cluster.campaign(1).write(1, "old");
    cluster.partition(&[&[1, 2], &[3, 4, 5]]).campaign(3).write(3, "new");
    cluster.read(n(1)).deliver_all();
    assert_eq!(served_reads(&cluster), 0);
    cluster.read(n(3)).deliver_all();
    assert_eq!(served_reads(&cluster), 1);
    cluster.assert_no_violations();
}

#[test]
fn next_heartbeat_retries_lost_round() {
    let mut cluster = TestCluster::<Raft>::new(3, Settings::paper());
    let leader = cluster.wait_for_leader();
    cluster.run_for(ms(200)).isolate(leader).read(leader).run_for(ms(5)).heal();
    cluster.run_for(ms(200));
    assert_eq!(served_reads(&cluster), 1);
    cluster.assert_no_violations();
}
