//! Formats Lab metrics and summaries.

use crate::formatting::{decimal_separator, format_duration, format_number, format_percent};
use crate::lookup::sentence_case;
use crate::t;
use conclave_engine::lab::statistics::KsDistance;
use conclave_engine::lab::{CENSORED, Metric, NOT_STARTED, Summary, Unit};
use conclave_engine::sim::Micros;

/// Citations to turn into links. Each is matched against the `source` fields in `assets/lab`.
pub const CITATION_URLS: &[(&str, &str)] = &[
    ("Raft paper 5.2", "https://raft.github.io/raft.pdf#page=5"),
    ("figure 16", "https://raft.github.io/raft.pdf#page=15"),
    ("thesis 9.3", "https://web.stanford.edu/~ouster/cgi-bin/papers/OngaroPhD.pdf#section.9.3"),
    ("thesis 9.4", "https://web.stanford.edu/~ouster/cgi-bin/papers/OngaroPhD.pdf#section.9.4"),
    ("thesis 9.6", "https://web.stanford.edu/~ouster/cgi-bin/papers/OngaroPhD.pdf#section.9.6"),
    (
        "ZooKeeper recipes",
        "https://github.com/apache/zookeeper/blob/branch-3.9/zookeeper-docs/src/main/resources/markdown/recipes.md",
    ),
];

/// The column heading for a metric.
pub fn metric_name(metric: Metric) -> &'static str {
    match metric {
        Metric::Detected => t!("lab-metric-detected"),
        Metric::NewLeader => t!("lab-metric-new-leader"),
        Metric::QuorumFollows => t!("lab-metric-followed"),
        Metric::FirstWrite => t!("lab-metric-first-write"),
        Metric::Terms => t!("lab-metric-terms"),
        Metric::SplitVote => t!("lab-metric-split"),
        Metric::Messages => t!("lab-metric-messages"),
        Metric::Leaderless => t!("lab-metric-leaderless"),
        Metric::Unavailable => t!("lab-metric-unavailable"),
        Metric::TwoLeaders => t!("lab-metric-two-leaders-time"),
        Metric::HadTwoLeaders => t!("lab-metric-two-leaders"),
        Metric::Leaders => t!("lab-metric-leaders"),
        Metric::Elections => t!("lab-metric-elections"),
        Metric::AcceptedWrites => t!("lab-metric-accepted"),
        Metric::RejectedWrites => t!("lab-metric-fenced"),
        Metric::CorruptedWrites => t!("lab-metric-corrupting"),
        Metric::DuplicatedWork => t!("lab-metric-duplicated"),
        Metric::Uncommitted => t!("lab-metric-commit-stall"),
        Metric::AckedRequests => t!("lab-metric-acknowledged"),
        Metric::RejectedRequests => t!("lab-metric-rejected"),
        Metric::UnknownRequests => t!("lab-metric-indeterminate"),
        Metric::UnansweredRequests => t!("lab-metric-unanswered"),
        Metric::LostWrites => t!("lab-metric-lost"),
        Metric::StaleReads => t!("lab-metric-stale-reads"),
    }
}

/// The tooltip that defines a metric.
pub fn metric_hint(metric: Metric) -> &'static str {
    match metric {
        Metric::Detected => t!("lab-metric-detected-hint"),
        Metric::NewLeader => t!("lab-metric-new-leader-hint"),
        Metric::QuorumFollows => t!("lab-metric-followed-hint"),
        Metric::FirstWrite => t!("lab-metric-first-write-hint"),
        Metric::Terms => t!("lab-metric-terms-hint"),
        Metric::SplitVote => t!("lab-metric-split-hint"),
        Metric::Messages => t!("lab-metric-messages-hint"),
        Metric::Leaderless => t!("lab-metric-leaderless-hint"),
        Metric::Unavailable => t!("lab-metric-unavailable-hint"),
        Metric::TwoLeaders => t!("lab-metric-two-leaders-time-hint"),
        Metric::HadTwoLeaders => t!("lab-metric-two-leaders-hint"),
        Metric::Leaders => t!("lab-metric-leaders-hint"),
        Metric::Elections => t!("lab-metric-elections-hint"),
        Metric::AcceptedWrites => t!("lab-metric-accepted-hint"),
        Metric::RejectedWrites => t!("lab-metric-fenced-hint"),
        Metric::CorruptedWrites => t!("lab-metric-corrupting-hint"),
        Metric::DuplicatedWork => t!("lab-metric-duplicated-hint"),
        Metric::Uncommitted => t!("lab-metric-commit-stall-hint"),
        Metric::AckedRequests => t!("lab-metric-acknowledged-hint"),
        Metric::RejectedRequests => t!("lab-metric-rejected-hint"),
        Metric::UnknownRequests => t!("lab-metric-indeterminate-hint"),
        Metric::UnansweredRequests => t!("lab-metric-unanswered-hint"),
        Metric::LostWrites => t!("lab-metric-lost-hint"),
        Metric::StaleReads => t!("lab-metric-stale-reads-hint"),
    }
}

/// Formats a measured value of a lab metric with the metric's unit.
pub fn format_metric(metric: Metric, value: u64) -> String {
    match (value, metric.unit()) {
        (CENSORED, _) => t!("lab-value-over-limit").into(),
        (NOT_STARTED, _) => t!("lab-value-not-started").into(),
        (time, Unit::Time) => format_duration(time),
        (count, Unit::Count) => format_number(count),
        (0, Unit::Boolean) => t!("lab-value-no").into(),
        (_, Unit::Boolean) => t!("lab-value-yes").into(),
    }
}

/// Formats a mean given in thousandths of the metric's unit: `172 ms`, `1.7`, `18.1%`.
pub fn format_mean(metric: Metric, thousandths: u64) -> String {
    match metric.unit() {
        Unit::Time => format_duration((thousandths + 500) / 1_000),
        Unit::Count => format_tenths(thousandths),
        Unit::Boolean => format_share(thousandths * 1_000),
    }
}

/// Formats parts per million as a percentage with at most one decimal.
pub fn format_share(ppm: u64) -> String {
    format_percent(((ppm + 500) / 1_000 * 1_000) as u32)
}

fn format_tenths(thousandths: u64) -> String {
    let tenths = (thousandths + 50) / 100;
    match tenths % 10 {
        0 => format_number(tenths / 10),
        rest => format!("{}{}{rest}", format_number(tenths / 10), decimal_separator()),
    }
}

/// Formats a median with its confidence interval, if it has one.
fn median_with_interval(metric: Metric, median: u64, summary: &Summary) -> String {
    let median = format_metric(metric, median);
    let Some(interval) = summary.median_interval else { return median };
    let (low, high) = (format_metric(metric, interval.low), format_metric(metric, interval.high.unwrap_or(CENSORED)));
    t!("lab-summary-with-interval", median, low, high)
}

/// Summarizes a metric for the experiment configuration called `name`: `Median 171 ms (95% CI: 168 ms to 174 ms), p99
/// 415 ms.` Also says how many trials hit the time limit `limit`, if any did.
pub fn summary_sentence(name: &str, metric: Metric, summary: &Summary, limit: Micros) -> String {
    let runs = format_number(summary.runs);
    let result = if metric.unit() == Unit::Boolean {
        match summary.mean {
            Some(share) => t!("lab-summary-share", share = format_mean(metric, share), runs),
            None => t!("lab-summary-no-runs").into(),
        }
    } else {
        match (summary.median().map(|median| median_with_interval(metric, median, summary)), summary.quantile(990)) {
            (Some(median), Some(tail)) => t!("lab-summary-median-p99", median, tail = format_metric(metric, tail)),
            (Some(median), None) => t!("lab-summary-median", median),
            (None, _) => t!("lab-summary-no-median").into(),
        }
    };
    let result = if name.is_empty() { sentence_case(&result) } else { t!("lab-summary-named", name, summary = result) };
    if summary.censored == 0 {
        return result;
    }
    let count = format_number(summary.censored);
    result + " " + &t!("lab-summary-over-limit", count, runs, limit = format_duration(limit))
}

/// Reports the Kolmogorov-Smirnov distance between simulated and real measurements, and whether it is significant.
pub fn distance_sentence(distance: &KsDistance) -> String {
    let KsDistance { ppm, at, is_ahead: simulation_ahead, critical_ppm, .. } = *distance;
    let gap = t!("lab-summary-distance", distance = format_share(ppm), at = format_duration(at), simulation_ahead);
    gap + " " + &t!("lab-summary-significance", significant = ppm > critical_ppm, critical = format_share(critical_ppm))
}

/// The screen reader label for handle `thumb` of a slider's `thumbs`. Of two, 0 is the minimum and 1 the maximum.
pub fn slider_name(setting: &str, thumb: usize, thumbs: usize) -> String {
    match (thumb, thumbs) {
        (_, 1) => t!("lab-slider", setting),
        (0, _) => t!("lab-slider-minimum", setting),
        _ => t!("lab-slider-maximum", setting),
    }
}

/// The hint in an empty plot, which says that the experiment will run `trials` times for each of `cases`
/// configurations.
pub fn empty_plot_hint(trials: u64, cases: usize) -> String {
    t!("lab-empty-plot", runs = format_number(trials), cases)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_formatted_with_their_units() {
        assert_eq!(format_mean(Metric::SplitVote, 181), "18.1%");
        assert_eq!(format_mean(Metric::Messages, 7_260), "7.3");
        assert_eq!(format_mean(Metric::NewLeader, 171_000_000), "171 ms");
        assert_eq!(format_metric(Metric::NewLeader, CENSORED), "over time limit");
    }

    #[test]
    fn summary_counts_runs_over_the_time_limit() {
        let summary = Summary::new(Metric::NewLeader, &[100_000, 200_000, CENSORED]);
        assert_eq!(
            summary_sentence("A", Metric::NewLeader, &summary, 10_000_000),
            "A: median 200 ms. 1 of 3 runs didn't finish within 10 s."
        );
    }
}
