//! Reproduces behavior observed on real etcd and ZooKeeper clusters. docs/measured.md lists all ten observations and
//! the tests that cover them.

use conclave_engine::protocols::raft::{Raft, Settings};
use conclave_engine::protocols::zab::{Zab, ZabSettings};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Micros, Pcg, ProcessId, ResumeOrder};
use conclave_test_support::cluster::{TestCluster, ms, n};

type Servers = TestCluster<Raft>;

fn etcd_cluster(nodes: u8, settings: Settings, seed: u64) -> (Servers, ProcessId) {
    let mut servers = Servers::with_config(nodes, settings.clone(), |config| {
        config.seed = seed;
        config.network.latency = (ms(1), ms(3));
        config.setting_overrides = staggered_tick_settings(nodes, seed, &settings);
    });
    let leader = servers.wait_for_leader();
    servers.run_for(ms(3_000) + seed * 37_337 % ms(1_000));
    (servers, leader)
}

/// Per-node settings with random tick phases, because real members start at different times.
fn staggered_tick_settings(nodes: u8, seed: u64, settings: &Settings) -> Vec<(ProcessId, Settings)> {
    let mut rng = Pcg::new(seed, 99);
    let node_settings = |node| (n(node), Settings { tick_phase: rng.between(1, settings.tick), ..settings.clone() });
    (1..=nodes).map(node_settings).collect()
}

fn term(servers: &Servers, node: ProcessId) -> u64 {
    servers.process(node).current_term
}

/// A 50 ms heartbeat and a 500 ms election timeout, as in the measured partition trials.
fn half_second_timeout(pre_vote: bool) -> Settings {
    Settings { election_timeout: (ms(500), ms(950)), heartbeat: ms(50), tick: ms(50), pre_vote, ..Settings::etcd() }
}

#[test]
fn observation_1_crash_is_detected_only_by_missed_heartbeats() {
    let first_candidate = |seed, crash: bool| {
        let (mut servers, leader) = etcd_cluster(3, Settings { pre_vote: false, ..Settings::etcd() }, seed);
        if crash {
            servers.crash(leader)
        } else {
            servers.pause(leader)
        };
        servers.time_until("a candidate", |servers| servers.nodes().any(|node| servers.role(node) == Role::Candidate))
    };
    let waits = |crash| {
        let mut waits: Vec<Micros> = (1..=40).map(|seed| first_candidate(seed, crash)).collect();
        waits.sort_unstable();
        waits
    };
    let (killed, paused) = (waits(true), waits(false));
    // No election starts before about 80% of the minimum timeout, even though the connection has closed.
    assert!(killed[0] > ms(800), "{killed:?}");
    assert!(killed[20] > ms(1_000) && killed[20] < ms(1_400), "the median is {}", killed[20]);
    assert!(killed[20].abs_diff(paused[20]) < ms(150), "a pause should look like a crash");
}

/// Kills the leader in 150 runs. Returns how many had a term without a leader, and in how many of those a vote request
/// was ignored because of leader stickiness.
fn count_split_votes(pre_vote: bool) -> (u32, u32) {
    let mut counts = (0, 0);
    for seed in 1..=150 {
        let (mut servers, leader) = etcd_cluster(3, Settings { pre_vote, ..Settings::etcd() }, seed);
        let (before, ignored) = (term(&servers, leader), servers.reason_count("hears_a_leader"));
        servers.crash(leader);
        let next = servers.wait_for_leader();
        if term(&servers, next) > before + 1 {
            counts.0 += 1;
            counts.1 += u32::from(servers.reason_count("hears_a_leader") > ignored);
        }
    }
    counts
}

#[test]
fn observation_2_stickiness_causes_split_votes_and_pre_vote_prevents_most() {
    let (without, with_ignored_vote) = count_split_votes(false);
    let (with, _) = count_split_votes(true);
    // Measured on three servers: 18 of 150 kills without PreVote, each with an ignored vote request; none with it.
    assert!((8..=30).contains(&without), "{without} of 150");
    assert!(with_ignored_vote * 10 >= without * 9, "{with_ignored_vote} of {without} had an ignored vote request");
    assert!(with * 6 <= without, "{with} with pre-vote, {without} without");
}

/// Whether two followers that rejoin after 4 s force an election, although the leader never lost its majority.
fn rejoin_forces_election(pre_vote: bool, seed: u64) -> bool {
    let (mut servers, leader) = etcd_cluster(5, half_second_timeout(pre_vote), seed);
    let others: Vec<ProcessId> = servers.nodes().filter(|&node| node != leader).collect();
    let before = term(&servers, leader);
    for &node in &others[..2] {
        servers.isolate(node);
    }
    servers.run_for(ms(4_000));
    assert_eq!(term(&servers, leader), before, "no disruption during the partition");
    servers.heal().run_for(ms(3_000));
    let next = servers.wait_for_leader();
    term(&servers, next) > before
}

#[test]
fn observation_3_rejoining_servers_disrupt_only_without_pre_vote() {
    assert!((1..=10).all(|seed| rejoin_forces_election(false, seed)));
    assert!((1..=10).all(|seed| !rejoin_forces_election(true, seed)));
}

#[test]
fn observation_4_check_quorum_often_deposes_leader_after_successor_is_elected() {
    let mut overlapping = 0;
    for seed in 1..=20 {
        let (mut servers, leader) = etcd_cluster(5, half_second_timeout(seed % 2 == 0), seed);
        let companion = servers.other_than(leader);
        let majority: Vec<u8> =
            servers.nodes().filter(|&p| p != leader && p != companion).map(ProcessId::number).collect();
        servers.partition(&[&[leader.number(), companion.number()], &majority]);
        let start = servers.now();
        let mut overlapped = false;
        servers.step_until("the old leader steps down", |servers| {
            overlapped |= servers.leaders().len() == 2;
            servers.role(leader) != Role::Leader
        });
        let elapsed = servers.now() - start;
        // Measured: 542 to 980 ms after the partition.
        assert!(elapsed >= ms(450) && elapsed <= ms(1_050), "{elapsed} us");
        overlapping += u32::from(overlapped);
    }
    // Measured: 17 of 20.
    assert!((10..=20).contains(&overlapping), "{overlapping} of 20");
}

#[test]
fn observation_5_resumed_leader_steps_down_quickly_and_serves_no_read() {
    for seed in 1..=20 {
        let (mut servers, leader) = etcd_cluster(3, Settings::etcd(), seed);
        servers.pause(leader).run_for(ms(4_800)).read(leader).run_for(ms(200));
        let next = servers.leaders().into_iter().find(|&other| other != leader).expect("a new leader");
        let before = term(&servers, next);
        servers.resume(leader, ResumeOrder::TimersFirst);
        let elapsed = servers.time_until("the old leader steps down", |servers| servers.role(leader) != Role::Leader);
        assert!(elapsed < ms(110), "{elapsed} us");
        servers.run_for(ms(2_000));
        assert_eq!(servers.leaders(), [next]);
        assert_eq!(term(&servers, next), before, "the new leader must not be disrupted");
        servers.assert_no_violations();
    }
}

#[test]
fn observation_6_followers_retry_when_leader_port_is_closed() {
    // Detection is immediate and the finalize wait takes 200 ms. The leader's port is still closed, which adds 100 ms.
    let settings = ZabSettings::zookeeper();
    let mut servers = TestCluster::<Zab>::with_config(3, settings, |config| config.network.latency = (ms(1), ms(2)));
    let leader = servers.wait_for_leader();
    servers.run_for(ms(2_000));
    let refused = servers.sent_count("refused");
    servers.crash(leader);
    let elapsed =
        servers.time_until("a new leader serves", |servers| servers.leaders().iter().any(|&other| other != leader));
    assert!(servers.sent_count("refused") > refused);
    assert!(elapsed > ms(300) && elapsed < ms(400), "{elapsed} us");
    assert!(servers.leaders() != [n(3)]);
}
