//! Finds a counterexample's point of no return by continuing it from many points with new seeds and no more faults.

use super::goal::Goal;
use super::monitored_run::MonitoredRun;
use crate::playback::{Recording, Scheduler};
use crate::scenarios::{Scenario, Trigger};
use crate::sim::{Micros, SECOND};

/// Number of rollouts (continuations with a new seed and no more faults) simulated from each sampled time in a run.
pub const ROLLOUTS: u32 = 16;
/// Number of evenly spaced times at which to estimate the likelihood of reaching the goal, besides those around each
/// fault.
const SAMPLE_TIMES: u64 = 24;
/// How long a rollout (a continuation with a new seed and no more faults) runs past the end of the original run.
const GRACE: Micros = 3 * SECOND;

/// How many of the `ROLLOUTS` reseeded continuations from time `at` reach the search goal without further faults.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Likelihood {
    pub at: Micros,
    pub hits: u32,
}

/// Estimates the likelihood of reaching `goal` at points from the start of the run to `end`.
pub fn estimate_likelihoods(scenario: &Scenario, goal: Goal, end: Micros) -> Vec<Likelihood> {
    let Ok(mut run) = MonitoredRun::new(scenario, goal) else { return Vec::new() };
    let unscripted = Scheduler::new(&Recording::new(Scenario { script: Vec::new(), ..scenario.clone() }));
    let mut times: Vec<Micros> = (0..SAMPLE_TIMES).map(|index| end * index / SAMPLE_TIMES).collect();
    for entry in &scenario.script {
        if let Trigger::At(at, _) = entry.trigger {
            times.extend([at.saturating_sub(1), at]);
        }
    }
    times.push(end);
    times.retain(|&at| at <= end);
    times.sort_unstable();
    times.dedup();
    let mut likelihoods = Vec::new();
    for at in times {
        run.run_until(at);
        let is_reached = run.reached_at.is_some();
        let is_hit = |&seed: &u32| reaches_goal(run.fork_with(&unscripted, seed.into()), end + GRACE);
        let hits = if is_reached { ROLLOUTS } else { (1..=ROLLOUTS).filter(is_hit).count() as u32 };
        likelihoods.push(Likelihood { at, hits });
    }
    likelihoods
}

fn reaches_goal(mut rollout: MonitoredRun, until: Micros) -> bool {
    rollout.run_until(until);
    rollout.reached_at.is_some()
}

/// The point of no return: the last sampled time from which some fault-free continuation avoided the goal, if any did.
pub fn turning_point(likelihoods: &[Likelihood]) -> Option<Micros> {
    likelihoods.iter().rfind(|likelihood| likelihood.hits < ROLLOUTS).map(|likelihood| likelihood.at)
}
