//! Zab's phases after the election (discovery, synchronization and broadcast) and failure detection.

use conclave_engine::protocols::zab::{State, SyncMode, Txn, ZabSettings, Zxid, choose_sync_mode};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{
    EventKind, Fault, Micros, ProcessId, Response, ResumeOrder, SettingScope, Simulation, Value,
};
use conclave_test_support::cluster::{ms, n};
use conclave_test_support::zab_ensemble::{ZabEnsemble, ensemble_with};

fn established(nodes: u8, settings: ZabSettings) -> (ZabEnsemble, ProcessId) {
    let mut servers = ZabEnsemble::new(nodes, settings);
    let leader = servers.wait_for_leader();
    servers.run_for(ms(500));
    (servers, leader)
}

/// The kinds of packets that `from` has sent to `to` since `since`, excluding votes and pings.
fn packets(servers: &ZabEnsemble, from: ProcessId, to: ProcessId, since: Micros) -> Vec<&'static str> {
    let kinds = servers.world.message_kinds();
    let sent = servers.events().filter_map(|event| match event.kind {
        EventKind::Sent { message, .. } if message.from == from && message.to == to && event.at >= since => {
            Some(kinds[usize::from(message.kind)].id)
        }
        _ => None,
    });
    sent.filter(|kind| !kind.ends_with("_vote") && *kind != "ping").collect()
}

// Discovery.

#[test]
fn first_epoch_exchanges_expected_packets() {
    // Zab1_0Test.testNormalRun:
    // LEADERINFO (1), DIFF, NEWLEADER (1), UPTODATE; the current epoch is written only at NEWLEADER.
    let mut servers = ZabEnsemble::new(3, ZabSettings { port_open_delay: 0, ..ZabSettings::zookeeper() });
    servers.step_until("an accepted epoch", |servers| servers.world.disk(n(1)).accepted_epoch == 1);
    assert_eq!(servers.world.disk(n(1)).current_epoch, 0);
    servers.wait_for_leader();
    servers.run_for(ms(100));
    assert_eq!(servers.world.disk(n(1)).current_epoch, 1);
    assert_eq!(packets(&servers, n(3), n(1), 0), ["leader_info", "diff", "new_leader", "up_to_date"]);
    assert_eq!(packets(&servers, n(1), n(3), 0), ["follower_info", "ack_epoch", "ack"]);
    servers.assert_no_violations();
}

#[test]
fn new_epoch_exceeds_every_accepted_epoch_in_quorum() {
    // Zab1_0Test.testLastAcceptedEpoch, Zab1_0Test.testLeaderBehind: a follower's accepted epoch 20 gives epoch 21.
    let mut servers = ensemble_with(&[(0, [1, 0]), (0, [1, 0]), (0, [1, 0])], ZabSettings::zookeeper(), |config| {
        config.disks[0].1.accepted_epoch = 20;
    });
    // Crash server 2 so that the leader cannot reach a quorum without server 1.
    servers.crash(n(2));
    let leader = servers.wait_for_leader();
    assert_eq!(servers.role_state(leader).term.expect("an epoch").number, 21);
    servers.run_for(ms(500)).restart(n(2)).run_for(ms(1_000)).assert_no_violations();
}

#[test]
fn late_server_with_newer_accepted_epoch_does_not_disrupt_leader() {
    let mut servers = ensemble_with(&[(0, [1, 0]); 3], ZabSettings::zookeeper_fast(), |config| {
        config.disks[0].1.accepted_epoch = 20;
        config.down.push(n(1));
    });
    let leader = servers.wait_for_leader();
    servers.restart(n(1)).run_for(ms(5_000));
    assert_eq!(servers.leaders(), [leader]);
    assert!(servers.reason_count("promised_a_newer_epoch") > 0);
}

#[test]
fn epoch_quorum_requires_leaders_own_accepted_epoch() {
    // Zab1_0Test.testLeaderInElectingFollowers: the leader's disk is slow, and followers alone can't set an epoch.
    let mut servers = ZabEnsemble::with_config(3, ZabSettings::zookeeper(), |config| {
        config.network.disk_latency = (ms(300), ms(300))
    });
    servers.step_until("an epoch is proposed", |servers| servers.note_count("epoch_proposed") == 1);
    let accepted_epoch = servers.world.disk(n(3)).accepted_epoch;
    assert_eq!(accepted_epoch, 1, "the leader persists its accepted epoch before proposing it");
    servers.wait_for_leader();
    servers.assert_no_violations();
}

// Synchronization (Z-16).

fn txns(numbers: &[u32]) -> Vec<Txn> {
    numbers.iter().map(|&counter| Txn { zxid: Zxid::new(0, counter), value: 0, origin: 0, request: 0 }).collect()
}

#[test]
fn sync_mode_with_empty_committed_log() {
    // LearnerHandlerTest.testEmptyCommittedLog: the leader's last zxid is 1 and its log is empty.
    let one = Zxid::new(0, 1);
    assert_eq!(choose_sync_mode(Zxid::new(0, 3), &[], &[], one), (SyncMode::Trunc(one), one));
    assert_eq!(choose_sync_mode(one, &[], &[], one), (SyncMode::Diff, one));
    assert_eq!(choose_sync_mode(Zxid::ZERO, &[], &[], one).0, SyncMode::Snap);
}

#[test]
fn sync_mode_with_on_disk_log() {
    // LearnerHandlerTest.testTxnLog: on disk 2, 3, 5 to 9; in memory 6, 7, 8.
    let (memory, log) = (txns(&[6, 7, 8]), txns(&[2, 3, 5, 6, 7, 8, 9]));
    let last = Zxid::new(0, 9);
    let three = Zxid::new(0, 3);
    assert_eq!(choose_sync_mode(Zxid::new(0, 4), &memory, &log, last), (SyncMode::Trunc(three), three));
    assert_eq!(choose_sync_mode(three, &memory, &log, last), (SyncMode::Diff, three));
    assert_eq!(choose_sync_mode(Zxid::new(0, 1), &memory, &log, last).0, SyncMode::Snap, "older than the log");
    assert_eq!(choose_sync_mode(Zxid::new(0, 1), &memory, &[], last).0, SyncMode::Snap);
}

#[test]
fn unknown_transaction_from_another_epoch_needs_snapshot() {
    let txn = |epoch, counter| Txn { zxid: Zxid::new(epoch, counter), value: 0, origin: 0, request: 0 };
    let memory = [txn(1, 1), txn(2, 1), txn(2, 2)];
    assert_eq!(choose_sync_mode(Zxid::new(1, 2), &memory, &[], Zxid::new(2, 2)).0, SyncMode::Snap);
    assert_eq!(choose_sync_mode(Zxid::new(1, 1), &memory, &[], Zxid::new(2, 2)).0, SyncMode::Diff);
}

#[test]
fn equal_histories_need_no_snapshot() {
    // Zab1_0Test.testUnnecessarySnap.
    let mut servers = ensemble_with(&[(1, [1, 2]), (1, [1, 2]), (1, [1, 2])], ZabSettings::zookeeper(), |_| ());
    servers.wait_for_leader();
    servers.run_for(ms(200));
    assert_eq!(servers.sent_count("snap") + servers.sent_count("trunc"), 0);
    assert!(packets(&servers, n(3), n(1), 0).contains(&"diff"));
    assert_eq!(servers.world.disk(n(1)).current_epoch, 2);
}

#[test]
fn small_gap_syncs_by_diff_and_large_gap_by_snap() {
    let settings = ZabSettings { log_retention: 4, ..ZabSettings::zookeeper_fast() };
    let (mut servers, leader) = established(3, settings);
    servers.request(leader, "first").run_for(ms(100)).crash(n(1));
    for _ in 0..2 {
        servers.request(leader, "x").run_for(ms(100));
    }
    let start = servers.now();
    servers.restart(n(1)).run_for(ms(800));
    let sent = packets(&servers, leader, n(1), start);
    assert_eq!(sent, ["leader_info", "diff", "proposal", "commit", "proposal", "commit", "new_leader", "up_to_date"]);
    servers.crash(n(1));
    for _ in 0..20 {
        servers.request(leader, "y").run_for(ms(100));
    }
    servers.restart(n(1)).run_for(ms(800));
    assert_eq!(servers.sent_count("snap"), 1);
    assert_eq!(servers.process(n(1)).delivered(), servers.process(leader).delivered());
    servers.assert_no_violations();
}

#[test]
fn uncommitted_tail_is_truncated() {
    // Only the old leader logged the last transaction.
    let (mut servers, old) = established(3, ZabSettings::zookeeper_fast());
    servers.request(old, "all").run_for(ms(200));
    servers.isolate(old).request(old, "alone").run_for(ms(50)).crash(old).heal();
    assert_eq!(servers.world.disk(old).history.len(), 2);
    let new = servers.wait_for_leader();
    servers.run_for(ms(300)).restart(old).run_for(ms(1_000));
    assert_eq!((servers.sent_count("trunc"), servers.note_count("truncated")), (1, 1));
    assert_eq!(servers.process(old).history().len(), 1);
    assert_eq!(servers.role_state(old).leader, Some(new));
    servers.assert_no_violations();
}

#[test]
fn uncommitted_tail_survives_if_new_leader_logged_it() {
    // One follower logs the transaction, but no server learns that it is committed.
    let (mut servers, old) = established(3, ZabSettings::zookeeper_fast());
    servers.cut_link(old, n(1)).cut_one_way(n(2), old).request(old, "some").run_for(ms(15)).crash(old).heal();
    assert_eq!(servers.world.disk(n(2)).history.len(), 1);
    assert_eq!(servers.wait_for_leader(), n(2), "N2 has the newer history");
    servers.run_for(ms(300));
    assert!(servers.process(n(1)).delivered().len() == 1, "the next epoch commits it");
    servers.assert_no_violations();
}

#[test]
fn crash_between_history_and_epoch_writes_loses_nothing() {
    // QuorumPeerMainTest.testInconsistentDueToNewLeaderOrder:
    // crash a follower at each point of its synchronization. It must end up with the leader's data.
    for crash_after_ms in (0..400).step_by(20) {
        let mut servers =
            ensemble_with(&[(1, [1, 1]), (1, [1, 4]), (1, [1, 4])], ZabSettings::zookeeper_fast(), |config| {
                config.down.push(n(1));
                config.network.disk_latency = (ms(15), ms(15));
            });
        let leader = servers.wait_for_leader();
        servers.run_for(ms(300)).restart(n(1)).run_for(ms(crash_after_ms));
        servers.crash(n(1)).run_for(ms(100)).restart(n(1)).run_for(ms(3_000));
        let delivered = |node| servers.process(node).delivered();
        assert_eq!(delivered(n(1)), delivered(leader), "stopped after {crash_after_ms} ms");
        servers.assert_no_violations();
    }
}

#[test]
fn proposals_are_queued_during_synchronization() {
    // Z-17: the leader keeps accepting writes while a follower synchronizes.
    let (mut servers, leader) = established(3, ZabSettings::zookeeper_fast());
    servers.crash(n(1)).request(leader, "a").run_for(ms(100)).restart(n(1));
    for _ in 0..40 {
        servers.request(leader, "b").run_for(ms(7));
    }
    servers.run_for(ms(1_000));
    assert_eq!(servers.process(n(1)).delivered().len(), 41);
    assert_eq!(servers.reason_count("gap_in_proposals"), 0);
    servers.assert_no_violations();
}

// Broadcast.

#[test]
fn follower_forwards_write_to_leader() {
    let (mut servers, leader) = established(3, ZabSettings::zookeeper());
    servers.request(n(1), "x").run_for(ms(200));
    assert_eq!(servers.sent_count("request"), 1);
    let written = Response::Written { index: Zxid::new(1, 1).to_u64() };
    assert_eq!(servers.responses(), [written]);
    assert!(servers.nodes().all(|node| servers.process(node).delivered().len() == 1));
    servers.request(leader, "y").run_for(ms(200)).read(n(2)).run_for(ms(10));
    assert_eq!(servers.responses()[2], Response::Read { as_of: 2 });
}

#[test]
fn counter_rollover_starts_new_epoch() {
    // Z-24.
    let (mut servers, leader) = established(3, ZabSettings { counter_limit: 3, ..ZabSettings::zookeeper_fast() });
    for _ in 0..4 {
        servers.request(leader, "x").run_for(ms(100));
    }
    servers.wait_for_leader();
    servers.run_for(ms(500));
    assert_eq!(servers.note_count("gave_up"), 1);
    assert_eq!(servers.role_state(servers.leaders()[0]).term.expect("an epoch").number, 2);
    servers.assert_no_violations();
}

// Failure detection (Z-23).

#[test]
fn leader_crash_is_detected_immediately() {
    let (mut servers, leader) = established(3, ZabSettings::zookeeper());
    servers.crash(leader).run_for(ms(11));
    assert!((1..=2).all(|server| servers.process(n(server)).state() == State::Looking));
    let elapsed = servers.time_until_leader();
    assert!(elapsed >= ms(200) && elapsed < ms(500), "{elapsed} us");
}

#[test]
fn leader_steps_down_at_next_tick_after_followers_disconnect() {
    for offset in 0..8 {
        let (mut servers, leader) = established(3, ZabSettings::zookeeper());
        servers.run_for(ms(offset * 270)).crash(n(1)).crash(n(2));
        let elapsed = servers.time_until("the leader steps down", |servers| servers.role(leader) != Role::Leader);
        assert!(elapsed <= ms(2_010), "{elapsed} us");
    }
}

#[test]
fn partition_is_detected_after_sync_limit() {
    for offset in 0..8 {
        let (mut servers, leader) = established(3, ZabSettings::zookeeper());
        servers.run_for(ms(offset * 270)).isolate(leader);
        let start = servers.now();
        servers.step_until("the followers enter LOOKING", |servers| servers.process(n(1)).state() == State::Looking);
        let elapsed = servers.now() - start;
        assert!(elapsed > ms(8_900) && elapsed <= ms(10_010), "followers after {elapsed} us");
        servers.step_until("the leader steps down", |servers| servers.role(leader) != Role::Leader);
        let leader_elapsed = servers.now() - start;
        assert!(leader_elapsed > ms(9_000) && leader_elapsed <= ms(12_010), "the leader after {leader_elapsed} us");
    }
}

#[test]
fn resumed_leader_steps_down_within_a_tick() {
    // Observation 7 in docs/measured.md.
    for offset in 0..10 {
        let (mut servers, leader) = established(3, ZabSettings::zookeeper());
        servers.run_for(ms(offset * 230)).pause(leader).run_for(ms(14_000));
        assert_eq!(servers.leaders().len(), 2, "the other servers have elected a new leader");
        servers.resume(leader, ResumeOrder::TimersFirst);
        let elapsed = servers.time_until("the old leader steps down", |servers| servers.role(leader) != Role::Leader);
        assert!(elapsed <= ms(2_000));
        servers.run_for(ms(3_000));
        assert_ne!(servers.leaders(), [leader]);
        servers.assert_no_violations();
    }
}

#[test]
fn follower_that_never_acks_is_disconnected() {
    // Zab1_0Test.testTxnTimeout: the follower answers pings, but its disk is stuck.
    let settings = ZabSettings { sync_limit: 2, ..ZabSettings::zookeeper_fast() };
    let (mut servers, leader) = established(3, settings);
    let stuck = Value::Range(ms(60_000), ms(60_000));
    servers.inject(Fault::ChangeSetting(SettingScope::Network, 5, stuck)).request(leader, "x");
    let pings = servers.sent_count("ping");
    servers.step_until("the leader disconnects a follower", |servers| servers.note_count("closed_on") > 0);
    assert!(servers.sent_count("ping") - pings <= 2 * (2 * 2 + 2));
}

#[test]
fn mixed_version_ensemble_elects_and_accepts_late_joiner() {
    // Servers 1 and 2 still send the old vote format, and server 5 joins late.
    let old = ZabSettings { old_format: true, ..ZabSettings::quick() };
    let mut servers = ZabEnsemble::with_config(5, ZabSettings::quick(), |config| {
        config.setting_overrides = vec![(n(1), old.clone()), (n(2), old.clone())];
        config.down.push(n(5));
    });
    let leader = servers.wait_for_leader();
    servers.run_for(ms(1_000)).restart(n(5)).run_for(ms(2_000));
    assert_eq!(servers.role_state(n(5)).leader, Some(leader));
    servers.assert_no_violations();
}

/// ZooKeeper, Learner.java (syncWithLeader): at NEWLEADER, the read timeout drops from initLimit to syncLimit.
#[test]
fn synced_follower_times_out_after_sync_limit() {
    let mut servers = ZabEnsemble::with_config(5, ZabSettings::zookeeper(), |config| config.down.extend([n(1), n(2)]));
    servers.step_until("a follower has synchronized", |servers| servers.sent_count("ack") > 0);
    assert_eq!(servers.sent_count("up_to_date"), 0);
    servers.isolate(n(5));
    let elapsed = servers.time_until("a follower loses its leader", |servers| servers.note_count("lost_leader") > 0);
    assert!(elapsed > ms(9_900) && elapsed < ms(10_100), "{elapsed} us");
}

/// ZooKeeper, Leader.java (tryToCommit): any quorum can commit, even one that excludes the leader.
#[test]
fn follower_quorum_commits_before_leader_persists() {
    let commits_first = |seed: u64| {
        let mut servers = ZabEnsemble::with_config(3, ZabSettings::quick(), |config| {
            config.seed = seed;
            config.network.disk_latency = (0, ms(300));
        });
        let leader = servers.wait_for_leader();
        servers.run_for(ms(2_000)).request(leader, "a");
        servers.step_until("the write commits", |servers| servers.note_count("committed") > 0);
        let on_disk = servers.world.disk(leader).history.len();
        servers.run_for(ms(2_000)).assert_no_violations();
        on_disk == 0
    };
    assert!((1..=20).any(commits_first), "the leader's disk is not always among the two fastest");
}
