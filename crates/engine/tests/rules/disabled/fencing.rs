//! Fencing with a rule disabled. The faulty store modes that users can select are covered by the fencing scenario
//! tests.

use conclave_engine::playback::headless;
use conclave_engine::playback::recording::Recording;
use conclave_engine::playback::scheduler::Scheduler;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::sim::fencing::store::{FencingMode, WriteOutcome};
use conclave_engine::sim::simulation::Simulation;
use conclave_engine::sim::time::SECOND;

/// A new leader raises the fence and reads, and then the old leader's delayed write arrives (F-4).
fn race(fencing: FencingMode) -> Box<dyn Simulation> {
    let mut scenario = BuiltinScenario::by_id("raft-read-then-write").expect("a built-in scenario").scenario();
    scenario.workload.raise_fence = true;
    scenario.store.fencing = fencing;
    let mut simulation = scenario.open_with_history(1 << 20).expect("a valid scenario");
    headless::run(simulation.as_mut(), &mut Scheduler::new(&Recording::new(scenario)), &[], 25 * SECOND, |_| true);
    simulation
}

#[test]
fn fence_on_one_resource_does_not_protect_another() {
    let baseline = race(FencingMode::On);
    let store = &baseline.kernel().store;
    assert_eq!(
        (store.stats.lost_updates, store.stats.rejected),
        (0, 1),
        "the fenced resource rejects the delayed write"
    );

    let unfenced = race(FencingMode::RaisedElsewhere);
    let store = &unfenced.kernel().store;
    assert_eq!((store.stats.lost_updates, store.stats.rejected), (1, 0), "`raised_elsewhere`: {:?}", store.stats);
    let overwritten = store.last_corruption.and_then(|row| row.conflict).expect("a lost write");
    assert_ne!(Some(overwritten.writer), store.last_corruption.map(|row| row.writer));
    let raised = unfenced.history().events().filter(|event| event.rule.is_some_and(|rule| rule.to_string() == "F-4"));
    assert!(raised.count() > 0, "the fence was raised and acknowledged");
    assert!(store.ledger.iter().all(|row| row.outcome != WriteOutcome::Rejected));
}
