//! Pages for browsing, solving and creating exercises, and for reviewing an answer.

mod answer;
mod attempt;
pub mod editor;
mod editor_state;
mod feedback;
mod goal_progress;
mod kept_work;
mod links;
pub mod list;
pub mod page;
pub mod toolbar;
mod unfinished_list;
