//! Correctness checks and measurements: invariants, linearizability, the client history and leadership metrics.
//! The lost-write check needs protocol state, so it is in `world::lost_writes`.

pub(crate) mod client_history;
pub(crate) mod invariants;
pub(crate) mod leadership_metrics;
pub(crate) mod linearizability;
