//! Checks every lesson, interview card, exercise and prediction question in `assets/` against the simulator.

mod cheat_sheet;
mod exercises;
mod fair_questions;
mod fencing_suggestions;
mod incidents;
mod interview;
mod lecture;
mod practice;
mod prediction_questions;
mod real_systems;
mod scene_lists;
mod walkthroughs;
mod worksheets;
