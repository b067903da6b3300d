//! Correctness checks: invariants, linearizability and the client history.
//! The lost-write check needs protocol state, so it is in `world::lost_writes`.

pub(crate) mod client_history;
pub(crate) mod invariants;
pub(crate) mod linearizability;
