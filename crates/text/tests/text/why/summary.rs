//! The short answer tells a failover in time order.

use super::helpers::{ask, inject, leader, open_sim, step_until};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Fault, FencingMode, Job, ProcessId, ResumeOrder, SECOND, Simulation, Target};
use conclave_text::why::Question;

/// Injects `fault` into the leader of a settled cluster, in the middle of a task. Returns that leader.
fn fail_leader(sim: &mut dyn Simulation, fault: fn(Target) -> Fault) -> ProcessId {
    sim.run_until(5 * SECOND);
    step_until(sim, "a task", |sim| leader(sim).is_some_and(|node| sim.node(node).work().task().is_some()));
    let old = leader(sim).expect("a leader");
    inject(sim, fault(Target::Process(old)));
    old
}

fn wait_for_successor(sim: &mut dyn Simulation, old: ProcessId) -> ProcessId {
    step_until(sim, "a sale", |sim| sim.store().ledger.back().is_some_and(|row| row.writer != old));
    leader(sim).expect("a leader")
}

#[test]
fn a_failover_starts_with_the_crash_and_ends_with_the_winner() {
    for id in Algorithm::all().map(Algorithm::id) {
        let mut sim = open_sim(id, |scenario| scenario.workload.job = Job::Database);
        let old = fail_leader(sim.as_mut(), Fault::Crash);
        let crash = format!("Leader {old} crashed.");
        assert_eq!(ask(sim.as_ref(), id, Question::Headline).summary[0], crash, "{id}");
        let new = wait_for_successor(sim.as_mut(), old);
        let summary = ask(sim.as_ref(), id, Question::Headline).summary;
        assert!(summary[0] == crash && summary[1..].concat().contains(&new.to_string()), "{id}: {summary:?}");
        inject(sim.as_mut(), Fault::Heal);
        assert_eq!(ask(sim.as_ref(), id, Question::Leader(new)).summary[0], crash, "{id}");
    }
}

#[test]
fn a_stale_write_is_told_as_the_pause_the_takeover_and_the_result() {
    for id in Algorithm::all().map(Algorithm::id) {
        for (fencing, result) in [(FencingMode::Off, "both sold seat"), (FencingMode::On, "the store rejected")] {
            let mut sim = open_sim(id, |scenario| {
                *scenario = scenario.clone().with_fencing_and_tokens();
                (scenario.workload.job, scenario.store.fencing) = (Job::Database, fencing);
            });
            let old = fail_leader(sim.as_mut(), Fault::Pause);
            let new = wait_for_successor(sim.as_mut(), old);
            let assert_ends_with = |sim: &dyn Simulation, result: &str| {
                let summary = ask(sim, id, Question::Headline).summary;
                for (index, part) in
                    [&format!("{old} was paused"), &format!("{new} took over"), result].iter().enumerate()
                {
                    assert!(summary[index].contains(part), "{id}: {summary:?}");
                }
            };
            assert_ends_with(sim.as_ref(), "still thinks");
            inject(sim.as_mut(), Fault::Resume(Target::Process(old), ResumeOrder::TimersFirst));
            step_until(sim.as_mut(), "the write", |sim| sim.store().stats.rejected + sim.store().stats.corrupted > 0);
            assert_ends_with(sim.as_ref(), result);
        }
    }
}
