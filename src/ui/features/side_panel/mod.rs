//! The side panel, and the tabs that it has for a simulated run.

pub mod run_panel;
pub mod tabs;
