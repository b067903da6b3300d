//! Summary statistics for one metric of one case.

use super::metric::{CENSORED, Metric, NOT_STARTED, Unit};
use super::statistics::{self, Interval};

/// The quantiles that an experiment reports for a metric, in thousandths (500 is the median).
pub const QUANTILES: [u64; 7] = [50, 250, 500, 750, 900, 990, 999];

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Summary {
    /// Number of runs summarized. Excludes runs that never reached the script entry that starts measurement.
    pub runs: u64,
    /// Number of `runs` that hit the time limit before the measured event occurred.
    pub censored: u64,
    /// Number of runs excluded because measurement never started.
    pub not_started: u64,
    /// Mean over the runs that produced a value within the time limit, in thousandths of the metric's unit.
    pub mean: Option<u64>,
    pub min: Option<u64>,
    /// The largest value among the runs that produced one within the time limit.
    pub max: Option<u64>,
    /// The metric's value at each quantile in `QUANTILES`, or `None` where it falls on a run that hit the time limit.
    pub quantiles: [Option<u64>; QUANTILES.len()],
    /// 95% confidence interval for the median.
    pub median_interval: Option<Interval>,
    /// 95% confidence interval for the fraction of runs in which a boolean metric is true, in parts per million.
    pub proportion_interval: Option<(u64, u64)>,
}

impl Summary {
    pub fn new(metric: Metric, values: &[u64]) -> Summary {
        let sorted = sorted_values(values);
        let uncensored = &sorted[..sorted.partition_point(|&value| value < CENSORED)];
        let is_boolean = metric.unit() == Unit::Boolean;
        let hits = uncensored.iter().filter(|&&value| value > 0).count() as u64;
        Summary {
            runs: sorted.len() as u64,
            censored: (sorted.len() - uncensored.len()) as u64,
            not_started: (values.len() - sorted.len()) as u64,
            mean: statistics::mean_thousandths(uncensored.iter().copied()),
            min: uncensored.first().copied(),
            max: uncensored.last().copied(),
            quantiles: QUANTILES.map(|permille| statistics::quantile(&sorted, permille)),
            median_interval: statistics::quantile_interval(&sorted, 500),
            proportion_interval: is_boolean.then(|| statistics::wilson_interval(hits, uncensored.len() as u64)),
        }
    }

    pub fn median(&self) -> Option<u64> {
        self.quantile(500)
    }

    /// The metric's value at a quantile given in thousandths (500 is the median). `None` if the quantile is not in
    /// `QUANTILES` or falls on a run that hit the time limit.
    pub fn quantile(&self, permille: u64) -> Option<u64> {
        let index = QUANTILES.iter().position(|&candidate| candidate == permille)?;
        self.quantiles[index]
    }
}

/// Sorts measurements in ascending order, with runs that hit the time limit last. Drops `NOT_STARTED` runs.
pub fn sorted_values(values: &[u64]) -> Vec<u64> {
    let mut sorted: Vec<u64> = values.iter().copied().filter(|&value| value != NOT_STARTED).collect();
    sorted.sort_unstable();
    sorted
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_censored_runs_but_not_unstarted_ones() {
        let summary = Summary::new(Metric::NewLeader, &[30, CENSORED, 10, NOT_STARTED, 20]);
        assert_eq!((summary.runs, summary.censored, summary.not_started), (4, 1, 1));
        assert_eq!((summary.min, summary.max, summary.mean), (Some(10), Some(30), Some(20_000)));
        assert_eq!((summary.median(), summary.quantile(990)), (Some(20), None));
        assert_eq!(summary.proportion_interval, None);
    }

    #[test]
    fn boolean_metric_has_proportion_interval() {
        let values: Vec<u64> = (0..20).map(|n| u64::from(n < 8)).collect();
        let summary = Summary::new(Metric::SplitVote, &values);
        assert_eq!((summary.mean, summary.proportion_interval), (Some(400), Some((218_807, 613_419))));
    }
}
