//! Automatically graded exercises. Each has a base scenario, a set of allowed faults and a goal to achieve with them.
//! `docs/teaching-reference.md` describes the file format.

mod allowance;
mod answer;
pub(crate) mod baked_settings;
mod deadline;
mod disruptions;
mod evaluator;
mod from_run;
mod goal;
mod grading;
mod index;
pub(crate) mod linked_defaults;
mod metric_check;
mod parse;
mod progress;
mod run_stats;
mod serialize;
mod setup_diff;
pub mod submission;
mod suggested_goals;

pub use allowance::Allowance;
pub use answer::decode_answer;
pub use evaluator::ClauseState;
pub use goal::{Criterion, Goal};
pub use grading::Exercise;
pub use index::{ExerciseSummary, next_exercise, parse_index};
pub(crate) use parse::exercise_from_json;
pub use parse::parse_exercise;
pub use progress::{Outcome, Progress, ProgressTracker};
pub(crate) use setup_diff::diff_setup;
