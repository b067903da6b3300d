//! Components of the Compare page, which plays two runs side by side on a shared clock.

mod actions;
mod conclusion;
pub mod page;
mod results_table;
mod rule_effect;
pub mod session_pair;
mod side_view;
mod url_sync;
