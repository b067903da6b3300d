//! An experiment runs several cases with the same seeds and measures the same metrics in each run.

use super::display_config::DisplayConfig;
use super::metric::Metric;
use crate::playback::Recording;
use crate::scenarios::Scenario;
use crate::sim::{Micros, SECOND};

/// Maximum number of seeds per scenario, so that an experiment file can't request an infeasible amount of work.
pub const MAX_TRIALS: u64 = 10_000_000;
pub const MAX_CASES: usize = 400;

/// The point in a simulation run at which an experiment starts measuring.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MeasureFrom {
    Start,
    /// Measurement starts when the entry with this index in the scenario's script runs.
    Entry(usize),
}

/// The event that ends an experiment's measurement of a simulation run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MeasureUntil {
    /// Measurement ends when a new leader is elected.
    Elected,
    /// Measurement ends when a quorum of nodes follows a newly elected leader.
    QuorumFollows,
    /// Measurement ends when the shared store accepts a write from a newly elected leader.
    Written,
    /// Measurement continues until the experiment's time limit for one run.
    End,
}

/// When to start and stop measuring each run of a scenario, and which messages to count.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MeasurementPlan {
    pub since: MeasureFrom,
    pub until: MeasureUntil,
    /// How long measurement continues after the `until` event has occurred.
    pub settle: Micros,
    /// Time limit, counted from the start of measurement. A metric whose event hasn't occurred by then is recorded as
    /// `CENSORED`.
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

/// One of the configurations that an experiment compares, such as an algorithm. Shown as a curve or a table row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Series {
    pub name: String,
    /// A former name of this series, which previously saved CSV files may still use.
    pub alias: Option<String>,
}

/// One value of the experiment's independent variable, such as a cluster size of 5.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Point {
    pub name: String,
    /// A former name of this x-axis value, which previously saved CSV files may still use.
    pub alias: Option<String>,
    /// Numeric position on the axis, if any: microseconds, parts per million or a count.
    pub x: Option<u64>,
}

/// One scenario of an experiment and how to measure it. Each trial runs the scenario with a different seed.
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
    /// Number of times that each scenario is run, each time with a different seed.
    pub trials: u64,
    pub first_seed: u64,
    pub series: Vec<Series>,
    pub points: Vec<Point>,
    /// The scenarios to run, ordered by series (the configuration compared), then by point (the x-axis value).
    pub cases: Vec<Case>,
    pub display: DisplayConfig,
}

impl Experiment {
    /// Display name of the scenario at index `case`: its series name and x-axis label, as in `Raft, 5`. An empty part
    /// is omitted.
    pub fn case_name(&self, case: usize) -> String {
        let Some(case) = self.cases.get(case) else { return String::new() };
        let (series, point) = (&self.series[case.series].name, &self.points[case.point].name);
        match (series.is_empty(), point.is_empty()) {
            (true, _) => point.clone(),
            (_, true) => series.clone(),
            _ => format!("{series}, {point}"),
        }
    }

    /// IDs of the protocol rules that the scenario at index `case` disables.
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
