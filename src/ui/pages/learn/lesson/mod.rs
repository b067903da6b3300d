//! Lessons, and the step-by-step playback that the other Learn pages share with them.

pub mod free_play;
pub mod keys;
pub mod page;
pub mod player;
pub mod prediction;
pub mod step_navigation;
pub mod step_scrubber;
pub mod step_text;
pub mod teacher_notes;
