//! Checks every lesson, interview card, exercise and prediction question in `assets/` against the simulator.

mod answer_links;
mod cheat_sheet;
mod exercise_goals;
mod exercise_random;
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
mod scene_lists;
mod walkthroughs;
