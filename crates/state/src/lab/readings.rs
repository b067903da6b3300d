//! Reduces each case of an experiment to the one number that its verdict and its bar chart show.

use super::case_results::CaseResults;
use conclave_engine::lab::{CENSORED, Case, Experiment, Metric, Plot, sorted_values, statistics};
use conclave_engine::sim::{FencingMode, Job};
use conclave_text::comparison::Elector;
use conclave_text::messages::{format_metric, format_share, metric_name};
use conclave_text::{format_duration, t};

/// A share of 100%, in parts per million.
pub const ALL_RUNS: u64 = 1_000_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Reading {
    /// The share of runs with an incident, in parts per million, or else the median, which may be `CENSORED`.
    pub value: u64,
    /// The result of a run that shows it: the worst incident, or the median.
    pub example: u64,
    /// The seed of that run.
    pub seed: u64,
}

/// One metric of an experiment.
#[derive(Clone, Copy)]
pub struct Readings<'a> {
    pub experiment: &'a Experiment,
    pub results: &'a [CaseResults],
    pub metric_index: usize,
}

impl<'a> Readings<'a> {
    /// The readings of the metric that the experiment plots.
    pub fn new(experiment: &'a Experiment, results: &'a [CaseResults]) -> Readings<'a> {
        let skips_detection = experiment.display.plot == Plot::Table
            && experiment.metrics.starts_with(&[Metric::Detected, Metric::NewLeader]);
        Readings { experiment, results, metric_index: usize::from(skips_detection) }
    }

    /// The readings of another metric, if the experiment measures it.
    pub fn of_metric(self, metric: Metric) -> Option<Readings<'a>> {
        Some(Readings { metric_index: self.experiment.metric(metric)?, ..self })
    }

    pub fn metric(self) -> Metric {
        self.experiment.metrics[self.metric_index]
    }

    /// `None` until a run of the case has been measured.
    pub fn of_case(self, case: usize) -> Option<Reading> {
        let results = self.results.get(case)?;
        let sorted = sorted_values(results.values(self.metric_index));
        let worst = *sorted.last()?;
        let (value, example) = if self.metric().is_incident() {
            (sorted.iter().filter(|&&count| count > 0).count() as u64 * ALL_RUNS / sorted.len() as u64, worst)
        } else {
            let median = statistics::quantile(&sorted, 500).unwrap_or(CENSORED);
            (median, median)
        };
        Some(Reading { value, example, seed: results.find_seed(self.metric_index, example)? })
    }

    /// Each measured case with its value.
    pub fn values(self) -> impl Iterator<Item = (usize, u64)> {
        (0..self.results.len()).filter_map(move |case| Some((case, self.of_case(case)?.value)))
    }

    /// The lowest and the highest value among the cases that `include` accepts.
    pub fn bounds(self, include: impl Fn(&Case) -> bool) -> Option<(u64, u64)> {
        let values = self.values().filter(|&(case, _)| include(&self.experiment.cases[case]));
        values.map(|(_, value)| (value, value)).reduce(|(low, high), (value, _)| (low.min(value), high.max(value)))
    }

    pub fn format_bounds(self, (low, high): (u64, u64)) -> String {
        let [low, high] = [low, high].map(|value| self.format(value));
        if low == high { low } else { t!("lab-range", low, high) }
    }

    pub fn format(self, value: u64) -> String {
        if self.metric().is_incident() {
            // A rare incident must not round to 0%.
            return if (1..500).contains(&value) { format!("< {}", format_share(1_000)) } else { format_share(value) };
        }
        match self.experiment.cases.iter().map(|case| case.plan.limit).min() {
            Some(limit) if value == CENSORED => t!("lab-reading-over", limit = format_duration(limit)),
            _ => format_metric(self.metric(), value),
        }
    }
}

/// Says what the readings of `metric` are.
pub fn reading_label(metric: Metric) -> String {
    let name = metric_name(metric);
    if metric.is_incident() { t!("lab-reading-share", metric = name) } else { t!("lab-reading-median", metric = name) }
}

/// Whether `case` stands beside a case with another failure detection timeout.
pub fn has_unequal_timeout(experiment: &Experiment, case: usize) -> bool {
    let own = &experiment.cases[case];
    let mut neighbors = experiment.cases.iter().filter(|other| other.point == own.point);
    neighbors.any(|other| other.scenario.detection_timeout() != own.scenario.detection_timeout())
}

/// What sets `case` apart from those beside it, although its name doesn't say so. Empty if nothing does.
pub fn caveat(experiment: &Experiment, case: usize) -> String {
    let scenario = &experiment.cases[case].scenario;
    let timeout = scenario.detection_timeout().filter(|_| has_unequal_timeout(experiment, case));
    let mut parts = Vec::from_iter(timeout.map(|timeout| t!("lab-caveat-timeout", timeout = format_duration(timeout))));
    if scenario.workload.job != Job::None && scenario.store.fencing != FencingMode::Off && !scenario.has_tokens() {
        let tokens =
            if scenario.store_issues_tokens() { t!("lab-caveat-store-tokens") } else { t!("lab-caveat-no-tokens") };
        parts.push(tokens.into());
    }
    parts.join(", ")
}

/// Who elects the leader in `case`. `None` if its scenario is invalid.
pub fn elector(case: &Case) -> Option<Elector> {
    Some(Elector::of(case.scenario.open().ok()?.as_ref()))
}
