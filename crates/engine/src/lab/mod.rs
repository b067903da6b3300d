//! Monte Carlo experiments: runs scenarios with many seeds and summarizes their metrics.
//!
//! The web app, the CLI and the tests share this code, so the same seeds give the same numbers everywhere.

mod batch;
mod display_config;
mod experiment;
pub mod formulas;
pub mod job_scheduler;
mod metric;
mod placement;
mod samples;
pub mod statistics;
mod summary;
mod timing_check;
pub mod trade_off;
mod trial;
mod watched_trial;

pub use batch::{run_case, run_seeds};
pub use display_config::{AdjustableSetting, DisplayConfig, Plot, Reference, ReferencePoints};
pub use experiment::{
    Case, Experiment, MAX_CASES, MAX_TRIALS, MeasureFrom, MeasureUntil, MeasurementPlan, Point, Series,
};
pub use metric::{CENSORED, Metric, NOT_STARTED, Unit};
pub use placement::{RegionLoss, RoundTrip, commit_round_trip, region_loss, survives_region_failures};
pub use samples::Samples;
pub use summary::{QUANTILES, Summary, sorted_values};
pub use timing_check::{Timing, TimingProblem};
pub use trial::{RunningTrial, TrialResult, TrialRunner};
pub use watched_trial::WatchedTrial;
