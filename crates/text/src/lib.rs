//! User-visible text for the web app, the command line and exported pictures.
//!
//! The text itself is in the Fluent catalogs under `locales/`, which `catalog` reads. This crate chooses and combines
//! messages: it names the ids that the engine emits, describes events and actions, summarizes the state of a run
//! (`headline`), tells each change of leader (`failover`), answers every other action (`answers`) and traces causes (`why`).

mod action_text;
pub mod answers;
mod builtin_scenarios;
pub mod catalog;
mod client_reads;
pub mod comparison;
mod connectivity;
mod event_text;
pub mod failover;
mod fault_tolerance;
mod formatting;
mod glossary;
pub mod headline;
pub mod inspector;
mod lookup;
mod message_kinds;
pub mod message_trace;
pub mod messages;
mod names;
pub mod region_loss;
mod rule_text;
mod screen_reader;
mod step_down;
pub mod steps;
mod store_damage;
mod store_writes;
pub mod system;
mod user_text;
pub mod why;
pub mod writes;

pub use action_text::{
    describe_action, describe_disabled_rules, describe_fault, describe_refusal, format_disk, format_drift,
    format_range, format_setting, rule_effects,
};
pub use builtin_scenarios::{builtin_caption, localized_scenario, title_and_summary};
pub use client_reads::{describe_stale_read, read_value};
pub use event_text::{EventLine, Topic, describe_event, format_field_value, loss_id, role_title};
pub use fault_tolerance::describe_fault_tolerance;
pub use formatting::{
    duration_parts, format_bare_range, format_bytes, format_duration, format_exact_range, format_instant, format_list,
    format_node_set, format_nodes, format_number, format_percent, format_rounded, format_zxid, printed_span,
    round_duration,
};
pub use glossary::{Entry, Glossary};
pub use lookup::{Words, fallback_name, fill_template, sentence_case};
pub use message_kinds::{format_message_counts, message_kind, message_title};
pub use names::{Names, with_names};
pub use rule_text::RuleText;
pub use screen_reader::{merge_announcements, to_speech};
pub use store_writes::{WriteStatus, display_number, item_name, repeated_write};
pub use user_text::{printable, printable_char};
