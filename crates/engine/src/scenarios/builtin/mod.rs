//! The built-in scenarios.

pub mod builders;
pub mod bully;
pub mod fencing;
pub mod list;
pub mod raft;
pub mod ring;

/// The algorithms compared by default: those with the strongest and the weakest guarantees.
pub const DEFAULT_COMPARISON: [&str; 2] = ["raft", "bully"];

pub use fencing::FENCING_SCENARIOS;
pub use list::{BuiltinScenario, ELECTION_SCENARIOS, MEMBERSHIP_AND_READ_SCENARIOS};
