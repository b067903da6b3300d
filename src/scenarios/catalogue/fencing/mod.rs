//! Scenarios in which split brain corrupts the store unless it checks fencing tokens (docs/protocols/fencing.md). Most
//! start with fencing off, so that the same run with fencing on shows the fix.

mod broken_store;
mod drifting_clock;
mod half_deaf_leader;
mod minority_leader;
mod paused_leader;
mod read_then_write;
mod shelf;
mod store_grants;
mod two_coordinators;
mod zombie_client;

pub use shelf::FENCING_SCENARIOS;
