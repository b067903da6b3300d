//! The Lab page, which runs experiments in web workers and plots the results.
//!
//! The URL holds the experiment, its changed settings and the seeds, so a link reproduces the results exactly.

pub mod case_results;
pub mod controls;
pub mod custom_form;
pub mod export;
pub mod fetch;
pub mod job_scheduler;
pub mod loader;
pub mod measurements;
pub mod open_trial;
pub mod plot_view;
pub mod plots;
pub mod result_cache;
pub mod results;
pub mod setting_field;
pub mod setting_values;
pub mod slider_value;
pub mod state;
pub mod table;
pub mod worker;
pub mod worker_pool;
