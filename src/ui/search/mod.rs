//! Lets the user disable protocol rules and search for a counterexample that shows why they are needed.
//!
//! The search runs in web workers. Everything except `dialog_state` is loaded on demand.

pub mod chase;
pub mod doors;
pub mod entry;
pub mod form;
pub mod rules;
pub mod tale;
pub mod telling;
