//! Tells the run behind a cell of the scorecard.

use super::{Cell, Choices, Failure, FailureRun};
use crate::design::explanation::{account_row, item_kind, why_it_won};
use crate::design::trial::count_items;
use crate::design::{Beat, Design, Target, Trial, TrialError};
use crate::lesson::walkthrough::WalkthroughError;
use conclave_engine::accounts::failover::Failover;
use conclave_engine::playback::{Scheduler, headless};
use conclave_engine::scenarios::Trigger;
use conclave_engine::sim::facts::Tenure;
use conclave_engine::sim::{CompactSort, DEFAULT_CAPACITY, Micros, Simulation};
use conclave_text::failover::RowKind;
use conclave_text::{Words, t, with_names};
use std::sync::Arc;

impl Design {
    /// The run in which `cell` got its score. Its verdict explains that score.
    ///
    /// # Errors
    /// The choices or the failure don't make a valid scenario.
    pub fn worst_run(
        &self,
        choices: &Choices,
        failure: &Failure,
        target: &Target,
        cell: Cell,
    ) -> Result<Trial, TrialError> {
        let run = failure.starting_at(cell.starts_at, self.faulty_run(choices, failure)?);
        let mut sim =
            run.recording.scenario.open_with_history(DEFAULT_CAPACITY).map_err(WalkthroughError::InvalidScenario)?;
        headless::run_fast(sim.as_mut(), &mut Scheduler::new(&run.recording), &[], run.ends_at);
        let sim = sim.as_ref();
        let words = Words::for_scenario(&run.recording.scenario);
        let captions = self.scorecard.script(choices, failure).into_iter().flat_map(|script| &script.captions);
        let faults = action_times(&run).into_iter().zip(captions).map(|(at, caption)| Beat::new(at, caption));
        let mut beats: Vec<Beat> = faults.chain(takeovers(&words, sim, run.starts_at)).collect();
        beats.sort_compactly_by_key(|beat| beat.at);
        beats.dedup_by(|later, earlier| {
            let is_same_moment = later.at == earlier.at;
            if is_same_moment {
                earlier.caption = format!("{} {}", earlier.caption, later.caption);
            }
            is_same_moment
        });
        Ok(Trial {
            from: self.from.0,
            beats,
            end: Beat::new(run.ends_at, &target.measure.explain(&words, sim)),
            result: cell.format(target.measure),
            item_count: count_items(sim),
            errors: Vec::new(),
            recording: run.recording,
        })
    }
}

/// The distinct moments at which the run's script acts.
fn action_times(run: &FailureRun) -> Vec<Micros> {
    let mut times = vec![run.starts_at];
    for entry in &run.recording.scenario.script {
        if let Trigger::After(delay @ 1.., _) = entry.trigger {
            times.push(times[times.len() - 1] + delay);
        }
    }
    times
}

/// After `from`, a beat for each leader whose loss is detected and for each new one. Empty if the design ignores them.
fn takeovers(words: &Words, sim: &dyn Simulation, from: Micros) -> Vec<Beat> {
    if sim.workload().runs_everywhere {
        return Vec::new();
    }
    let changes = sim.facts().tenures().windows(2).filter(|pair| pair[1].from > from);
    let beat = |pair: &[Tenure]| {
        let node = pair[1].process;
        let caption = t!("scorecard-takeover", kind = item_kind(sim), node, is_again = pair[0].process == node);
        let reason = why_it_won(words, sim, &pair[1]).unwrap_or_default();
        Beat::new(pair[1].from, with_names(sim, format!("{caption} {reason}")).trim_end())
    };
    let detection = |failover: &Arc<Failover>| {
        let row = account_row(words, sim, failover, RowKind::Detection)?;
        Some(Beat::new(row.mark?.at, &row.in_full()))
    };
    let detections =
        sim.accounts().failovers().iter().filter(|failover| failover.began.at >= from).filter_map(detection);
    detections.chain(changes.map(beat)).collect()
}
