//! Scenarios in which split brain corrupts the store unless it checks fencing tokens (docs/protocols/fencing.md). Most
//! start with fencing off, so that the same run with fencing on shows the fix.

pub mod asymmetric_partition;
pub mod clock_drift;
pub mod incorrect_fencing;
pub mod list;
pub mod minority_leader;
pub mod paused_leader;
pub mod read_then_write;
pub mod store_issued_tokens;
pub mod two_coordinators;
pub mod zombie_client;

pub use list::FENCING_SCENARIOS;
