//! A client's write to Patroni, without an app.

use conclave_engine::playback::player::Player;
use conclave_engine::sim::facts::Fate;
use conclave_engine::sim::{RequestOutcome, SECOND, Simulation};
use conclave_test_support::scenario_run::open_document;

fn run(settings: &str, script: &str, seconds: u64) -> Player {
    let mut player = open_document(&format!(
        "algorithm: lease\nnodes: 3\nfirst_leader: 1\nsettings: {{preset: patroni, {settings}}}\nscript: [{script}]"
    ));
    player.advance(seconds * SECOND);
    player
}

fn outcomes(sim: &dyn Simulation) -> Vec<RequestOutcome> {
    sim.clients().all().map(|(_, request)| request.outcome).collect()
}

#[test]
fn the_primary_confirms_a_write_and_a_replica_refuses_it() {
    let player = run("", "{at: 25s, request: x=1, to: 1}, {at: 26s, request: x=2, to: 2}", 27);
    assert!(matches!(outcomes(player.sim())[..], [RequestOutcome::Written { .. }, RequestOutcome::Rejected]));
}

#[test]
fn a_replicated_write_survives_a_failover_and_an_unreplicated_one_is_lost() {
    let script = "{at: 21s, request: x=1, to: 1}, {at: 22s, isolate: 1}, {at: 23s, request: x=2, to: 1}";
    let player = run("", script, 90);
    let fates: Vec<Fate> = player.sim().facts().writes().requests.iter().map(|write| write.fate).collect();
    assert_eq!(fates, [Fate::Committed, Fate::Lost]);
    assert_eq!(player.sim().facts().lost_writes().len(), 1);
}

#[test]
fn a_synchronous_primary_confirms_nothing_that_a_failover_loses() {
    let script = "{at: 31s, request: x=1, to: 1}, {at: 32s, isolate: 1}, {at: 33s, request: x=2, to: 1}";
    let player = run("synchronous_mode: true", script, 100);
    assert!(matches!(outcomes(player.sim())[..], [RequestOutcome::Written { .. }, RequestOutcome::Unknown]));
    assert!(player.sim().facts().lost_writes().is_empty());
}

#[test]
fn compare_wal_selects_patroni_in_any_preset() {
    let file = "{algorithm: lease, nodes: 3, settings: {compare_wal: true}, script: [{at: 5s, request: x=1}]}";
    assert_eq!(conclave_test_support::run_summary::play(file, 6_000).number("requests.written"), 1);
}
