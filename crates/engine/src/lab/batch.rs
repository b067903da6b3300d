//! Runs one of an experiment's scenarios over a range of seeds. Callers split the seeds into batches to report progress.

use super::experiment::Experiment;
use super::trial::TrialRunner;
use crate::scenarios::ScenarioError;

/// Runs one of the experiment's cases (scenarios) with `count` consecutive seeds. Returns the measured values, ordered
/// by seed, then by metric.
///
/// # Errors
/// Fails if the scenario is invalid.
pub fn run_case(experiment: &Experiment, case: usize, first_seed: u64, count: u64) -> Result<Vec<u64>, ScenarioError> {
    let Some(case) = experiment.cases.get(case) else { return Ok(Vec::new()) };
    let mut runner = TrialRunner::for_metrics(case, &experiment.metrics)?;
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
