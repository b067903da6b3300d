//! User-visible text for the web app, the command line and exported pictures.
//!
//! The text itself is in the Fluent catalogs under `locales/`, which `catalog` reads. This crate chooses and combines
//! messages: it names the ids that the engine emits, describes events and actions, summarizes the state of a run
//! (`headline`) and explains its causes (`why`).

#[macro_use]
pub mod catalog;

pub mod act_line;
pub mod asides;
pub mod compare;
pub mod event_line;
pub mod glossary;
pub mod headline;
pub mod inspect_line;
pub mod ledger;
pub mod lookup;
pub mod messages;
pub mod numbers;
pub mod reads;
pub mod rule_text;
pub mod spoken;
pub mod stories;
pub mod why;
