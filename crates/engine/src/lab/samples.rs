//! Stores the metric values of an experiment and merges partial results.

use super::experiment::Experiment;
use std::fmt;

/// The measurements for one scenario of an experiment: one list per metric, ordered by seed.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct CaseSamples {
    pub metrics: Vec<Vec<u64>>,
}

/// The measurements for all scenarios of an experiment, over one range of seeds.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Samples {
    pub first_seed: u64,
    pub cases: Vec<CaseSamples>,
}

/// Error from merging two batches of experiment results. The string explains why they don't fit together.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MergeError(pub String);

impl fmt::Display for MergeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for MergeError {}

impl Samples {
    pub fn empty(experiment: &Experiment, first_seed: u64) -> Samples {
        let empty_case = CaseSamples { metrics: vec![Vec::new(); experiment.metrics.len()] };
        Samples { first_seed, cases: vec![empty_case; experiment.cases.len()] }
    }

    /// Number of seeds for which every scenario of the experiment has been run.
    pub fn trials(&self) -> u64 {
        let lengths = self.cases.iter().map(|case| case.metrics.first().map_or(0, Vec::len));
        lengths.min().unwrap_or(0) as u64
    }

    /// The measurements of one metric in the scenario at index `case`, one per seed. Empty if an index is out of range.
    pub fn values(&self, case: usize, metric: usize) -> &[u64] {
        self.cases.get(case).and_then(|case| case.metrics.get(metric)).map_or(&[], Vec::as_slice)
    }

    /// Appends one run's measurements, one per metric, to those of the scenario at index `case`.
    pub fn push(&mut self, case: usize, values: &[u64]) {
        if let Some(case) = self.cases.get_mut(case) {
            for (list, &value) in case.metrics.iter_mut().zip(values) {
                list.push(value);
            }
        }
    }

    /// Appends the samples for the next range of seeds.
    ///
    /// # Errors
    /// Fails if `other` has different cases or metrics, or does not start at the next seed.
    pub fn append(&mut self, other: &Samples) -> Result<(), MergeError> {
        let end = self.first_seed + self.trials();
        if other.first_seed != end {
            let start = other.first_seed;
            let message = format!("expected the rows to continue at seed {end}, but they start at seed {start}");
            return Err(MergeError(message));
        }
        let same_shape = self.cases.len() == other.cases.len()
            && self.cases.iter().zip(&other.cases).all(|(ours, theirs)| ours.metrics.len() == theirs.metrics.len());
        if !same_shape {
            return Err(MergeError("the rows come from different experiments".into()));
        }
        for (ours, theirs) in self.cases.iter_mut().zip(&other.cases) {
            for (list, extra) in ours.metrics.iter_mut().zip(&theirs.metrics) {
                list.extend_from_slice(extra);
            }
        }
        Ok(())
    }
}
