//! The fencing simulation: leaders write to a shared store, which rejects outdated fencing tokens.

pub(crate) mod leader_writes;
pub(crate) mod store;
pub(crate) mod workload;
