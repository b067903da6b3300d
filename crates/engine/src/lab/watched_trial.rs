//! Prepares one run of an experiment for someone to watch.

use super::experiment::Case;
use super::trial::{Counters, TrialResult, TrialRunner};
use crate::playback::{NextStep, Recording, Scheduler};
use crate::scenarios::{Entry, Scenario, ScenarioError};
use crate::sim::{Fault, Micros};

pub struct WatchedTrial {
    pub scenario: Scenario,
    pub result: TrialResult,
}

impl WatchedTrial {
    /// Experiments use a `heal` that heals nothing to mark a moment, such as the end of the warmup. A viewer would take
    /// it for a fault, so the scenario leaves it out, provided that the run stays the same.
    ///
    /// # Errors
    /// Fails if the scenario is invalid.
    pub fn new(case: &Case, seed: u64) -> Result<WatchedTrial, ScenarioError> {
        let result = TrialRunner::new(case)?.run(seed);
        let scenario = Scenario { seed, ..case.scenario.clone() };
        if !scenario.script.iter().any(|entry| entry.action == Fault::Heal) {
            return Ok(WatchedTrial { scenario, result });
        }
        let until = result.started_at.saturating_add(case.plan.limit);
        let original = Replay::new(&scenario, case, until)?;
        let is_complete = original.entries_run == scenario.script.len();
        let has_markers = original.script.len() < original.entries_run;
        let cleaned = Scenario { script: original.script, ..scenario.clone() };
        let can_clean = is_complete && has_markers && Replay::new(&cleaned, case, until)?.end == original.end;
        Ok(WatchedTrial { scenario: if can_clean { cleaned } else { scenario }, result })
    }
}

struct Replay {
    /// The entries that ran, each at its exact time, except for those that healed nothing.
    script: Vec<Entry>,
    entries_run: usize,
    end: Counters,
}

impl Replay {
    fn new(scenario: &Scenario, case: &Case, until: Micros) -> Result<Replay, ScenarioError> {
        let mut sim = scenario.open()?;
        sim.set_invariant_checks(false);
        sim.enable_history(1);
        let mut scheduler = Scheduler::new(&Recording::new(scenario.clone()));
        let mut script = Vec::new();
        let mut entries_run = 0;
        while let Some(next) = scheduler.peek(sim.as_ref(), &[]).filter(|&(at, _)| at <= until) {
            scheduler.execute(sim.as_mut(), &[], next);
            let (at, NextStep::Script(index)) = next else { continue };
            entries_run += 1;
            let action = &scenario.script[index].action;
            if *action != Fault::Heal || sim.current_action().is_some() {
                script.push(Entry::at(at, action.clone()));
            }
        }
        sim.advance_to(until);
        Ok(Replay { script, entries_run, end: Counters::capture(sim.as_ref(), &case.plan) })
    }
}
