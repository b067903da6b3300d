//! Conclave's input and output formats: scenario and experiment files, share links, URLs and embed messages.

mod cluster_form;
mod cluster_growth;
pub mod counterexample;
pub mod document;
pub mod embed;
mod embedded_run;
pub mod figure_draft;
mod figure_rules;
mod id_rules;
mod initial_logs;
pub mod link;
mod name_rules;
pub mod proposals;
pub mod replay;
mod run_source;
mod setting_input;
mod setup;
pub mod syntax;
mod theme;
mod timeout_setting;
pub mod url;

pub use cluster_form::{ClusterForm, FormInput, FormProblem, PATRONI_MODES, PATRONI_NODE_SETTINGS};
pub use cluster_growth::{ClusterGrowth, GrowthError, grow_cluster};
pub use embedded_run::parse_embedded_run;
pub use figure_rules::{FigureError, MAX_CAPTION_CHARS, MAX_CAPTIONS, MAX_LABEL_CHARS, check_figure};
pub use id_rules::IdError;
pub use initial_logs::log_matching_warnings;
pub use name_rules::{LabelError, MAX_NAME_CHARS, check_labels};
pub use run_source::{ChoiceError, Choices, DEFAULT_RUN_DURATION, RunSource, RunSourceError};
pub use setting_input::parse_setting_input;
pub use setup::{CLUSTER_SIZES, FIGURE_8_OUTCOMES, SINGLE_DECREE_PRESET, Setup};
pub use theme::Theme;
pub use timeout_setting::timeout_field;
