//! Checks every lesson, interview card, exercise and prediction question in `assets/` against the simulator.

mod answer_links;
mod cheat_sheet;
mod exercise_goals;
mod exercise_random;
mod exercises;
mod fencing_suggestions;
mod incidents;
mod interview;
mod practice;
mod prediction_questions;
mod real_systems;
mod scene_lists;
mod walkthroughs;
