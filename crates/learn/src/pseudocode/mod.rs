//! Live pseudocode: each algorithm's election logic as a listing, and the lines that each process has just run.
//!
//! A `Listing` maps its lines to the rules, reasons, notes and messages in a run's events. A `Tracer` replays a
//! recording and keeps each process's `Activity`. Neither affects the run.

mod activity;
mod condition;
mod listing;
mod listings;
mod step;
mod tracer;

pub use activity::{Activity, Execution};
pub use listing::{Line, Listing};
pub use tracer::{NextExecution, Tracer};
