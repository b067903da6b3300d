//! Kafka partition leadership (protocol id `appointed`): a controller appoints the leader from the ISR, without a vote.
//!
//! The nodes are brokers with one replica each, and the single server is the controller. Neither KRaft's controller
//! quorum nor any other controller election is modeled: a restarted controller acts as a new one with the next
//! controller epoch.

mod broker;
mod controller;
mod detection;
mod disk;
mod elr;
mod inspect;
mod invariants;
mod leader;
mod message;
mod process;
mod rule_switches;
mod settings;
mod shutdown;
mod write_path;

pub use process::Process;
pub use rule_switches::{Switch, Switches};
pub use settings::KafkaSettings;
