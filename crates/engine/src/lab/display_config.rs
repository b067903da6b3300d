//! Plot options and reference data for an experiment. They do not affect its runs.

use serde::Deserialize;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Plot {
    /// The fraction of runs that finished by each time, with one curve per case.
    #[default]
    #[serde(rename = "share")]
    Cdf,
    /// A metric at each point, with one curve per series.
    Curve,
    /// One metric against another, with one dot per point.
    TradeOff,
    /// One row per case and one column per metric.
    Table,
}

/// Published or measured data to plot next to the simulated results.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reference {
    pub name: String,
    pub source: String,
    /// Name of the corresponding case or series, or empty.
    pub compared_to: String,
    pub points: ReferencePoints,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ReferencePoints {
    /// (x, y) pairs. x is in axis units. y is in microseconds, or in thousandths of a count or of the runs.
    Inline(Vec<(u64, u64)>),
    /// The ID of a formula in `formulas`, evaluated at each point.
    Formula(String),
    /// Measured times from `column` of a file, in the rows that match `run`.
    Measured { file: String, run: String, column: String },
}

/// A setting that the user can change in the web app. `path` locates it in the experiment file. It gets a slider only
/// if `max` is set.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AdjustableSetting {
    pub path: String,
    pub name: String,
    pub max: Option<u64>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct DisplayConfig {
    pub plot: Plot,
    pub x_label: String,
    pub y_label: String,
    pub log_x: bool,
    pub log_y: bool,
    /// Name of the series or case drawn in the accent color.
    pub highlighted: String,
    pub references: Vec<Reference>,
    pub adjustable: Vec<AdjustableSetting>,
    /// Caveats, such as simplifications and differences from the source, one paragraph each.
    pub notes: Vec<String>,
}
