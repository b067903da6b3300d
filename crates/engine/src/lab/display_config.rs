//! Plot options and reference data for an experiment. They do not affect its runs.

use serde::Deserialize;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Plot {
    /// The fraction of runs that finished by each time, with one curve per scenario in the experiment.
    #[default]
    #[serde(rename = "share")]
    Cdf,
    /// A metric against the experiment's independent variable, with one curve per series (configuration compared).
    Curve,
    /// One metric against another, with one dot per value of the experiment's independent variable.
    TradeOff,
    /// One bar per case, and on request a table with one column per metric.
    Table,
}

/// Published or measured data to plot next to the simulated results.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reference {
    pub name: String,
    pub source: String,
    /// Name of the simulated curve that this published or measured data is compared with, or empty.
    pub compared_to: String,
    pub points: ReferencePoints,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ReferencePoints {
    /// (x, y) pairs listed in the experiment file. x is in the unit of the x-axis. y is in microseconds for a time, or
    /// in thousandths for a count or a fraction of runs.
    Inline(Vec<(u64, u64)>),
    /// The ID of a published formula in `lab::formulas`, evaluated at each of the experiment's x values.
    Formula(String),
    /// Times measured on a real system, read from `column` of the CSV file `file` in `assets/measured`. `run` names the
    /// measurement, and selects the rows that have this name in their first column.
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
    /// Name of the plotted curve to draw in the accent color.
    pub highlighted: String,
    pub references: Vec<Reference>,
    pub adjustable: Vec<AdjustableSetting>,
    /// Caveats, such as simplifications and differences from the source, one paragraph each.
    pub notes: Vec<String>,
}
