//! The Learn section: lessons, exercises, practice questions, interview prep and scenes.
//!
//! All of its pages share one simulation pane, which a `Guide` drives through walkthroughs.

pub mod exercises;
pub mod fetching;
pub mod guide;
pub mod incident;
pub mod index;
pub mod interview;
pub mod keys;
pub mod lesson;
pub mod linked;
pub mod mock;
pub mod practice;
pub mod predict;
pub mod route;
pub mod scenes;
pub mod sheet;
pub mod stage_pane;
pub mod step_words;
pub mod still;
pub mod tab_name;
pub mod teach;
pub mod top;
pub mod trainer;
pub mod walker;
pub mod wild;
pub mod worksheet;
