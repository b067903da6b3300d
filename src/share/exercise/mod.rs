//! Automatically graded exercises. Each has a base scenario, a set of allowed faults and a goal to achieve with them.
//! `docs/teaching.md` describes the file format.

pub mod allowance;
pub mod answer;
pub mod condition;
pub mod course;
pub mod figure;
pub mod judge;
pub mod making;
pub mod progress;
mod same_setup;
mod task;
mod written;

pub use task::Exercise;
