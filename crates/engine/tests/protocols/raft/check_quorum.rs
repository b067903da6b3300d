//! CheckQuorum, leader stickiness, and how a server with a higher term rejoins.

use conclave_engine::protocols::raft::{Message, Raft, Role, Settings, Timer};
use conclave_engine::sim::{Fault, MILLISECOND, SECOND, Simulation, Target, Value, VoterStatus};
use conclave_test_support::cluster::{TestCluster, ms, n};
use conclave_test_support::manual_raft::{RaftOps, manual_raft};
use conclave_test_support::raft_harness::{
    RaftHarness, append, append_ok, disk, heartbeat, pre_vote_request, vote_request,
};

fn with_check_quorum() -> Settings {
    Settings { check_quorum: true, ..Settings::paper() }
}

/// CheckQuorum with timeouts of minutes, so only the test starts elections and leader stickiness lasts long.
fn manual_check_quorum() -> Settings {
    let minutes = (60 * SECOND, 120 * SECOND);
    Settings { election_timeout: minutes, heartbeat: 20 * SECOND, check_quorum: true, ..Settings::paper() }
}

#[test]
fn leader_with_active_quorum_stays_leader() {
    let mut server = RaftHarness::new(3, with_check_quorum(), disk(0, None, &[]));
    server.become_leader();
    for _ in 0..6 {
        server.receive(2, append_ok(1, 1)).fire_timer(Timer::QuorumCheck);
        assert!(server.raft.is_leader());
    }
}

#[test]
fn leader_without_replies_steps_down_in_same_term() {
    let mut server = RaftHarness::new(3, with_check_quorum(), disk(0, None, &[]));
    server.become_leader().fire_timer(Timer::QuorumCheck);
    assert_eq!(server.raft.role, Role::Follower { leader: None });
    assert_eq!(server.raft.current_term, 1);
    assert!(server.is_running(Timer::Election) && !server.is_running(Timer::QuorumCheck));
}

#[test]
fn r_21_isolated_leader_steps_down_after_one_to_two_timeouts() {
    for seed in 1..20 {
        let mut cluster = TestCluster::<Raft>::with_config(5, with_check_quorum(), |config| config.seed = seed);
        let leader = cluster.wait_for_leader();
        cluster.run_for(ms(400 + seed * 13)).isolate(leader);
        let elapsed = cluster.time_until("a step-down", |cluster| cluster.role_state(leader).label_id != "leader");
        // The last reply may have arrived one round trip before the partition.
        assert!((55 * MILLISECOND..=300 * MILLISECOND).contains(&elapsed), "{elapsed}");
        cluster.assert_no_violations();
    }
}

#[test]
fn leader_that_cannot_receive_blocks_cluster_without_check_quorum() {
    for (check_quorum, replaced) in [(false, false), (true, true)] {
        let mut cluster = TestCluster::<Raft>::new(5, Settings { check_quorum, ..Settings::paper() });
        let leader = cluster.wait_for_leader();
        cluster.run_for(ms(300));
        for other in cluster.nodes().filter(|&node| node != leader).collect::<Vec<_>>() {
            cluster.cut_one_way(other, leader);
        }
        cluster.run_for(ms(2_000));
        let led_by_another = cluster.leaders().iter().any(|&node| node != leader);
        assert_eq!(led_by_another, replaced);
        cluster.assert_no_violations();
    }
}

#[test]
fn stickiness_applies_only_while_leader_is_heard() {
    let mut cluster = manual_raft(3, Settings { heartbeat: 300 * SECOND, ..manual_check_quorum() }, &[]);
    cluster.campaign(1);
    assert_eq!(cluster.leaders(), [n(1)], "no server knows a leader yet");
    cluster.campaign(3);
    assert_eq!((cluster.title(3), cluster.term(2)), ("candidate", 1), "server 2 sticks to its leader");
    cluster.isolate_node(1).run_for(61 * SECOND);
    cluster.campaign(3);
    assert!(cluster.leaders().contains(&n(3)));
    cluster.heal_and_deliver();
    cluster.send_heartbeats(3);
    assert_eq!((cluster.leaders(), cluster.leader_of(1)), (vec![n(3)], Some(n(3))));
    cluster.assert_no_violations();
}

#[test]
fn r_22_sticky_voter_neither_replies_nor_updates_term() {
    for message in [vote_request(9, 9, 9), pre_vote_request(9, 9, 9)] {
        let mut server = RaftHarness::new(3, with_check_quorum(), disk(1, None, &[]));
        server.receive(2, heartbeat(1)).take_sent();
        server.receive(3, message.clone());
        assert!(server.sent.is_empty());
        assert_eq!((server.raft.current_term, server.reasons.last()), (1, Some(&"hears_a_leader")));
        server.fire_timer(Timer::LeaderContact).receive(3, message);
        assert_eq!(server.sent.len(), 1, "the server replies once its leader has timed out");
    }
}

#[test]
fn r_22_leader_ignores_vote_requests() {
    let mut server = RaftHarness::new(3, with_check_quorum(), disk(0, None, &[]));
    server.become_leader().take_sent();
    server.receive(3, vote_request(9, 9, 9));
    assert!(server.raft.is_leader() && server.sent.is_empty());
}

#[test]
fn rejoining_server_cannot_disrupt_with_pre_vote_and_check_quorum() {
    let mut cluster = manual_raft(3, Settings { pre_vote: true, ..manual_check_quorum() }, &[]);
    cluster.campaign(1);
    cluster.isolate_node(3).write(1, "a").write(1, "b").write(1, "c").heal_and_deliver();
    cluster.campaign(3);
    assert_eq!((cluster.title(1), cluster.title(3)), ("leader", "pre_candidate"));
    assert!((1..=3).all(|node| cluster.term(node) == 1));
    cluster.send_heartbeats(1);
    assert_eq!((cluster.title(1), cluster.title(3)), ("leader", "follower"));
    assert_eq!(cluster.log_terms(3).len(), 4);
    cluster.assert_no_violations();
}

#[test]
fn stuck_candidate_rejoins_by_replying_to_stale_leader() {
    let mut cluster = manual_raft(3, manual_check_quorum(), &[]);
    cluster.campaign(1);
    cluster.isolate_node(3).campaign(3).campaign(3).heal_and_deliver();
    cluster.campaign(3);
    let state = (cluster.term(3), cluster.term(1), cluster.title(3));
    assert_eq!(state, (4, 1, "candidate"), "the vote requests are ignored");
    cluster.send_heartbeats(1);
    assert_eq!((cluster.title(1), cluster.term(1)), ("follower", 4), "the heartbeat was answered with the higher term");
    cluster.campaign(3);
    assert_eq!((cluster.leaders(), cluster.term(3)), (vec![n(3)], 5), "the next election brings server 3 back");
    cluster.assert_no_violations();
}

#[test]
fn forget_leader_ends_stickiness() {
    let mut cluster = manual_raft(3, Settings { pre_vote: true, ..manual_check_quorum() }, &[]);
    cluster.campaign(1).campaign(3);
    assert_eq!((cluster.title(3), cluster.title(1)), ("pre_candidate", "leader"), "ignored by all");
    cluster.inject(Fault::ForgetLeader(Target::Process(n(2)))).campaign(3);
    assert_eq!(cluster.title(3), "leader");
    assert_eq!(cluster.term(3), 2);
    cluster.send_heartbeats(3);
    assert_eq!(cluster.title(1), "follower");
    cluster.isolate_node(1).write(3, "x").heal_and_deliver();
    cluster.inject(Fault::ForgetLeader(Target::Process(n(2)))).campaign(1);
    let state = (cluster.title(1), cluster.title(3), cluster.term(1));
    assert_eq!(state, ("pre_candidate", "leader", 2), "server 1's log is behind");
    cluster.assert_no_violations();
}

#[test]
fn stale_leader_is_rejected_with_current_term() {
    let mut server = RaftHarness::new(3, with_check_quorum(), disk(5, None, &[]));
    server.receive(2, append(3, (0, 0), &[], 0));
    let sent = server.take_one_sent().1;
    assert!(matches!(sent, Message::AppendEntriesReply(reply) if reply.term == 5 && !reply.success));
}

#[test]
fn check_quorum_takes_effect_when_enabled_mid_run() {
    let mut cluster = TestCluster::<Raft>::new(3, Settings::paper());
    let leader = cluster.wait_for_leader();
    cluster.run_for(ms(200)).change_setting(4, Value::Bool(true)).isolate(leader);
    assert!(cluster.holds_within(ms(400), |cluster| cluster.role_state(leader).label_id == "follower"));
    cluster.assert_no_violations();
}

#[test]
fn etcd_preset_elects_within_a_few_seconds() {
    let mut cluster = TestCluster::<Raft>::new(5, Settings::etcd());
    let old = cluster.wait_for_leader();
    assert!(cluster.now() < ms(4_000));
    cluster.run_for(ms(1_000)).crash(old);
    assert!(cluster.time_until_leader() < ms(6_000));
    cluster.assert_no_violations();
}

#[test]
fn inspection_shows_followers_as_active_until_they_go_silent() {
    let mut cluster = TestCluster::<Raft>::new(3, Settings::paper());
    let leader = cluster.wait_for_leader();
    cluster.run_for(ms(300));
    let active_count = |cluster: &TestCluster<Raft>| {
        let quorum = cluster.world.inspect(leader).quorum.expect("a leader has a quorum count");
        quorum.voters.iter().filter(|(_, voter_status)| *voter_status == VoterStatus::Counted).count()
    };
    assert_eq!(active_count(&cluster), 3);
    cluster.isolate(leader).run_for(ms(400));
    assert_eq!(active_count(&cluster), 1);
}
