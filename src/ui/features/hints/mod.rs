//! The hint below the headline, which gives the tour and suggests the next step.

mod candidate_picker;
mod caption;
mod focus;
pub mod hint;
mod next_step;
mod outcome_picker;
mod step_text;
