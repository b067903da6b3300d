//! Sets up a run: the algorithm and cluster pickers, the setup dialog and the advanced settings.

pub mod advanced_settings;
mod dialog;
mod draft;
pub mod election_cases;
mod election_dialog;
mod exam_dialog;
mod fields;
pub mod picker_menus;
pub mod pickers;
mod sections;
mod service;
mod setting_changes;
mod setting_row;
mod setup_fields;
mod timeout_costs;
mod timeout_menu;
mod timing_status;

pub use dialog::ClusterDialog;
pub use election_dialog::ElectionDialog;
pub use exam_dialog::ExamDialog;
