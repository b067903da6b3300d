//! An experiment runs several cases with the same seeds and measures the same metrics in each run.

use super::display_config::DisplayConfig;
use super::metric::Metric;
use crate::playback::Recording;
use crate::scenarios::Scenario;
use crate::sim::{Micros, SECOND};

/// Keeps an experiment file from requesting an infeasible amount of work.
pub const MAX_TRIALS: u64 = 10_000_000;
pub const MAX_CASES: usize = 400;

/// When measurement starts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MeasureFrom {
    Start,
    /// When the script entry with this index runs.
    Entry(usize),
}

/// When measurement ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MeasureUntil {
    /// A new leader is elected.
    Elected,
    /// A quorum follows a new leader.
    QuorumFollows,
    /// The store accepts a write from a new leader.
    Written,
    /// The time limit is reached.
    End,
}

/// Defines how each run of a case is measured.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MeasurementPlan {
    pub since: MeasureFrom,
    pub until: MeasureUntil,
    /// How long the run continues after `until`.
    pub settle: Micros,
    /// Time limit, counted from `since`. Metrics still pending at the limit are censored.
    pub limit: Micros,
    /// The protocol's message kinds to count. Bit k selects kind k.
    pub kind_mask: u64,
}

impl Default for MeasurementPlan {
    fn default() -> Self {
        let (since, until) = (MeasureFrom::Start, MeasureUntil::Elected);
        Self { since, until, settle: 0, limit: 100 * SECOND, kind_mask: u64::MAX }
    }
}

/// One curve in a plot, or one row in a table.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Series {
    pub name: String,
    /// A former name that saved CSV files may use.
    pub alias: Option<String>,
}

/// One value of the experiment's independent variable.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Point {
    pub name: String,
    /// A former name that saved CSV files may use.
    pub alias: Option<String>,
    /// Numeric position on the axis, if any: microseconds, parts per million or a count.
    pub x: Option<u64>,
}

/// A scenario and its measurement plan. Each trial overrides the scenario's seed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Case {
    pub series: usize,
    pub point: usize,
    pub scenario: Scenario,
    pub plan: MeasurementPlan,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Experiment {
    pub title: String,
    pub description: String,
    pub metrics: Vec<Metric>,
    /// Number of seeds per case.
    pub trials: u64,
    pub first_seed: u64,
    pub series: Vec<Series>,
    pub points: Vec<Point>,
    /// Ordered by series, then by point.
    pub cases: Vec<Case>,
    pub display: DisplayConfig,
}

impl Experiment {
    /// Joins the series and point names, as in `Raft, 5`, omitting an empty one.
    pub fn case_name(&self, case: usize) -> String {
        let Some(case) = self.cases.get(case) else { return String::new() };
        let (series, point) = (&self.series[case.series].name, &self.points[case.point].name);
        match (series.is_empty(), point.is_empty()) {
            (true, _) => point.clone(),
            (_, true) => series.clone(),
            _ => format!("{series}, {point}"),
        }
    }

    /// IDs of the rules that a case disables.
    pub fn disabled_rules(&self, case: usize) -> Vec<&'static str> {
        self.cases.get(case).map_or_else(Vec::new, |case| Recording::new(case.scenario.clone()).disabled_rules())
    }

    pub fn case_at(&self, series: usize, point: usize) -> Option<usize> {
        self.cases.iter().position(|case| case.series == series && case.point == point)
    }

    pub fn metric(&self, metric: Metric) -> Option<usize> {
        self.metrics.iter().position(|&candidate| candidate == metric)
    }
}
