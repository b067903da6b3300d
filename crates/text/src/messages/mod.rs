//! Functions that choose between catalog messages or prepare their arguments, one module per topic. Code that needs just
//! one message calls `t!` directly.

pub mod captions;
pub mod cheat_sheet;
pub mod compare_page;
pub mod exercise_goals;
pub mod exercise_page;
pub mod fault_controls;
pub mod file_errors;
pub mod import_export;
pub mod incidents;
mod lab_metrics;
pub mod lab_page;
pub mod learn;
pub mod links;
pub mod log_page;
pub mod log_report;
mod log_systems;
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
mod validation_errors;

pub use lab_metrics::{
    CITATION_URLS, distance_sentence, empty_plot_hint, format_mean, format_metric, format_share, metric_hint,
    metric_name, slider_name, summary_sentence,
};
pub use validation_errors::{describe_scenario_error, describe_validation_error};
