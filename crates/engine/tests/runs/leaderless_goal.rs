//! The goal `leaderless for 5s` counts only time in which an election could have succeeded.

use conclave_engine::scenarios::Scenario;
use conclave_engine::search::{Goal, Search, time_to_goal};
use conclave_engine::sim::{Micros, SECOND};
use conclave_formats::document::parse_scenario;
use conclave_test_support::run_summary::play;
use conclave_test_support::sweep;

const GOAL: Goal = Goal::LeaderlessFor(5 * SECOND);
const RUN_MS: u64 = 20_000;

/// Raft nodes that always time out together and split the vote forever.
const LOCKSTEP: &str = "algorithm: raft, nodes: 5, settings: { election_timeout: 150ms }";

fn scenario(fields: &str) -> Scenario {
    parse_scenario(&format!("{{ {fields} }}")).unwrap_or_else(|errors| panic!("{fields}: {errors:?}")).scenario
}

fn reached_at(fields: &str) -> Option<Micros> {
    time_to_goal(&scenario(fields), GOAL, RUN_MS * 1_000)
}

/// Asserts that each run has no leader for at least 5 s, but doesn't reach the goal.
#[track_caller]
fn assert_excused(runs: &[&str]) {
    for fields in runs {
        assert!(
            play(&format!("{{ {fields} }}"), RUN_MS).number("leaderless_us") >= 5 * SECOND,
            "has a leader: {fields}"
        );
        assert_eq!(reached_at(fields), None, "{fields}");
    }
}

#[test]
fn ongoing_delays_and_slow_links_are_excused() {
    assert_excused(&[
        "algorithm: raft, nodes: 3, script: [{ at: 0ms, crash: 3 }, { at: 0ms, delay: { to: 1, every: true, by: 3s } }]",
        "algorithm: raft, script: [{ at: 0ms, delay: { kind: vote, every: true, by: 1s } }]",
        "algorithm: raft, network: { latency: 400ms }",
        "algorithm: raft, network: { tail: { probability: 100%, latency: 400ms } }",
        "algorithm: raft, nodes: 2, script: [{ at: 0ms, link: { from: 1, to: 2, latency: 1s } }]",
        "algorithm: paxos, script: [{ at: 0ms, delay: { every: true, by: 10s } }]",
        "algorithm: zab, script: [{ at: 0ms, delay: { every: true, by: 10s } }]",
        "algorithm: zookeeper, script: [{ at: 0ms, delay: { every: true, by: 2s } }]",
        "algorithm: lease, script: [{ at: 0ms, delay: { to: S1, every: true, by: 2s } }]",
        "algorithm: appointed, script: [{ at: 0ms, delay: { from: S1, every: true, by: 10s } }]",
        "algorithm: ring, network: { latency: 5s }",
        "algorithm: bully, settings: { quorum: 3 }, network: { latency: 1s }",
    ]);
}

#[test]
fn late_message_that_blocks_a_connection_is_excused() {
    assert_excused(&["algorithm: zab, nodes: 3, script: [{ at: 1ms, delay: { by: 10s } }]"]);
}

#[test]
fn late_messages_from_crashed_nodes_are_excused() {
    assert_excused(&["algorithm: ring, nodes: 3, seed: 276,
        script: [{ at: 0ms, delay: { to: 1, every: true, by: 5399ms } }, { at: 6s, crash: 2 }, { at: 7s, crash: 3 }]"]);
}

#[test]
fn slow_disks_are_excused() {
    assert_excused(&[
        "algorithm: raft, network: { disk: 1s }",
        "algorithm: raft, nodes: 3, script: [{ at: 0ms, slow_disk: 1, time: 2s }, { at: 0ms, slow_disk: 2, time: 2s }, { at: 0ms, crash: 3 }]",
        "algorithm: raft, nodes: 2, script: [{ at: 0ms, slow_disk: 1, stall_probability: 100%, stall_time: 9s }]",
        "algorithm: paxos, network: { disk: 10s }",
        "algorithm: zab, network: { disk: 10s }",
        "algorithm: zookeeper, network: { disk: 10s }",
        "algorithm: lease, script: [{ at: 0ms, slow_disk: S1, time: 10s }]",
        "algorithm: appointed, network: { disk: 10s }",
        "algorithm: bully, network: { disk: 10s }",
    ]);
}

#[test]
fn loss_and_clock_faults_are_excused() {
    assert_excused(&[
        "algorithm: raft, network: { loss: 100% }",
        "algorithm: lease, network: { loss: 95% }",
        "algorithm: raft, script: [{ at: 0ms, drop: { kind: vote, every: true } }]",
        "algorithm: raft, nodes: 2, script: [{ at: 0ms, link: { from: 1, to: 2, loss: 100% } }]",
        "algorithm: raft, nodes: 3, script: [{ at: 0ms, partition: [[1], [2], [3]] }]",
        "algorithm: lease, nodes: 2, script: [{ when: leader, crash: leader }, { after: 0ms, drift: follower, rate: -90% }]",
    ]);
}

#[test]
fn missing_services_and_candidates_are_excused() {
    assert_excused(&[
        "algorithm: raft, nodes: 3, script: [{ at: 0ms, pause: 1 }, { at: 0ms, crash: 2 }]",
        "algorithm: lease, script: [{ at: 0ms, crash: S1 }]",
        "algorithm: lease, script: [{ at: 0ms, pause: S1 }]",
        "algorithm: lease, nodes: 1, settings: { preset: patroni, lag: 2000000 }",
        "algorithm: zookeeper, script: [{ at: 0ms, crash: S1 }, { at: 0ms, crash: S2 }]",
        "algorithm: appointed, script: [{ at: 1s, crash: S1 }, { at: 1s, crash: 1 }]",
        "algorithm: appointed, nodes: 3, script: [{ at: 1s, crash: 2 }, { at: 1s, crash: 3 }, { at: 4s, crash: 1 }, { at: 4s, restart: 2 }, { at: 4s, restart: 3 }]",
        "algorithm: bully, settings: { quorum: 5 }, script: [{ at: 0ms, crash: 1 }]",
        "algorithm: zab, settings: { weighted: 2 }, script: [{ at: 0ms, crash: 1 }]",
        "algorithm: paxos, settings: { mode: single }",
    ]);
}

#[test]
fn repeated_interference_is_excused() {
    let timeouts = (0..600).map(|step| format!("{{ at: {}ms, timeout_now: {} }}", step * 15, step % 3 + 1));
    let script = timeouts.collect::<Vec<_>>().join(", ");
    assert_excused(&[&format!("algorithm: raft, nodes: 3, script: [{script}]")]);
}

#[test]
fn failure_to_elect_is_found_despite_harmless_faults() {
    for harmless in [
        "script: []",
        "script: [{ at: 0ms, delay: { every: true, by: 5ms } }]",
        "script: [{ at: 0ms, crash: 5 }, { at: 0ms, delay: { to: 5, every: true, by: 9s } }]",
        "script: [{ at: 0ms, slow_disk: 5, time: 9s }]",
        "script: [{ at: 0ms, isolate: 5 }]",
        "script: [{ at: 0ms, drop: { to: 5, every: true } }]",
        "script: [{ at: 2s, request: a, to: 1 }, { at: 4s, read: x, of: 2 }]",
        "network: { disk: 5ms, loss: 1% }",
    ] {
        let at = reached_at(&format!("{LOCKSTEP}, {harmless}"));
        assert!(at.is_some_and(|at| (5 * SECOND..6 * SECOND).contains(&at)), "{harmless}: {at:?}");
    }
}

#[test]
fn period_starts_when_the_network_recovers() {
    let script = "script: [{ at: 0ms, delay: { every: true, by: 1s } }, { at: 8s, heal: true }]";
    assert_eq!(reached_at(&format!("{LOCKSTEP}, {script}")), Some(13 * SECOND));
}

#[test]
fn stuck_cluster_is_found_even_if_it_has_no_further_events() {
    let fields = "algorithm: bully, nodes: 3, network: { latency: 20ms },
        script: [{ at: 500ms, crash: 3 }, { at: 550ms, timeout_now: 1 }, { at: 580ms, crash: 2 }]";
    assert_eq!(reached_at(&format!("{fields}, without: [no_starting_over]")), Some(5_580_000));
    assert_eq!(reached_at(fields), None);
}

#[test]
fn slow_failure_detection_counts() {
    let fields = "algorithm: lease, settings: { preset: kubernetes }, script: [{ at: 3s, crash: leader }]";
    assert_eq!(reached_at(fields), Some(8 * SECOND));
}

#[test]
fn search_blames_only_an_algorithm_that_fails_to_elect() {
    let is_found = |fields: &str, rounds: u64| {
        let search = Search::new(scenario(fields), GOAL, Vec::new(), 1);
        (0..rounds).any(|round| search.round(round, &|| true).is_some())
    };
    for algorithm in sweep::sample(["raft", "paxos", "bully", "appointed"], 4) {
        assert!(!is_found(&format!("algorithm: {algorithm}"), 2), "{algorithm}");
    }
    assert!(is_found("algorithm: bully, without: [no_starting_over]", 12));
}
