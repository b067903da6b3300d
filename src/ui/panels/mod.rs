//! The text panels around the stage, such as the headline, inspector, event log and safety properties.

pub mod announcer;
pub mod event_log;
pub mod event_provider;
pub mod headline;
mod hint;
mod inspector;
pub mod node_table;
pub mod presentation_mode;
mod recent_events;
pub mod replicated_logs;
pub mod safety_properties;
pub mod sidebar;
mod simulated_run;
pub mod toast;
mod why_buttons;
pub mod why_panel;
