//! Pages for browsing, solving and creating exercises, and for reviewing an answer.

mod answer;
pub mod editor;
mod feedback;
mod goal_progress;
mod links;
pub mod list;
pub mod page;
pub mod toolbar;
