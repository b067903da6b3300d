//! Components of the Compare page, which plays two runs side by side on a shared clock.

mod actions;
mod conclusion;
pub mod page;
mod question_answer;
mod question_player;
mod question_tabs;
mod results_table;
mod rule_effect;
mod schedule_picker;
pub mod session_pair;
mod side_view;
mod stepping;
mod url_sync;
