//! The Lab page, which runs experiments in web workers and plots the results.
//!
//! The URL holds the experiment, its changed settings and the seeds, so a link reproduces the results exactly.

mod answer;
mod bar_chart;
mod bar_grid;
mod controls;
mod count_field;
mod custom_form;
mod export;
mod notes;
pub mod page;
mod picker;
mod plot_view;
mod plots;
mod recommendation;
mod results;
mod setting_field;
mod state;
mod table;
mod timeout_chart;
pub mod worker;
