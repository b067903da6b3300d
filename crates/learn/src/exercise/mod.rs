//! Automatically graded exercises. Each has a base scenario, a set of allowed faults and a goal to achieve with them.
//! `docs/teaching.md` describes the file format.

pub mod allowance;
pub mod evaluator;
pub mod from_run;
pub mod goal;
pub mod grading;
pub mod index;
pub mod metric_check;
pub mod parse;
pub mod progress;
pub mod run_stats;
pub mod serialize;
pub mod setup_diff;
pub mod submission;

pub use grading::Exercise;
