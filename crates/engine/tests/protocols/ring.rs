//! Ring election: message complexity, skipping crashed nodes and behavior under faults.

use conclave_engine::protocols::ring::{Direction, Ring, RingSettings, State};
use conclave_engine::sim::{HOUR, Pcg, ProcessId, ResumeOrder, SECOND, Simulation, Verdict};
use conclave_test_support::cluster::{TestCluster, ms, n};
use conclave_test_support::scenario_run::ScenarioRun;

/// Settings whose leader timeout never expires, so the test decides which node starts an election.
fn manual_settings() -> RingSettings {
    RingSettings { leader_timeout: (HOUR, HOUR), ..RingSettings::default() }
}

fn five_nodes() -> TestCluster<Ring> {
    let mut cluster = TestCluster::new(5, RingSettings::default());
    cluster.wait_for_leader();
    cluster.run_for(ms(200));
    cluster
}

#[track_caller]
fn assert_all_follow(cluster: &TestCluster<Ring>, leader: u8) {
    assert_eq!(cluster.leaders(), [n(leader)]);
    for node in cluster.nodes().filter(|&node| cluster.world.process(node).is_some()) {
        assert_eq!(cluster.process(node).leader(), Some(n(leader)), "{node}");
    }
}

/// The number of Election and Elected messages sent when `initiators` start an election.
fn message_counts(nodes: u8, direction: Direction, initiators: &[u8]) -> (u64, u64) {
    let mut cluster = TestCluster::<Ring>::new(nodes, RingSettings { direction, ..manual_settings() });
    for &node in initiators {
        cluster.time_out(n(node));
    }
    cluster.run_for(ms(1_000));
    assert_all_follow(&cluster, nodes);
    cluster.assert_no_violations();
    (cluster.sent_count("election"), cluster.sent_count("elected"))
}

#[test]
fn single_initiator_costs_2n_to_3n_minus_1_messages() {
    for nodes in 2..=10_u8 {
        let n = u64::from(nodes);
        assert_eq!(message_counts(nodes, Direction::Ascending, &[nodes]), (n, n), "the highest node initiates");
        let counts = message_counts(nodes, Direction::Ascending, &[1]);
        assert_eq!(counts, (2 * n - 1, n), "the highest node's successor initiates");
    }
}

#[test]
fn concurrent_initiators_cost_most_in_descending_ring() {
    for nodes in 2..=10_u8 {
        let n = u64::from(nodes);
        let all_nodes: Vec<u8> = (1..=nodes).collect();
        assert_eq!(message_counts(nodes, Direction::Ascending, &all_nodes), (2 * n - 1, n));
        assert_eq!(message_counts(nodes, Direction::Descending, &all_nodes), (n * (n + 1) / 2, n));
    }
}

#[test]
fn single_node_elects_itself_without_messages() {
    let mut cluster = TestCluster::<Ring>::new(1, RingSettings::default());
    cluster.run_for(5 * SECOND);
    assert_eq!(cluster.leaders(), [n(1)]);
    assert_eq!(cluster.world.sim().total_message_counts().sent, 0);
}

#[test]
fn crashed_successor_is_skipped_and_does_not_preempt_on_restart() {
    let mut cluster = five_nodes();
    assert_all_follow(&cluster, 5);
    cluster.crash(n(5));
    cluster.run_for(4 * SECOND);
    assert_all_follow(&cluster, 4);
    assert_eq!(cluster.process(n(4)).successor(), Some(n(1)));
    cluster.restart(n(5)).run_for(ms(300));
    assert_all_follow(&cluster, 4);
    assert_eq!(cluster.process(n(4)).successor(), Some(n(5)), "N5 has rejoined the ring");
    cluster.time_out(n(2)).run_for(ms(500));
    assert_all_follow(&cluster, 5);
    cluster.assert_no_violations();
}

#[test]
fn id_of_crashed_node_is_dropped_after_one_lap() {
    let mut cluster = TestCluster::<Ring>::new(5, manual_settings());
    cluster.time_out(n(5)).run_for(ms(15)).crash(n(5)).run_for(ms(500));
    assert_eq!(cluster.reason_count("went_all_round"), 1);
    assert_eq!(cluster.leaders(), []);
    cluster.run_for(3 * SECOND);
    assert_all_follow(&cluster, 4);
    cluster.assert_no_violations();
}

#[test]
fn partition_creates_two_leaders_and_suspends_invariant() {
    let mut cluster = five_nodes();
    cluster.partition(&[&[1, 2], &[3, 4, 5]]).run_for(4 * SECOND);
    assert_eq!(cluster.leaders(), [n(2), n(5)]);
    let verdict = cluster.verdict(0);
    assert!(matches!(verdict, Verdict::Suspended { reason: "message_lost", violation: Some(_), .. }), "{verdict:?}");
    cluster.heal().run_for(SECOND);
    assert_all_follow(&cluster, 5);
    cluster.run_for(10 * SECOND);
    assert_eq!(cluster.verdict(0), Verdict::Holds, "the invariant applies again after the partition heals");
}

#[test]
fn resumed_leader_still_considers_itself_leader() {
    let mut cluster = five_nodes();
    cluster.pause(n(5)).run_for(4 * SECOND);
    assert_eq!(cluster.process(n(4)).state, State::Leader);
    cluster.resume(n(5), ResumeOrder::TimersFirst);
    assert_eq!(cluster.process(n(5)).state, State::Leader);
    cluster.run_for(SECOND);
    assert_all_follow(&cluster, 5);
}

/// Partitions, loss and pauses suspend the invariants, but no node may get stuck, and the ring must converge afterward.
#[test]
fn ring_converges_after_any_faults() {
    let mut rng = Pcg::new(8, 8);
    for _ in 0..200 {
        let mut cluster = five_nodes();
        for _ in 0..8 {
            let (a, b): (ProcessId, ProcessId) = (n(rng.between(1, 5) as u8), n(rng.between(1, 5) as u8));
            match rng.between(0, 6) {
                0 => cluster.crash(a),
                1 => cluster.cut_link(a, b),
                2 => cluster.cut_one_way(a, b),
                3 => cluster.isolate(a),
                4 => cluster.drop_kind("election"),
                5 => cluster.pause(a),
                _ => cluster.time_out(a),
            };
            cluster.run_for(rng.between(ms(1), ms(1_500)));
        }
        cluster.heal();
        for node in 1..=5 {
            cluster.resume(n(node), ResumeOrder::Random).restart(n(node));
        }
        cluster.run_for(20 * SECOND);
        assert_eq!(cluster.leaders().len(), 1);
        let leader = cluster.leaders()[0].number();
        assert_all_follow(&cluster, leader);
        cluster.assert_no_violations();
    }
}

#[test]
fn builtin_scenarios_match_their_descriptions() {
    let run_builtin = |id: &str, until| {
        let mut run = ScenarioRun::builtin(id);
        let sim = run.run_until(until).sim.as_ref();
        let followed: Vec<_> = sim.nodes().map(|node| node.known_leader()).collect();
        (sim.message_counts(0).sent, followed)
    };
    assert_eq!(run_builtin("ring-dead-neighbour", 12 * SECOND).1, [Some(n(4)); 5]);
    let (ids, followed) = run_builtin("ring-against-the-numbers", SECOND);
    assert_eq!((ids, followed), (15, vec![Some(n(5)); 5]));
    assert_eq!(run_builtin("ring-two-rings", ms(6_400)).1, [2, 2, 5, 5, 5].map(|leader| Some(n(leader))));
    assert_eq!(run_builtin("ring-two-rings", 12 * SECOND).1, [Some(n(5)); 5]);
}

mod long {
    use super::*;

    /// The ring's failure model allows crashes and restarts, so the invariants are checked throughout the run.
    #[test]
    fn a_million_events_with_crashes_violate_no_invariant() {
        let mut cluster = TestCluster::<Ring>::with_config(5, RingSettings::default(), |config| {
            config.network.latency = (ms(1), ms(25))
        });
        cluster.world.enable_history(0);
        let mut rng = Pcg::new(7, 7);
        while cluster.world.event_count() < 1_000_000 {
            // Some intervals are long enough for the ring to converge.
            cluster.run_for(rng.between(ms(1), ms(16_000)));
            let node = n(rng.between(1, 5) as u8);
            match rng.between(0, 3) {
                0 => cluster.crash(node),
                1 => cluster.time_out(node),
                _ => cluster.restart(node),
            };
        }
        let verdicts: Vec<Verdict> = cluster.world.invariants().iter().map(|status| status.verdict).collect();
        assert_eq!(verdicts, [Verdict::Holds, Verdict::Holds, Verdict::NotGuaranteed], "at {} us", cluster.now());
        assert!(cluster.world.invariants().iter().take(2).all(|status| status.checks > 50));
    }
}
