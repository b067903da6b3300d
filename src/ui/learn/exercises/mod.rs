//! Pages for browsing, solving and creating exercises.

pub mod editor;
mod goal_progress;
pub mod list;
pub mod page;
