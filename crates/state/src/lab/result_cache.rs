//! Caches the results of recent experiments, so that switching back doesn't rerun them.

use super::experiment_run::{ExperimentRun, RunPlan};

const MAX_ENTRIES: usize = 8;

/// Runs by their document: the serialized experiment, including any changed settings.
#[derive(Default)]
pub struct ResultCache(Vec<(String, ExperimentRun)>);

impl ResultCache {
    pub fn insert(&mut self, document: String, run: ExperimentRun) {
        self.0.retain(|(other, _)| *other != document);
        self.0.push((document, run));
        self.0.drain(..self.0.len().saturating_sub(MAX_ENTRIES));
    }

    pub fn take(&mut self, document: &str, plan: RunPlan) -> Option<ExperimentRun> {
        let index = self.0.iter().position(|(other, run)| other == document && run.plan() == plan)?;
        Some(self.0.remove(index).1)
    }
}
