//! The leader election protocols, as pure state machines that don't depend on each other.
//! To add one, implement `sim::protocol::Protocol` in a new directory here, then add a catalog in `locales/` and a line
//! in `scenarios/algorithm_registry.rs`.

mod aliases;
pub mod bully;
pub mod kafka;
pub mod lease;
pub mod paxos;
pub mod raft;
mod retired;
pub mod ring;
mod rule_switches;
pub mod zab;
pub mod zookeeper;

pub use aliases::{
    ALGORITHM_ALIASES, PATRONI_ALGORITHM, PATRONI_PRESET, PATRONI_SERVICE, SETTING_ALIASES, SETTING_PREFIXES,
    SINGLE_DECREE_ALGORITHM, STANDBY_ALGORITHM, STANDBY_PRESET, SYSTEMS, SYSTEMS_WITHOUT_PRESET, UNSUPPORTED_SYSTEMS,
    URL_ALIASES, upstream_name,
};
pub use retired::RETIRED_SETTINGS;

/// Abbreviations accepted in hand-written URLs, as (abbreviation, full protocol id).
pub(crate) const SHORT_IDS: &[(&str, &str)] = &[("zk", "zookeeper")];
