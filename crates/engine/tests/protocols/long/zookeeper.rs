//! The recipe's invariants hold for a million random events with every fault that it tolerates.

use conclave_engine::protocols::zookeeper::{Process, RecipeSettings};
use conclave_engine::sim::{MILLISECOND, SECOND, WorldConfig};
use conclave_test_support::chaos::{AllowedFaults, Chaos};

fn run_random_faults(nodes: u8, seed: u64, settings: RecipeSettings) {
    let mut config: WorldConfig<Process> = WorldConfig::new(nodes, seed, settings);
    config.network.latency = (MILLISECOND, 20 * MILLISECOND);
    config.network.disk_latency = (0, 8 * MILLISECOND);
    config.network.loss = 10_000;
    let mut chaos = Chaos::new(config, seed, AllowedFaults::ALL);
    chaos.request_ppm = 0;
    chaos.mean_interval = 200 * MILLISECOND;
    chaos.run(1_000_000);
    chaos.report("recipe");
    chaos.assert_no_violations();
    chaos.recover(120 * SECOND);
    chaos.assert_no_violations();
    assert!(!chaos.world.sim().facts().has_rival_claims());
    assert!(chaos.world.sim().facts().has_followed_leader(), "no leader after recovery");
}

#[test]
fn a_million_events_with_three_contenders() {
    run_random_faults(3, 5, RecipeSettings::quick());
}

#[test]
fn a_million_events_with_five_contenders_watching_one_znode() {
    let settings = RecipeSettings { lead_until_lost: true, client_side_expiry: true, ..RecipeSettings::herd() };
    run_random_faults(5, 9, settings);
}
