//! Functions that choose between catalog messages or prepare their arguments, one module per topic. Code that needs just
//! one message calls `t!` directly.

pub mod captions;
pub mod cheat_sheet;
pub mod compare_page;
pub mod compare_results;
pub mod exercise_goals;
pub mod exercise_page;
pub mod fault_controls;
pub mod file_errors;
pub mod import_export;
pub mod incidents;
pub mod lab_metrics;
pub mod lab_page;
pub mod leadership;
pub mod learn;
pub mod links;
pub mod log_page;
pub mod log_report;
pub mod panels;
pub mod run_status;
pub mod scenario_editor;
pub mod scenes;
pub mod search;
pub mod share_dialog;
pub mod shortcuts;
pub mod stage;
pub mod store_panel;
pub mod store_writes;
pub mod trainer;
pub mod validation_errors;
