//! The metric values collected for one case of an experiment.

/// The results of one case in arrival order. Each list in `metrics` is parallel to `seeds`.
#[derive(Clone, Default)]
pub struct CaseResults {
    pub seeds: Vec<u64>,
    pub metrics: Vec<Vec<u64>>,
}

impl CaseResults {
    pub fn values(&self, metric: usize) -> &[u64] {
        self.metrics.get(metric).map_or(&[], Vec::as_slice)
    }

    pub fn truncated(&self, max_len: usize) -> CaseResults {
        let prefix = |list: &Vec<u64>| list[..list.len().min(max_len)].to_vec();
        CaseResults { seeds: prefix(&self.seeds), metrics: self.metrics.iter().map(prefix).collect() }
    }

    /// Returns the lowest seed that produced `value`.
    pub fn find_seed(&self, metric: usize, value: u64) -> Option<u64> {
        let matches = self.values(metric).iter().zip(&self.seeds).filter(|&(&other, _)| other == value);
        matches.map(|(_, &seed)| seed).min()
    }
}
