//! Measures and describes the two runs on the Compare page.

mod answer;
mod note;
mod own_faults;
mod rows;
mod side_title;
mod stats;

pub use answer::{Answer, answer};
pub use own_faults::{conclusion, verdict};
pub use rows::{ResultRow, model_notes};
pub use side_title::side_title;
pub use stats::{ComparisonStats, Elector, Side, StepDownTrigger};
