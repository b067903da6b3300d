//! Reproduces published results on split votes and on the earliest of several timeouts (Raft thesis, section 9.3).

use conclave_engine::protocols::raft::{Raft, Settings};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{MILLISECOND, Micros, ProcessId, SECOND, Simulation, World, WorldConfig};

const RUNS: u64 = 10_000;

/// Five servers, `up` of them running. Timeouts are 10 to 11 s, so a latency in seconds is a fraction of the range.
fn cluster(up: u8, latency: (Micros, Micros)) -> World<Raft> {
    let settings = Settings { election_timeout: (10 * SECOND, 11 * SECOND), heartbeat: SECOND, ..Settings::paper() };
    let mut config = WorldConfig::<Raft>::new(5, 1, settings);
    config.network.latency = latency;
    config.down = (up..5).map(|index| ProcessId::Node(index + 1)).collect();
    let mut world = World::new(config);
    world.set_invariant_checks(false);
    world
}

/// Runs until some server has `role` and returns the time.
fn run_until_role(world: &mut World<Raft>, role: Role) -> Micros {
    while !world.sim().nodes().any(|node| node.role() == role) {
        world.step();
    }
    world.now()
}

/// The percentage of first elections that end in a split vote.
fn split_vote_percent(up: u8) -> f64 {
    let mut world = cluster(up, (100 * MILLISECOND, 200 * MILLISECOND));
    let split = (1..=RUNS).filter(|&seed| {
        world.restart(seed);
        run_until_role(&mut world, Role::Leader);
        world.sim().facts().highest_term().is_some_and(|term| term.number > 1)
    });
    split.count() as f64 / RUNS as f64 * 100.0
}

#[test]
fn split_vote_rate_matches_thesis_at_10_to_20_percent_latency() {
    let (one_failed, two_failed) = (split_vote_percent(4), split_vote_percent(3));
    assert!((one_failed - 16.0).abs() < 4.0, "{one_failed:.1} %, published: about 16 %");
    assert!((two_failed - 40.0).abs() < 4.0, "{two_failed:.1} %, published: about 40 %");
}

#[test]
fn earliest_timeout_matches_expected_distribution() {
    for (up, servers) in [(3, 3.0), (4, 4.0), (5, 5.0)] {
        let mut world = cluster(up, (MILLISECOND, MILLISECOND));
        let mut sum = 0.0;
        let mut in_first_quarter = 0;
        for seed in 1..=RUNS {
            world.restart(seed);
            let earliest = (run_until_role(&mut world, Role::Candidate) - 10 * SECOND) as f64 / SECOND as f64;
            sum += earliest;
            in_first_quarter += u32::from(earliest <= 0.25);
        }
        let (mean, fraction) = (sum / RUNS as f64, f64::from(in_first_quarter) / RUNS as f64);
        assert!((mean - 1.0 / (servers + 1.0)).abs() < 0.01, "mean of {up}: {mean:.3}");
        assert!((fraction - (1.0 - 0.75_f64.powf(servers))).abs() < 0.02, "first quarter of {up}: {fraction:.3}");
    }
}
