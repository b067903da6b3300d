//! The trade-off between fast failover and spurious elections: which timeout meets a limit on their rate.

use super::{Experiment, Summary, sorted_values, statistics};
use crate::sim::HOUR;

/// The failover time and the spurious election rate measured for one timeout.
#[derive(Clone, Debug, PartialEq)]
pub struct TradeOffPoint {
    /// Index of the experiment's configuration that measured the failover.
    pub case: usize,
    pub name: String,
    /// Median failover time in microseconds, taken from the first metric of the experiment's first series.
    pub failover: u64,
    /// Mean number of spurious elections per hour, taken from the second metric of the experiment's second series.
    pub spurious_per_hour: f64,
    /// The simulated hours over which the rate was measured.
    pub hours: f64,
}

/// One point for each timeout that has results. `values(case, metric)` returns the trial results so far.
pub fn points<'a>(experiment: &Experiment, values: impl Fn(usize, usize) -> &'a [u64]) -> Vec<TradeOffPoint> {
    let point_at = |point: usize| {
        let (case, quiet_case) = (experiment.case_at(0, point)?, experiment.case_at(1, point)?);
        let failover = statistics::quantile(&sorted_values(values(case, 0)), 500)?;
        let thousandths = Summary::new(*experiment.metrics.get(1)?, values(quiet_case, 1)).mean?;
        let duration = experiment.cases[quiet_case].plan.limit.max(1);
        let spurious_per_hour = thousandths as f64 / 1_000.0 * HOUR as f64 / duration as f64;
        let hours = values(quiet_case, 1).len() as f64 * duration as f64 / HOUR as f64;
        Some(TradeOffPoint { case, name: experiment.points[point].name.clone(), failover, spurious_per_hour, hours })
    };
    (0..experiment.points.len()).filter_map(point_at).collect()
}

/// Index of the point with the fastest failover among those with at most `limit` spurious elections per hour. A point
/// that meets the limit while a longer timeout exceeds it is treated as sampling noise and skipped.
pub fn fastest_within(points: &[TradeOffPoint], limit: f64) -> Option<usize> {
    fastest_after(points, |point| point.spurious_per_hour > limit)
}

/// Index of the point with the fastest failover that more trials could still show to be within `limit`.
///
/// Spurious elections are treated as a Poisson process. The square root of a Poisson count has a standard deviation of
/// about 0.5, so subtracting 1 from it gives a lower bound with about 97.5% confidence.
pub fn fastest_plausible(points: &[TradeOffPoint], limit: f64) -> Option<usize> {
    fastest_after(points, |point| (point.spurious_per_hour * point.hours).sqrt() - 1.0 > (limit * point.hours).sqrt())
}

/// Index of the fastest point with a longer timeout than every point that `is_over_limit`. Failover times can't order
/// the points, because a timeout that is far too short makes failover slow too.
fn fastest_after(points: &[TradeOffPoint], is_over_limit: impl Fn(&TradeOffPoint) -> bool) -> Option<usize> {
    let mut longest_first: Vec<usize> = (0..points.len()).collect();
    if points.first()?.spurious_per_hour >= points.last()?.spurious_per_hour {
        longest_first.reverse();
    }
    let candidates: Vec<usize> =
        longest_first.into_iter().take_while(|&index| !is_over_limit(&points[index])).collect();
    let fastest = candidates.iter().map(|&index| points[index].failover).min()?;
    // Within 1%, the difference is noise, and the shorter timeout wins.
    candidates.into_iter().rfind(|&index| points[index].failover - fastest <= fastest / 100)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn curve(rates: &[f64]) -> Vec<TradeOffPoint> {
        let point = |(case, &rate)| TradeOffPoint {
            case,
            name: String::new(),
            failover: case as u64,
            spurious_per_hour: rate,
            hours: 1.0,
        };
        rates.iter().enumerate().map(point).collect()
    }

    #[test]
    fn picks_the_fastest_point_that_meets_the_limit() {
        let points = curve(&[90.0, 30.0, 3.5, 0.0]);
        assert_eq!([100.0, 5.0, 3.5, 1.0].map(|limit| fastest_within(&points, limit)), [0, 2, 2, 3].map(Some));
        assert_eq!(fastest_within(&points[..3], 1.0), None);
    }

    #[test]
    fn more_trials_rule_out_more_points() {
        let after = |hours: f64| {
            let points = curve(&[90.0, 30.0, 6.0, 0.0]).into_iter().map(|point| TradeOffPoint { hours, ..point });
            fastest_plausible(&points.collect::<Vec<_>>(), 5.0)
        };
        assert_eq!([0.05, 1.0, 100.0].map(after), [1, 2, 3].map(Some));
    }

    #[test]
    fn an_election_storm_with_a_slow_failover_rules_out_no_longer_timeout() {
        let mut points = curve(&[2_000.0, 30.0, 0.0, 0.0]);
        points[0].failover = 99;
        assert_eq!(fastest_within(&points, 5.0), Some(2));
        points.reverse();
        assert_eq!(fastest_within(&points, 5.0), Some(1));
    }

    #[test]
    fn picks_the_shortest_timeout_if_the_failover_time_does_not_depend_on_it() {
        let mut points = curve(&[0.0; 3]);
        for (point, failover) in points.iter_mut().zip([326_100, 325_800, 326_000]) {
            point.failover = failover;
        }
        assert_eq!(fastest_within(&points, 5.0), Some(0));
    }

    #[test]
    fn skips_a_point_that_meets_the_limit_by_chance() {
        assert_eq!(fastest_within(&curve(&[90.0, 0.0, 12.0, 0.0]), 5.0), Some(3));
    }
}
