//! The built-in scenarios.

mod builders;
mod bully;
mod detection_timeout;
mod fencing;
mod list;
mod question;
mod raft;
mod ring;

pub(crate) use builders::{ms, partition_off};
pub use fencing::list::FENCING_SCENARIOS;
pub use list::{BuiltinScenario, ELECTION_SCENARIOS, MEMBERSHIP_AND_READ_SCENARIOS};
pub use question::Question;

/// The algorithms compared by default: those with the strongest and the weakest guarantees.
pub const DEFAULT_COMPARISON: [&str; 2] = ["raft", "bully"];
