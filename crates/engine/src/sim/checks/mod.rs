//! Correctness checks and measurements: invariants, linearizability, the client history and leadership metrics.
//! The lost-write check needs protocol state, so it is in `world::lost_writes`.

pub mod client_history;
pub mod invariants;
pub mod leadership_metrics;
pub mod linearizability;
