//! User-visible text for the web app, the command line and exported pictures.
//!
//! The text itself is in the Fluent catalogs under `locales/`, which `catalog` reads. This crate chooses and combines
//! messages: it names the ids that the engine emits, describes events and actions, summarizes the state of a run
//! (`headline`) and explains its causes (`why`).

pub mod action_text;
pub mod builtin_scenarios;
pub mod catalog;
pub mod client_reads;
pub mod comparison;
pub mod event_text;
pub mod formatting;
pub mod glossary;
pub mod headline;
pub mod inspector;
pub mod lookup;
pub mod messages;
pub mod rule_text;
pub mod screen_reader;
pub mod store_writes;
pub mod why;
