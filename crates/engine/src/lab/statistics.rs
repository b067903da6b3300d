//! Quantiles, confidence intervals and the Kolmogorov-Smirnov test. Only basic arithmetic and square roots are used, so
//! results are bit-identical on every machine.
//!
//! All censored runs share one time limit. The Kaplan-Meier curve therefore equals the empirical CDF up to that limit,
//! and quantiles beyond it are unknown.

use super::metric::CENSORED;

/// The nearest-rank quantile: the smallest value that is at least as large as `permille` thousandths of the values.
/// `None` if `sorted` is empty or the quantile falls on a run that hit its time limit.
pub fn quantile(sorted: &[u64], permille: u64) -> Option<u64> {
    let count = sorted.len() as u64;
    let rank = (count * permille).div_ceil(1_000).clamp(1, count.max(1));
    sorted.get(rank as usize - 1).copied().filter(|&value| value != CENSORED)
}

/// A confidence interval. `high` is `None` if the upper bound falls on a run that hit its time limit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Interval {
    pub low: u64,
    pub high: Option<u64>,
}

/// Distribution-free 95% confidence interval for a quantile of `sorted`, from order statistics. `permille` is the
/// quantile in thousandths (500 is the median). `None` if too few runs produced a value.
pub(crate) fn quantile_interval(sorted: &[u64], permille: u64) -> Option<Interval> {
    let (low, high) = interval_ranks(sorted.len() as u64, permille)?;
    let value_at = |rank: u64| sorted.get(rank as usize - 1).copied();
    let low = value_at(low).filter(|&value| value != CENSORED)?;
    Some(Interval { low, high: value_at(high).filter(|&value| value != CENSORED) })
}

/// The 1-based (low, high) ranks among `count` sorted values that bound a quantile with at least 95% confidence.
/// `permille` is the quantile in thousandths. Each binomial tail holds at most 2.5%.
pub(crate) fn interval_ranks(count: u64, permille: u64) -> Option<(u64, u64)> {
    let n = count as f64;
    let p = permille as f64 / 1_000.0;
    if count == 0 || permille == 0 || permille >= 1_000 {
        return None;
    }
    // Binomial weights are relative to the mode to avoid underflow.
    let mode = ((count + 1) * permille / 1_000).min(count);
    let odds = p / (1.0 - p);
    let (mut below, mut above) = (Vec::new(), Vec::new());
    let mut weight = 1.0;
    for k in (0..mode).rev() {
        weight *= (k + 1) as f64 / (n - k as f64) / odds;
        below.push(weight);
        if weight < 1e-18 {
            break;
        }
    }
    weight = 1.0;
    for k in mode..count {
        weight *= (n - k as f64) / (k + 1) as f64 * odds;
        above.push(weight);
        if weight < 1e-18 {
            break;
        }
    }
    let total: f64 = 1.0 + below.iter().sum::<f64>() + above.iter().sum::<f64>();
    let tail = 0.025 * total;
    // The number of outermost weights that fit in one tail.
    let tail_len = |weights: &[f64]| {
        let mut sum = 0.0;
        let fits = |&&weight: &&f64| {
            sum += weight;
            sum <= tail
        };
        weights.iter().rev().take_while(fits).count() as u64
    };
    // If B values are below the quantile, then P(B < low) <= 2.5% and P(B >= high) <= 2.5%.
    let low = mode - below.len() as u64 + tail_len(&below);
    let high = mode + above.len() as u64 - tail_len(&above) + 1;
    (low >= 1 && high <= count).then_some((low, high))
}

/// The mean in thousandths, rounded to nearest, or `None` for no values.
pub(crate) fn mean_thousandths(values: impl Iterator<Item = u64>) -> Option<u64> {
    let (mut sum, mut count) = (0_u128, 0_u128);
    for value in values {
        sum += u128::from(value);
        count += 1;
    }
    (count > 0).then(|| ((sum * 2_000 + count) / (2 * count)) as u64)
}

/// The (low, high) bounds of the 95% confidence interval for the proportion `hits / total`, in parts per million
/// (Wilson 1927).
pub(crate) fn wilson_interval(hits: u64, total: u64) -> (u64, u64) {
    if total == 0 {
        return (0, 1_000_000);
    }
    let (n, z) = (total as f64, 1.959_964);
    let proportion = hits as f64 / n;
    let center = proportion + z * z / (2.0 * n);
    let spread = z * (proportion * (1.0 - proportion) / n + z * z / (4.0 * n * n)).sqrt();
    let denominator = 1.0 + z * z / n;
    let to_ppm = |proportion: f64| (proportion.clamp(0.0, 1.0) * 1e6 + 0.5) as u64;
    (to_ppm((center - spread) / denominator), to_ppm((center + spread) / denominator))
}

/// Two-sample Kolmogorov-Smirnov statistic: the largest gap between the CDFs of two sorted samples, or `None` if either
/// is empty. Censored values (runs that hit the time limit) are not compared.
pub fn ks_distance(ours: &[u64], theirs: &[u64]) -> Option<KsDistance> {
    if ours.is_empty() || theirs.is_empty() {
        return None;
    }
    let (mut i, mut j) = (0, 0);
    let mut result =
        KsDistance { at: 0, ppm: 0, is_ahead: true, critical_ppm: ks_critical_ppm(ours.len(), theirs.len()) };
    while i < ours.len() && j < theirs.len() {
        let at = ours[i].min(theirs[j]);
        if at == CENSORED {
            break;
        }
        while ours.get(i) == Some(&at) {
            i += 1;
        }
        while theirs.get(j) == Some(&at) {
            j += 1;
        }
        // i/n - j/m in parts per million, using integer arithmetic.
        let (n, m) = (ours.len() as i128, theirs.len() as i128);
        let difference = (i as i128 * m - j as i128 * n) * 1_000_000 / (n * m);
        if difference.unsigned_abs() as u64 > result.ppm {
            result.ppm = difference.unsigned_abs() as u64;
            result.at = at;
            result.is_ahead = difference > 0;
        }
    }
    Some(result)
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct KsDistance {
    /// The largest difference between the two samples' CDFs, in parts per million.
    pub ppm: u64,
    /// The sample value at which the two CDFs differ most.
    pub at: u64,
    /// Whether the first sample's CDF is the higher one where the two CDFs differ most.
    pub is_ahead: bool,
    /// Significance threshold for `ppm`. Two samples from the same distribution exceed it 5% of the time.
    pub critical_ppm: u64,
}

/// Smirnov's critical value at the 5% level for sample sizes `n` and `m`, in parts per million: 1.358 * sqrt((n + m) /
/// (n * m)).
fn ks_critical_ppm(n: usize, m: usize) -> u64 {
    let (n, m) = (n as f64, m as f64);
    (1.358 * ((n + m) / (n * m)).sqrt() * 1e6 + 0.5) as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quantile_uses_nearest_rank() {
        let sorted = [10, 20, 30, 40, 50, 60, 70, 80, 90, CENSORED];
        assert_eq!(quantile(&sorted, 500), Some(50));
        assert_eq!(quantile(&sorted, 501), Some(60));
        assert_eq!(quantile(&sorted, 900), Some(90));
        assert_eq!(quantile(&sorted, 901), None, "the quantile is censored");
        assert_eq!(quantile(&sorted, 0), Some(10));
        assert_eq!(quantile(&[], 500), None);
    }

    #[test]
    fn median_interval_matches_published_tables() {
        // Expected ranks are from Conover, Practical Nonparametric Statistics.
        for (n, ranks) in [(10, (2, 9)), (20, (6, 15)), (100, (40, 61)), (6, (1, 6))] {
            assert_eq!(interval_ranks(n, 500), Some(ranks), "{n}");
        }
        assert_eq!(interval_ranks(5, 500), None, "five values give only 15/16 confidence");
        // 1.96 binomial standard deviations: 5,000 +/- 98 out of 10,000.
        assert_eq!(interval_ranks(10_000, 500), Some((4_902, 5_099)));
        let sorted: Vec<u64> = (1..=100).map(|n| if n > 55 { CENSORED } else { n }).collect();
        assert_eq!(quantile_interval(&sorted, 500), Some(Interval { low: 40, high: None }));
    }

    #[test]
    fn p99_interval_needs_more_than_100_values() {
        assert_eq!(interval_ranks(100, 990), None);
        let (low, high) = interval_ranks(10_000, 990).expect("enough values");
        assert!((9_880..=9_882).contains(&low) && (9_919..=9_921).contains(&high), "{low} {high}");
    }

    #[test]
    fn wilson_interval_and_mean_match_known_values() {
        // The Wilson interval for 8 of 20 is 0.2188 to 0.6134.
        assert_eq!(wilson_interval(8, 20), (218_807, 613_419));
        assert_eq!(wilson_interval(0, 10).0, 0);
        assert_eq!(mean_thousandths([1, 2, 2].into_iter()), Some(1_667));
        assert_eq!(mean_thousandths(std::iter::empty()), None);
    }

    #[test]
    fn ks_distance_matches_known_values() {
        // The samples do not overlap, so the CDFs differ by 1 at the value 4.
        let result = ks_distance(&[1, 2, 3, 4], &[5, 6, 7]).expect("nonempty samples");
        assert_eq!((result.ppm, result.at, result.is_ahead), (1_000_000, 4, true));
        let result = ks_distance(&[1, 2, 3, 4], &[2, 3, 4, 5]).expect("nonempty samples");
        assert_eq!((result.ppm, result.at), (250_000, 1));
        let same = ks_distance(&[1, 2, CENSORED], &[1, 2, CENSORED]).expect("nonempty samples");
        assert_eq!(same.ppm, 0);
        // 1.358 * sqrt(200 / 10,000)
        assert_eq!(ks_critical_ppm(100, 100), 192_050);
    }
}
