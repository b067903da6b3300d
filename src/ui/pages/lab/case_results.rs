//! The metric values collected for one case of an experiment.

/// Trial results for one case (one configuration in an experiment), in arrival order. `metrics[m][i]` is the value of
/// metric `m` for `seeds[i]`.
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

    /// Returns the lowest seed whose trial measured `value` for the metric at index `metric`.
    pub fn find_seed(&self, metric: usize, value: u64) -> Option<u64> {
        let matches = self.values(metric).iter().zip(&self.seeds).filter(|&(&other, _)| other == value);
        matches.map(|(_, &seed)| seed).min()
    }
}
