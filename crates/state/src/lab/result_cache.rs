//! Caches the results of recent experiments, so that switching back doesn't rerun them.

use super::case_results::CaseResults;
use conclave_engine::lab::job_scheduler::Progress;

pub struct CachedResults {
    /// The cache key: the serialized experiment, including any changed settings.
    pub document: String,
    pub results: Vec<CaseResults>,
    pub progress: Progress,
    pub first_seed: u64,
    pub trials: u64,
    /// The seed range to put in the URL for these results. `None` if they come from the short automatic preview.
    pub seeds: Option<(u64, u64)>,
}

const MAX_ENTRIES: usize = 8;

#[derive(Default)]
pub struct ResultCache(Vec<CachedResults>);

impl ResultCache {
    pub fn insert(&mut self, entry: CachedResults) {
        self.0.retain(|other| other.document != entry.document);
        self.0.push(entry);
        self.0.drain(..self.0.len().saturating_sub(MAX_ENTRIES));
    }

    pub fn take(&mut self, document: &str) -> Option<CachedResults> {
        let index = self.0.iter().position(|entry| entry.document == document)?;
        Some(self.0.remove(index))
    }
}
