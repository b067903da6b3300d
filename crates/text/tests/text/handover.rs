//! The headline follows each step of a failover in the algorithms that count no votes.

use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{DEFAULT_CAPACITY, Fault, Initiator, ProcessId, SECOND, Target, Value};
use conclave_test_support::scenario_run::with_setting;
use conclave_text::Words;
use conclave_text::headline::headline;

/// The old leader, the new leader, and the headline's details after each step from `fault` until the new one leads.
fn fail_over(protocol: &str, fault: fn(Target) -> Fault) -> (ProcessId, ProcessId, Vec<String>) {
    let mut sim = Scenario::new(Algorithm::by_id(protocol).expect("known algorithm"))
        .open_with_history(DEFAULT_CAPACITY)
        .expect("valid scenario");
    sim.run_until(5 * SECOND);
    let old = sim.leader().expect("a leader");
    sim.inject(Initiator::User, &fault(Target::Leader));
    let mut details = Vec::new();
    loop {
        assert!(sim.now() < 60 * SECOND, "{protocol}: no successor");
        sim.step();
        details.push(headline(&Words::for_algorithm(protocol), sim.as_ref()).details);
        let latest = sim.facts().tenures().last().expect("a tenure").process;
        if latest != old {
            details.dedup();
            return (old, latest, details);
        }
    }
}

/// Asserts that the last entries of `details` contain the `expected` phrases, in order and with nothing in between.
fn assert_ends_with(details: &[String], expected: &[&str]) {
    let last = &details[details.len().saturating_sub(expected.len())..];
    let matches = last.iter().zip(expected).filter(|(actual, phrase)| actual.contains(**phrase));
    assert_eq!(matches.count(), expected.len(), "expected {expected:#?} in {last:#?}");
}

#[test]
fn lease_handover_shows_the_write_and_its_reply() {
    let (old, new, details) = fail_over("lease", Fault::Crash);
    let (expired, granted) = (format!("{old}'s lease has expired."), format!("{new}'s compare-and-set succeeded."));
    assert_ends_with(&details, &["haven't noticed", &expired, &granted, "was the first to acquire it"]);
}

#[test]
fn kafka_handover_shows_the_appointment_before_it_arrives() {
    let (_, new, details) = fail_over("appointed", Fault::Crash);
    assert_ends_with(
        &details,
        &["looks for a successor", &format!("has appointed {new} for epoch 2."), "controller picked"],
    );
}

#[test]
fn kafka_says_which_broker_an_offline_partition_needs_and_why_it_won() {
    let [n1, n2] = [1, 2].map(|node| Target::Process(ProcessId::Node(node)));
    // N2 is isolated, then the leader crashes. The `faults` follow at 7 s.
    let details = |settings: &[(&str, Value)], faults: &[Fault]| {
        let scenario = Scenario { nodes: 2, ..Scenario::new(Algorithm::by_id("appointed").expect("Kafka")) };
        let scenario = settings.iter().fold(scenario, |scenario, &(id, value)| with_setting(scenario, id, value));
        let mut sim = scenario.open_with_history(DEFAULT_CAPACITY).expect("valid scenario");
        for (seconds, faults) in [(1, &[Fault::Isolate(n2)][..]), (4, &[Fault::Crash(n1)]), (7, faults)] {
            sim.run_until(seconds * SECOND);
            for fault in faults {
                sim.inject(Initiator::User, fault);
            }
        }
        sim.run_until(8 * SECOND);
        headline(&Words::for_algorithm("appointed"), sim.as_ref()).details
    };
    let (elr, unclean, min_1) =
        (("elr", Value::Bool(true)), ("unclean", Value::Bool(true)), ("min_insync", Value::Count(1)));
    let restart_n2 = [Fault::Crash(n2), Fault::Heal, Fault::Restart(n2)];
    let both_restart = [Fault::Crash(n2), Fault::Heal, Fault::Restart(n2), Fault::Restart(n1)];
    for (actual, expected) in [
        (details(&[], &[Fault::Heal]), "offline until N1, the last in-sync replica, returns"),
        (details(&[unclean], &[]), "will appoint the first one that returns"),
        (details(&[elr], &[]), "no eligible leader replica (ELR: N1 and N2)"),
        (details(&[elr], &[Fault::Restart(n1)]), "no eligible leader replica (ELR: N2)"),
        (details(&[elr], &restart_n2), "no eligible leader replica (ELR: N1)"),
        (details(&[elr], &[Fault::Heal]), "picked N2, an eligible leader replica (ELR)"),
        (details(&[elr], &both_restart), "picked N1, the last known leader"),
        (details(&[elr, min_1], &[Fault::Restart(n1)]), "picked N1, the last known leader"),
    ] {
        assert!(actual.contains(expected), "expected `{expected}` in `{actual}`");
    }
}

#[test]
fn zookeeper_handover_shows_the_watch_and_the_listing() {
    let (old, new, details) = fail_over("zookeeper", Fault::Crash);
    let (expired, fired) = (format!("{old}'s session expired"), format!("{new}'s watch fired."));
    assert_ends_with(&details, &["haven't noticed", &expired, &fired, "grows with each new leader."]);
}

#[test]
fn zookeeper_split_brain_names_the_expired_session() {
    let (old, _, details) = fail_over("zookeeper", Fault::Pause);
    assert_ends_with(&details, &[&format!("{old} is paused, so it doesn't know that its session expired")]);
}

#[test]
fn bully_separates_answered_candidates() {
    let (_, _, details) = fail_over("bully", Fault::Crash);
    assert_ends_with(&details, &["got an OK and await the winner. N4 has no OK yet.", "N4 won"]);
}

#[test]
fn ring_candidates_are_called_participants() {
    let (_, _, details) = fail_over("ring", Fault::Crash);
    assert_ends_with(&details, &["are participants.", "N4 had the highest ID"]);
}
