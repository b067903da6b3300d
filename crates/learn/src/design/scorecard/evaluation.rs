//! Runs a failure against a user's choices, and keeps the worst score for each target.

use super::{Choices, Failure, Scorecard, Script, timings};
use crate::design::trial::{keep_units_together, open};
use crate::design::{Design, Measure, Score, Target, TrialError, parse_scenario};
use conclave_engine::playback::{Recording, headless};
use conclave_engine::scenarios::Trigger;
use conclave_engine::sim::{Micros, SECOND};
use conclave_formats::document::with_overrides;
use conclave_text::t;

/// How much longer a run is played to find out whether a count is final.
const LOOKAHEAD: Micros = 30 * SECOND;

/// A failure at one of its timings.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FailureRun {
    pub recording: Recording,
    pub starts_at: Micros,
    pub ends_at: Micros,
}

/// A failure's results so far, with one cell for each target.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Row {
    pub cells: Vec<Cell>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Cell {
    pub score: Score,
    /// When the failure starts in the first run with this score.
    pub starts_at: Micros,
    /// Whether the score is a count that a longer run would raise.
    pub is_rising: bool,
}

impl Cell {
    pub fn format(self, measure: Measure) -> String {
        let score = measure.format_final(self.score);
        if self.is_rising { t!("scorecard-rising", count = score) } else { score }
    }
}

impl Design {
    /// The system with these choices and no fault, and the time from which it is at work.
    ///
    /// # Errors
    /// The choices don't make a valid scenario.
    pub fn healthy_run(&self, choices: &Choices) -> Result<(Recording, Micros), TrialError> {
        Ok((parse_scenario(&self.document(choices))?, self.from.0))
    }

    /// One run for each timing of `failure`. The caller passes them to `Row::record`, and can pause between them.
    ///
    /// # Errors
    /// The choices or the failure don't make a valid scenario.
    pub fn failure_runs(&self, choices: &Choices, failure: &Failure) -> Result<Vec<FailureRun>, TrialError> {
        let faulty = self.faulty_run(choices, failure)?;
        let mut healthy = faulty.clone();
        healthy.scenario.script.clear();
        let timings = timings::find(&healthy, self.from.0, self.scorecard.cycle.0, failure.before)?;
        Ok(timings.into_iter().map(|at| failure.starting_at(at, faulty.clone())).collect())
    }

    /// The system with these choices and the script of `failure`, whose start has yet to be set.
    pub(super) fn faulty_run(&self, choices: &Choices, failure: &Failure) -> Result<Recording, TrialError> {
        let script = self.scorecard.script(choices, failure).map(|script| &script.run);
        Ok(parse_scenario(&script.into_iter().fold(self.document(choices), with_overrides))?)
    }

    /// Evaluates `failure` without a pause.
    ///
    /// # Errors
    /// See `failure_runs`.
    pub fn row(&self, choices: &Choices, failure: &Failure) -> Result<Row, TrialError> {
        let mut row = Row::default();
        for run in self.failure_runs(choices, failure)? {
            row.record(&run, &self.scorecard.targets)?;
        }
        Ok(row)
    }
}

impl Row {
    /// Plays `run`, and keeps each score that is the worst so far.
    ///
    /// # Errors
    /// The run's scenario is invalid.
    pub fn record(&mut self, run: &FailureRun, targets: &[Target]) -> Result<(), TrialError> {
        let (mut sim, mut scheduler) = open(&run.recording)?;
        headless::run_fast(sim.as_mut(), &mut scheduler, &[], run.ends_at);
        let mut new_counts = Vec::new();
        for (index, target) in targets.iter().enumerate() {
            let score = target.measure.final_score(sim.as_ref());
            let cell = Cell { score, starts_at: run.starts_at, is_rising: false };
            match self.cells.get_mut(index) {
                Some(worst) if score > worst.score => *worst = cell,
                Some(_) => continue,
                None => self.cells.push(cell),
            }
            if !target.measure.is_time() && score.amount > 0 {
                new_counts.push(index);
            }
        }
        if new_counts.is_empty() {
            return Ok(());
        }
        headless::run_fast(sim.as_mut(), &mut scheduler, &[], run.ends_at + LOOKAHEAD);
        for index in new_counts {
            let cell = &mut self.cells[index];
            cell.is_rising = targets[index].measure.final_score(sim.as_ref()) > cell.score;
        }
        Ok(())
    }
}

impl Failure {
    pub(super) fn starting_at(&self, starts_at: Micros, mut recording: Recording) -> FailureRun {
        if let Some(entry) = recording.scenario.script.first_mut() {
            entry.trigger = Trigger::At(starts_at, starts_at);
        }
        FailureRun { recording, starts_at, ends_at: starts_at + self.lasts.0 }
    }
}

impl Scorecard {
    /// What happens in `failure`, in a few sentences.
    pub fn describe_failure(&self, choices: &Choices, failure: &Failure) -> String {
        self.script(choices, failure).map(|script| keep_units_together(&script.captions.join(" "))).unwrap_or_default()
    }

    pub(super) fn script<'a>(&self, choices: &Choices, failure: &'a Failure) -> Option<&'a Script> {
        failure.scripts.iter().find(|script| self.has(choices, &script.when))
    }
}
