//! Helpers that the tests of several crates share.

pub mod chaos;
pub mod cluster;
pub mod golden;
pub mod manual_raft;
pub mod paxos_fixtures;
pub mod playback;
pub mod raft_harness;
pub mod recipe_cluster;
pub mod repo;
pub mod run_summary;
pub mod scenario_run;
pub mod sweep;
pub mod tcp;
pub mod toy;
pub mod zab_ensemble;

// Cargo.toml says why this is a dependency.
use once_cell as _;
