//! The built-in scenarios.

mod builders;
mod bully;
mod fencing;
mod list;
mod raft;
mod ring;

pub(crate) use builders::{ms, partition_off};
pub use fencing::list::FENCING_SCENARIOS;
pub use list::{BuiltinScenario, ELECTION_SCENARIOS, MEMBERSHIP_AND_READ_SCENARIOS};

/// The algorithms compared by default: those with the strongest and the weakest guarantees.
pub const DEFAULT_COMPARISON: [&str; 2] = ["raft", "bully"];
