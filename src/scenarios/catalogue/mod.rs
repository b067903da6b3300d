//! The built-in scenarios.

mod fencing;
mod shelf;
mod writing;

mod bully;
mod members;
mod raft_clean_failover;
mod raft_deaf_follower;
mod raft_disruptive_server;
mod raft_even_cluster;
mod raft_half_deaf_leader;
mod raft_log_check;
mod raft_old_term_entry;
mod raft_remembered_vote;
mod raft_split_vote;
mod raft_stale_leader;
mod raft_stuck_candidate;
mod raft_transfer;
mod reads;
mod ring;

/// The algorithms compared by default: those with the strongest and the weakest guarantees.
pub const DEFAULT_COMPARISON: [&str; 2] = ["raft", "bully"];

pub use fencing::FENCING_SCENARIOS;
pub use shelf::{BuiltinScenario, ELECTION_SCENARIOS, MEMBERSHIP_AND_READ_SCENARIOS};
