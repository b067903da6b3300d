//! Checks every lesson, interview card, exercise and prediction question in `assets/` against the simulator.

mod cheat_sheet;
mod course;
mod exercises;
mod fencing_suggestions;
mod incidents;
mod interview;
mod practice;
mod prediction_questions;
mod real_systems;
mod saved_progress;
mod scene_lists;
mod study_plans;
mod walkthroughs;
