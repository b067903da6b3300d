//! Bully failure scenarios and message complexity.

use conclave_engine::protocols::bully::{Bully, BullySettings, State};
use conclave_engine::sim::{
    END_OF_TIME, Fault, HOUR, Pcg, ProcessId, ResumeOrder, SettingScope, Simulation, Target, Value, Verdict,
};
use conclave_test_support::cluster::{TestCluster, ms, n};

/// A converged cluster whose timeouts never expire, so the test decides which node detects a failure.
fn manual_cluster(nodes: u8) -> TestCluster<Bully> {
    let mut cluster = TestCluster::new(nodes, BullySettings { silence_timeout: HOUR, ..BullySettings::default() });
    cluster.run_for(ms(1_000));
    cluster
}

/// The number of Election, OK and Coordinator messages sent. Heartbeats are not part of the election.
fn message_counts(cluster: &TestCluster<Bully>) -> [u64; 3] {
    ["election", "ok", "coordinator"].map(|kind| cluster.sent_count(kind))
}

/// Crashes the highest node and times out `detectors`. Returns the election's message counts and its winner.
fn run_failover(nodes: u8, detectors: &[u8]) -> ([u64; 3], ProcessId) {
    let mut cluster = manual_cluster(nodes);
    cluster.crash(n(nodes)).run_for(ms(100));
    let before = message_counts(&cluster);
    for &detector in detectors {
        cluster.time_out(n(detector));
    }
    cluster.run_for(ms(1_000));
    cluster.assert_no_violations();
    let after = message_counts(&cluster);
    assert_eq!(cluster.leaders().len(), 1);
    ([0, 1, 2].map(|kind| after[kind] - before[kind]), cluster.leaders()[0])
}

#[test]
fn best_case_sends_one_election_and_n_minus_2_announcements() {
    for nodes in 3..=10_u8 {
        let (counts, winner) = run_failover(nodes, &[nodes - 1]);
        assert_eq!(counts, [1, 0, u64::from(nodes) - 2]);
        assert_eq!(winner, n(nodes - 1));
    }
}

#[test]
fn worst_case_sends_n_squared_minus_n_minus_1_messages() {
    for (nodes, published) in [(3_u8, 5), (5, 19), (7, 41), (10, 89)] {
        let size = u64::from(nodes);
        let expected = [size * (size - 1) / 2, (size - 1) * (size - 2) / 2, size - 2];
        assert_eq!(expected.iter().sum::<u64>(), published);
        let all_nodes: Vec<u8> = (1..nodes).collect();
        assert_eq!(run_failover(nodes, &[1]), (expected, n(nodes - 1)), "the lowest node detects the crash");
        assert_eq!(run_failover(nodes, &all_nodes), (expected, n(nodes - 1)), "all nodes detect the crash at once");
    }
}

#[test]
fn recovered_highest_node_sends_only_n_minus_1_announcements() {
    for nodes in 2..=10_u8 {
        let mut cluster = TestCluster::<Bully>::new(nodes, BullySettings::default());
        cluster.run_for(ms(1_000));
        cluster.crash(n(nodes)).run_for(ms(2_000));
        let before = message_counts(&cluster);
        cluster.restart(n(nodes)).run_for(ms(2_000));
        assert_eq!(message_counts(&cluster), [before[0], before[1], before[2] + u64::from(nodes) - 1]);
        assert_eq!(cluster.leaders(), [n(nodes)]);
        cluster.assert_no_violations();
    }
}

#[test]
fn detection_by_lowest_node_cascades() {
    assert_eq!(run_failover(5, &[1]), ([10, 6, 3], n(4)));
}

#[test]
fn detection_by_second_highest_node_is_best_case() {
    assert_eq!(run_failover(5, &[4]), ([1, 0, 3], n(4)));
}

#[test]
fn restarted_highest_node_reclaims_leadership() {
    let mut cluster = manual_cluster(5);
    cluster.crash(n(5)).time_out(n(4)).run_for(ms(500));
    let before = message_counts(&cluster);
    cluster.restart(n(5)).run_for(ms(500));
    assert_eq!(message_counts(&cluster), [before[0], before[1], before[2] + 4]);
    assert_eq!(cluster.leaders(), [n(5)]);
}

#[test]
fn partition_causes_split_brain_and_suspends_invariant() {
    let mut cluster = TestCluster::<Bully>::new(5, BullySettings::default());
    cluster.run_for(ms(1_000));
    assert_eq!(cluster.verdict(0), Verdict::Holds);
    cluster.partition(&[&[1, 2], &[3, 4, 5]]).run_for(ms(1_000));
    assert_eq!(cluster.leaders(), [n(2), n(5)]);
    let verdict = cluster.verdict(0);
    assert!(matches!(verdict, Verdict::Suspended { reason: "message_lost", violation: Some(_), .. }), "{verdict:?}");
    assert_eq!(cluster.verdict(1), Verdict::NotGuaranteed);
    cluster.heal().run_for(ms(500));
    assert_eq!(cluster.leaders(), [n(5)]);
    cluster.run_for(ms(2_000));
    assert_eq!(cluster.verdict(0), Verdict::Holds, "the invariant applies again after the partition heals");
}

#[test]
fn pause_creates_second_coordinator_and_suspends_invariant() {
    let mut cluster = TestCluster::<Bully>::new(5, BullySettings::default());
    cluster.run_for(ms(1_000));
    cluster.pause(n(5)).run_for(ms(1_000));
    assert_eq!(cluster.process(n(4)).state, State::Coordinator);
    cluster.resume(n(5), ResumeOrder::TimersFirst);
    assert_eq!(cluster.process(n(5)).state, State::Coordinator);
    let verdict = cluster.verdict(0);
    assert!(matches!(verdict, Verdict::Suspended { reason: "node_pauses", violation: Some(_), .. }), "{verdict:?}");
    cluster.run_for(ms(300));
    assert_eq!(cluster.leaders(), [n(5)]);
}

#[test]
fn flapping_highest_node_takes_over_each_time() {
    let mut cluster = TestCluster::<Bully>::new(5, BullySettings::default());
    for _ in 0..10 {
        cluster.run_for(ms(500)).crash(n(5)).run_for(ms(1_000));
        assert_eq!(cluster.leaders(), [n(4)]);
        cluster.restart(n(5)).run_for(ms(100));
        assert_eq!(cluster.leaders(), [n(5)]);
    }
    assert!(cluster.world.sim().facts().tenures().len() >= 20, "leadership should keep changing");
    cluster.assert_no_violations();
}

#[test]
fn latency_above_timeout_creates_several_coordinators() {
    let mut cluster: TestCluster<Bully> =
        TestCluster::with_config(5, BullySettings::default(), |config| config.network.latency = (ms(120), ms(120)));
    cluster.run_for(ms(115));
    assert_eq!(cluster.leaders().len(), 5);
    assert!(matches!(cluster.verdict(0), Verdict::Suspended { reason: "message_late", .. }));
}

#[test]
fn one_lost_ok_creates_two_coordinators() {
    let mut cluster = manual_cluster(5);
    cluster.crash(n(5)).run_for(ms(50)).drop_kind("ok").time_out(n(3)).run_for(ms(125));
    assert_eq!(cluster.leaders(), [n(3), n(4)]);
    assert!(matches!(cluster.verdict(0), Verdict::Suspended { violation: Some(_), .. }));
}

fn clear_faults(cluster: &mut TestCluster<Bully>) {
    cluster.heal();
    for key in [1, 3, 4] {
        cluster.inject(Fault::ChangeSetting(SettingScope::Network, key, Value::Probability(0)));
    }
    cluster.inject(Fault::ChangeSetting(SettingScope::Pauses, 0, Value::Duration(0)));
    for node in 1..=5 {
        cluster.resume(n(node), ResumeOrder::Random).restart(n(node));
        cluster.inject(Fault::Drift(Target::Process(n(node)), 0));
    }
}

mod long {
    use super::*;

    /// Bully's failure model allows crashes and restarts, so the invariant is checked throughout the run.
    #[test]
    fn a_million_events_with_crashes_violate_no_invariant() {
        let mut cluster: TestCluster<Bully> =
            TestCluster::with_config(5, BullySettings::default(), |config| config.network.latency = (ms(1), ms(50)));
        cluster.world.enable_history(0);
        let mut rng = Pcg::new(7, 7);
        while cluster.world.event_count() < 1_000_000 {
            cluster.run_for(rng.between(ms(1), ms(2_000)));
            let node = n(rng.between(1, 5) as u8);
            match rng.between(0, 3) {
                0 => cluster.crash(node),
                1 => cluster.time_out(node),
                2 => cluster.wipe(node),
                _ => cluster.restart(node),
            };
        }
        assert_eq!(cluster.verdict(0), Verdict::Holds, "at {} us", cluster.now());
        assert!(cluster.world.invariants()[0].checks > 1_000);
    }

    /// Arbitrary faults suspend the invariant, but no node may get stuck, and the cluster must converge afterward.
    #[test]
    fn a_million_events_with_all_faults_converge() {
        let mut cluster = TestCluster::<Bully>::with_config(5, BullySettings::default(), |config| {
            config.network.loss = 50_000;
            config.network.duplicate = 20_000;
            config.network.tail_probability = 10_000;
            config.pauses.interval = ms(5_000);
        });
        cluster.world.enable_history(0);
        let mut rng = Pcg::new(8, 8);
        while cluster.world.event_count() < 1_000_000 {
            cluster.run_for(rng.between(ms(1), ms(1_000)));
            let (a, b) = (n(rng.between(1, 5) as u8), n(rng.between(1, 5) as u8));
            match rng.between(0, 7) {
                0 => cluster.crash(a),
                1 => cluster.cut_link(a, b),
                2 => cluster.cut_one_way(a, b),
                3 => cluster.isolate(a),
                4 => cluster.heal(),
                5 => cluster.time_out(a),
                6 => cluster.inject(Fault::Drift(Target::Process(a), 100_000)),
                _ => cluster.restart(a),
            };
        }
        assert!(cluster.now() < END_OF_TIME);
        cluster.assert_no_violations();
        clear_faults(&mut cluster);
        cluster.run_for(ms(20_000));
        assert_eq!(cluster.leaders(), [n(5)]);
    }
}
