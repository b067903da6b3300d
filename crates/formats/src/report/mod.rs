//! Output that describes runs and experiments: JSON summaries, event logs, lab results and counterexample reports.

pub mod counterexample;
pub mod event_lines;
pub mod event_log;
pub mod json_types;
pub mod lab_csv;
pub mod lab_json;
pub mod run_summary;
pub mod shiviz;
