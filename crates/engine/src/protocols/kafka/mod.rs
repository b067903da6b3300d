//! Kafka partition leadership (protocol id `appointed`): a controller appoints the leader from the ISR, without a vote.
//!
//! The nodes are brokers with one replica each, and the single server is the controller. Controller election is not
//! modeled: a restarted controller acts as a new one with the next controller epoch.

pub mod broker;
pub mod controller;
pub mod disk;
pub mod inspect;
pub mod invariants;
pub mod leader;
pub mod message;
pub mod process;
pub mod rule_switches;
pub mod settings;

pub use process::Process;
pub use settings::KafkaSettings;
