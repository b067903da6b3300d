//! Runs a recording without a `Player`, for the CLI, the lab and tests.

use super::player::Moment;
use super::recording::UserAction;
use super::scheduler::Scheduler;
use crate::sim::{Changes, Micros, Simulation};

/// Runs the simulation, with its script and the recorded user `actions`, and advances the clock to time `until`. Calls
/// `should_continue` after each step, and stops early if it returns false.
pub fn run(
    simulation: &mut dyn Simulation,
    scheduler: &mut Scheduler,
    actions: &[UserAction],
    until: Micros,
    should_continue: impl FnMut(&dyn Simulation) -> bool,
) -> Changes {
    run_to(simulation, scheduler, actions, Moment { at: until, steps: u64::MAX }, should_continue)
}

/// Runs the simulation to the exact time and step count in `until`, or until `should_continue` is false after a step.
pub fn run_to(
    simulation: &mut dyn Simulation,
    scheduler: &mut Scheduler,
    actions: &[UserAction],
    until: Moment,
    mut should_continue: impl FnMut(&dyn Simulation) -> bool,
) -> Changes {
    let mut changes = Changes::default();
    loop {
        let next = scheduler.peek(simulation, actions);
        match next.filter(|&(due, _)| until.includes(due, scheduler.steps)) {
            Some(next) => changes.merge(scheduler.execute(simulation, actions, next)),
            None => {
                // Do not advance the clock past a pending step.
                let end = next.map_or(until.at, |(due, _)| due.min(until.at)).max(simulation.now());
                simulation.advance_to(end);
                return changes;
            }
        }
        if !should_continue(simulation) {
            return changes;
        }
    }
}

/// Runs a simulation without user actions until it has taken `steps` in all, and advances the clock to its next step.
pub fn run_steps(simulation: &mut dyn Simulation, scheduler: &mut Scheduler, steps: u64) {
    while let Some(next) = scheduler.peek(simulation, &[]) {
        if scheduler.steps >= steps {
            return simulation.advance_to(next.0.max(simulation.now()));
        }
        scheduler.execute(simulation, &[], next);
    }
}

/// Runs the simulation to time `until` without a per-step callback, bypassing the scheduler between actions for speed.
pub fn run_fast(
    simulation: &mut dyn Simulation,
    scheduler: &mut Scheduler,
    actions: &[UserAction],
    until: Micros,
) -> Changes {
    let mut changes = Changes::default();
    loop {
        if let Some(horizon) = scheduler.free_run_until(actions, until).filter(|&horizon| horizon > simulation.now()) {
            changes.merge(simulation.run_until(horizon));
        }
        match scheduler.peek(simulation, actions).filter(|&(at, _)| at <= until) {
            Some(next) => changes.merge(scheduler.execute(simulation, actions, next)),
            None => break,
        }
    }
    simulation.advance_to(until);
    changes
}
