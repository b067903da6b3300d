//! The text panels around the stage, such as the headline, inspector, event log and safety properties.

pub mod annals;
pub mod announcer;
pub mod events;
pub mod headline;
pub mod hint;
pub mod log;
pub mod logs;
pub mod notice;
pub mod presenting;
pub mod promises;
pub mod rail;
pub mod selected;
pub mod simulated;
pub mod table;
pub mod why;
pub mod why_chain;
