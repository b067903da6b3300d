//! Conclave's input and output formats: scenario and experiment files, share links, URLs and machine-readable reports.

pub mod document;
pub mod embed;
pub mod embed_snippets;
pub mod embed_status;
pub mod link;
pub mod report;
pub mod run_source;
pub mod setting_input;
pub mod setup;
pub mod syntax;
pub mod url;
