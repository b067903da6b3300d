//! Fencing with a rule disabled. `runs/fencing_scenarios.rs` covers the faulty store modes that users can select.

use conclave_engine::sim::{FencingMode, SECOND, Simulation, WriteOutcome};
use conclave_test_support::scenario_run::{ScenarioRun, builtin_scenario};

/// A new leader raises the fence and reads, and then the old leader's delayed write arrives (F-4).
fn race(fencing: FencingMode) -> Box<dyn Simulation> {
    let mut scenario = builtin_scenario("raft-read-then-write");
    scenario.workload.raise_fence = true;
    scenario.store.fencing = fencing;
    let mut run = ScenarioRun::new(&scenario);
    run.run_until(25 * SECOND);
    run.sim
}

#[test]
fn fence_on_one_resource_does_not_protect_another() {
    let stats = race(FencingMode::On).store().stats;
    assert_eq!((stats.lost_updates, stats.rejected), (0, 1), "the fenced resource rejects the delayed write");

    let unfenced = race(FencingMode::RaisedElsewhere);
    let store = unfenced.store();
    assert_eq!((store.stats.lost_updates, store.stats.rejected), (1, 0), "`raised_elsewhere`: {:?}", store.stats);
    let overwritten = store.last_corruption.and_then(|row| row.conflict).expect("a lost write");
    assert_ne!(Some(overwritten.writer), store.last_corruption.map(|row| row.writer));
    let raised = unfenced.history().events().filter(|event| event.rule.is_some_and(|rule| rule.to_string() == "F-4"));
    assert!(raised.count() > 0, "the fence was raised and acknowledged");
    assert!(store.ledger.iter().all(|row| row.outcome != WriteOutcome::Rejected));
}
