//! The fencing simulation: leaders write to a shared store, which rejects outdated fencing tokens.

pub mod leader_writes;
pub mod store;
pub mod workload;
