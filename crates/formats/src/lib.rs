//! Conclave's input and output formats: scenario and experiment files, share links, URLs and machine-readable reports.

pub mod document;
pub mod embed;
mod embed_snippets;
mod embed_status;
pub mod link;
pub mod report;
mod run_source;
mod setting_input;
mod setup;
pub mod syntax;
pub mod url;

pub use embed_snippets::{EmbedConfig, SnippetFormat, element_with_fallback};
pub use embed_status::{Leader, RejectedWrite, RunStatus};
pub use run_source::{RunSource, RunSourceError};
pub use setting_input::parse_setting_input;
pub use setup::{CLUSTER_SIZES, SPEEDS, Setup};
