//! Lets the user disable protocol rules and search for a counterexample that shows why they are needed.
//!
//! The search runs in web workers. Everything except `dialog_state` is loaded on demand.

pub mod counterexample_panel;
pub mod dialog_state;
mod harm_view;
pub mod rules_dialog;
pub mod saved_result;
pub mod search_dialog;
mod state;
pub mod worker;
