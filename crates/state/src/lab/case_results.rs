//! The metric values collected for one case of an experiment.

/// Trial results for one case (one configuration in an experiment), in arrival order. `metrics[m][i]` is the value of
/// metric `m` for `seeds[i]`.
#[derive(Clone, Default)]
pub struct CaseResults {
    pub seeds: Vec<u64>,
    pub metrics: Vec<Vec<u64>>,
}

impl CaseResults {
    /// Adds trials with consecutive seeds. `values` holds one row of `metric_count` values per trial.
    pub fn append(&mut self, first_seed: u64, metric_count: usize, values: &[u64]) {
        self.metrics.resize(metric_count, Vec::new());
        for (row, seed) in values.chunks(metric_count).zip(first_seed..) {
            self.seeds.push(seed);
            for (metric, &value) in self.metrics.iter_mut().zip(row) {
                metric.push(value);
            }
        }
    }

    /// Each trial's values in seed order, up to the first gap, which a stopped experiment can leave.
    pub fn consecutive_rows(&self, first_seed: u64) -> impl Iterator<Item = Vec<u64>> {
        let mut order: Vec<usize> = (0..self.seeds.len()).collect();
        order.sort_by_key(|&index| self.seeds[index]);
        let trials = (first_seed..).zip(order).take_while(|&(seed, index)| self.seeds[index] == seed);
        trials.map(|(_, index)| self.metrics.iter().map(|metric| metric[index]).collect())
    }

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
