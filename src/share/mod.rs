//! Conclave's input and output formats: scenario and experiment files, share links, URLs and machine-readable reports.

pub mod account;
pub mod address;
pub mod document;
pub mod event_lines;
pub mod exercise;
pub mod export;
pub mod found;
pub mod json;
pub mod lab_rows;
pub mod lab_summary;
pub mod link;
pub mod own_experiment;
pub mod parameters;
pub mod printed;
pub mod retelling;
pub mod saved;
pub mod scenes;
pub mod setup;
pub mod shiviz;
pub mod snippets;
pub mod source;
pub mod spacetime;
pub mod summary;
pub mod theme;
pub mod typed;
pub mod url;
