//! Output that describes runs and experiments: JSON summaries, event logs, lab results and counterexample reports.

mod counterexample;
mod event_lines;
mod event_log;
mod facts_json;
mod failover_json;
mod json_types;
mod lab_csv;
mod lab_json;
mod run_length;
pub mod run_summary;
mod run_text;
mod shiviz;
mod spreadsheet;
mod system_json;

pub use counterexample::CounterexampleReport;
pub use event_lines::{DisabledRulesLine, EventLine};
pub use event_log::{EventLog, export_json_lines, export_json_lines_up_to, export_shiviz, replay_events, replay_to};
pub use lab_csv::{csv_header, decode_csv, parse_csv, write_csv_rows};
pub use lab_json::LabSummaryLine;
pub use run_length::long_run_note;
pub use run_text::{describe_captions, describe_controls, describe_run, story_end};
pub use shiviz::{MAX_SHIVIZ_EVENTS, ShivizWriter};
pub use spreadsheet::escape_formula;
