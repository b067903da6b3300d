//! Lessons, and the step-by-step playback that the other Learn pages share with them.

pub mod keys;
pub mod page;
pub mod player;
pub mod prediction;
pub mod step_caption;
pub mod step_navigation;
pub mod teacher_notes;
