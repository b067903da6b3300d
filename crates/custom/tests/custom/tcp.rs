//! Users' scripts run over TCP.

use crate::{load, script};
use conclave_custom::first_failure;
use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::{Fault, Initiator, NetworkTransport, SECOND, Target};
use conclave_test_support::{sweep, tcp};

#[test]
fn random_runs_are_safe_ordered_and_repeatable() {
    let algorithm = load(include_str!("../../../../tests/compat/fixtures/f00c62f/custom/raft.js")).expect("valid code");
    for seed in 1..=sweep::size(1, 10) {
        tcp::check_random_run(algorithm, algorithm.presets()[0], seed);
    }
}

#[test]
fn the_backlog_of_a_partition_is_not_a_flood() {
    let tick = "node.broadcast({ type: 'Ping' }); node.setTimer('other', 10);";
    let mut scenario = Scenario { nodes: 4, ..Scenario::new(load(&script(tick, "", tick)).expect("valid code")) };
    scenario.network.transport = NetworkTransport::Tcp;
    let mut sim = scenario.open_with_history(100_000).expect("a valid scenario");
    for node in sim.topology().nodes() {
        sim.inject(Initiator::User, &Fault::Isolate(Target::Process(node)));
    }
    sim.run_until(10 * SECOND);
    assert!(sim.peak_undelivered() > 11_000 && first_failure(sim.as_ref()).is_none());
}
