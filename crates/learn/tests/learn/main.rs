//! Checks every lesson, interview card, exercise and prediction question in `assets/` against the simulator.

mod answer_links;
mod cheat_sheet;
mod exercise_goals;
mod exercise_random;
mod course;
mod exercises;
mod fencing_suggestions;
mod gradebook;
mod incidents;
mod interview;
mod pacing;
mod practice;
mod prediction_questions;
mod pseudocode;
mod pseudocode_runs;
mod real_systems;
mod saved_progress;
mod scene_lists;
mod study_plans;
mod walkthroughs;
