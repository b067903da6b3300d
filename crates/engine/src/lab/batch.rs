//! Runs an experiment in small batches, so that the caller can report progress and cancel.

use super::experiment::Experiment;
use super::samples::Samples;
use super::trial::TrialRunner;
use crate::scenarios::ScenarioError;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Progress {
    pub done: u64,
    pub total: u64,
}

/// Runs one of the experiment's cases (scenarios) with `count` consecutive seeds. Returns the measured values, ordered
/// by seed, then by metric.
///
/// # Errors
/// Fails if the scenario is invalid.
pub fn run_case(experiment: &Experiment, case: usize, first_seed: u64, count: u64) -> Result<Vec<u64>, ScenarioError> {
    let Some(case) = experiment.cases.get(case) else { return Ok(Vec::new()) };
    let mut runner = TrialRunner::new(case)?;
    Ok(run_seeds(&mut runner, experiment, first_seed, count))
}

/// Runs the scenario in `runner` with `count` consecutive seeds. Returns the measured values, ordered by seed, then by
/// metric.
pub fn run_seeds(runner: &mut TrialRunner, experiment: &Experiment, first_seed: u64, count: u64) -> Vec<u64> {
    let mut values = Vec::with_capacity(count as usize * experiment.metrics.len());
    for seed in first_seed..first_seed.saturating_add(count) {
        let result = runner.run(seed);
        values.extend(experiment.metrics.iter().map(|&metric| result.value(metric)));
    }
    values
}

/// Runs a whole experiment incrementally on one thread.
pub struct Batch<'a> {
    experiment: &'a Experiment,
    runners: Vec<TrialRunner>,
    samples: Samples,
    /// Number of simulation runs completed. Every scenario runs with one seed before the next seed starts.
    done: u64,
    total: u64,
}

impl<'a> Batch<'a> {
    /// Prepares to run each of the experiment's scenarios with `trials` seeds, starting at `first_seed`.
    ///
    /// # Errors
    /// Fails if a scenario is invalid.
    pub fn new(experiment: &'a Experiment, first_seed: u64, trials: u64) -> Result<Batch<'a>, ScenarioError> {
        let runners = experiment.cases.iter().map(TrialRunner::new).collect::<Result<Vec<_>, _>>()?;
        let total = trials * runners.len() as u64;
        Ok(Batch { experiment, runners, samples: Samples::empty(experiment, first_seed), done: 0, total })
    }

    /// Runs up to `max_trials` more trials (one scenario with one seed each) and returns the overall progress.
    pub fn run(&mut self, max_trials: u64) -> Progress {
        let cases = self.runners.len() as u64;
        for _ in 0..max_trials.min(self.total - self.done) {
            let (case, seed) = ((self.done % cases) as usize, self.samples.first_seed + self.done / cases);
            let values = run_seeds(&mut self.runners[case], self.experiment, seed, 1);
            self.samples.push(case, &values);
            self.done += 1;
        }
        Progress { done: self.done, total: self.total }
    }

    pub fn samples(&self) -> &Samples {
        &self.samples
    }
}
