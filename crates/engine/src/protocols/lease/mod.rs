//! Leader election with a compare-and-set lease, as in Kubernetes controllers, Patroni, and Chubby and Consul clients.
//!
//! Candidates poll a versioned record and acquire the lease once it has gone unrenewed for its whole duration. The
//! service that stores the record is modeled as a single server, without an election of its own.

pub mod candidate;
pub mod disk;
pub mod inspect;
pub mod invariants;
pub mod message;
pub mod process;
pub mod rule_switches;
pub mod service;
pub mod settings;

pub use process::Process;
pub use settings::LeaseSettings;
