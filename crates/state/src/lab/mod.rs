//! The Lab page's results, form values and plot labels.

pub mod case_results;
pub mod claims;
pub mod cluster_timeouts;
mod conditions;
pub mod document;
pub mod experiment_run;
pub mod label_placement;
pub mod readings;
pub mod result_cache;
pub mod setting_errors;
pub mod setting_values;
pub mod slider_value;
pub mod verdict;
