//! What a user who breaks a system design is told.

use crate::designs::{design, designs};
use conclave_engine::playback::SeekTarget;
use conclave_engine::sim::{Fault, SECOND, Target};
use conclave_formats::replay::replay_until;
use conclave_learn::design_faults::{Outcome, WorkStep};
use conclave_test_support::scenario_run::open_document;

fn safety_after_crash(id: &str, option: usize, step: WorkStep) -> String {
    let trial = design(id).trial(3, option).unwrap();
    let mut player = replay_until(&trial.without_fault(), SeekTarget::At(trial.from)).unwrap();
    let node = step.play_until(&mut player).unwrap();
    player.apply_action(Fault::Crash(Target::Process(node)));
    assert!(!Outcome::of(player.sim()).progress.holds);
    player.advance(40 * SECOND);
    let outcome = Outcome::of(player.sim());
    assert!(outcome.progress.holds);
    outcome.safety.reason
}

#[test]
fn an_aimed_crash_hits_its_gap() {
    for (id, option, step, expected) in [
        ("scheduler", 0, WorkStep::Claim, "No customer was billed twice"),
        ("scheduler", 0, WorkStep::Send, "Run 1 was claimed but not sent"),
        ("scheduler", 1, WorkStep::Record, "repeated run 1, and no idempotency key"),
        ("scheduler", 2, WorkStep::Record, "repeated run 1, and the idempotency key"),
        ("lock-service", 0, WorkStep::Charge, "No customer was billed twice"),
        ("lock-service", 0, WorkStep::Record, "worker-2 repeated payment 2, and no idempotency key"),
    ] {
        let reason = safety_after_crash(id, option, step);
        assert!(reason.contains(expected), "{id} {option} {step:?}: {reason}");
    }
}

#[test]
fn a_leader_without_its_table_stalls_the_system() {
    let mut player = open_document(
        "algorithm: lease\nnodes: 3\nwork: { job: invoices, pace: 5s }\nscript: [{ at: 7s, cut: { from: leader, to: store } }]",
    );
    player.advance(40 * SECOND);
    let progress = Outcome::of(player.sim()).progress;
    assert!(!progress.holds && progress.reason.contains("can't write to the table, and no other"), "{progress:?}");
}

#[test]
fn the_outcome_agrees_with_each_option() {
    for design in designs() {
        for (index, part) in design.parts.iter().enumerate() {
            for trial in (0..part.options.len()).map(|option| design.trial(index, option).unwrap()) {
                let player = replay_until(&trial.recording, SeekTarget::At(trial.result.at)).unwrap();
                let outcome = Outcome::of(player.sim());
                assert_eq!(outcome.safety.holds && outcome.progress.holds, !trial.is_harmful, "{outcome:?}");
            }
        }
    }
}

#[test]
fn lost_orders_are_not_blamed_on_a_primary_that_is_down() {
    let mut player = open_document(&conclave_test_support::repo::read("docs/examples/app.yaml"));
    player.advance(55 * SECOND);
    (1..=3).for_each(|node| _ = player.apply_action(Fault::Crash(conclave_test_support::cluster::target(node))));
    assert_eq!(Outcome::of(player.sim()).safety.reason, "The database has lost 10 confirmed orders.");
}
