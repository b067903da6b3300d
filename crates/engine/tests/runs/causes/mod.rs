//! Which faults the account of a failover names.
//!
//! Three tests inject up to four random actions into a settled cluster of three to five nodes, for every algorithm.
//!
//! - `replay` replays the first failover with only the named faults and the clients' requests, which must depose the
//!   leader. Each named fault must also depose it alone, be needed by the others, or change the successor or the timing
//!   by more than a tenth of a timeout.
//! - `later_failovers` replays the next three failovers, each from the end of the one before, with the unnamed link
//!   settings, slow disks and drift undone. This check is more lenient, because earlier crashes, cuts and drops stay in
//!   effect. An account that names no fault fails it.
//! - `events` compares all four accounts with the events. For example, a node that "didn't hear from" its leader must
//!   have received no heartbeat from it.
//!
//! The pass rates in `docs/failover-reference.md` are for 2,000 seeds in each of 11 configurations:
//!
//! ```sh
//! FIRST_SEED=9400001 cargo test-full --test runs causes:: -- --nocapture --test-threads 1
//! ```

mod events;
mod examples;
mod later_failovers;
mod replay;
