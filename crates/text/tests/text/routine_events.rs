//! A healthy cluster produces only routine events, which the condensed event log hides.

use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{DEFAULT_CAPACITY, SECOND};
use conclave_text::{Words, describe_event};

#[test]
fn healthy_cluster_produces_only_routine_events() {
    for algorithm in Algorithm::all() {
        let mut sim = Scenario::default_view(algorithm).open().expect("valid scenario");
        sim.enable_history(DEFAULT_CAPACITY);
        sim.run_until(20 * SECOND);
        let settled = sim.event_count();
        sim.run_until(30 * SECOND);
        let words = Words::for_algorithm(algorithm.id());
        let events = sim.history().events().filter(|event| event.id >= settled);
        let mut notable: Vec<String> = events
            .map(|event| describe_event(&words, &*sim, event))
            .filter(|line| !line.routine)
            .map(|line| line.text)
            .collect();
        assert!(sim.event_count() > settled, "{} produced no events", algorithm.id());
        // Lease renewals are shown on purpose, because they are the core of that protocol.
        notable.retain(|line| {
            !line.contains("compare-and-set request to write version") && !line.contains("its write of version")
        });
        notable.sort();
        notable.dedup();
        assert_eq!(notable, Vec::<String>::new(), "{}", algorithm.id());
    }
}
