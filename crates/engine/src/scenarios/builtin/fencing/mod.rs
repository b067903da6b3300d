//! Scenarios in which split brain corrupts the store unless it checks fencing tokens (docs/protocols/fencing.md). Most
//! start with fencing off, so that the same run with fencing on shows the fix.

mod asymmetric_partition;
mod clock_drift;
mod incorrect_fencing;
pub(crate) mod list;
mod minority_leader;
mod paused_leader;
mod read_then_write;
mod store_issued_tokens;
mod two_coordinators;
mod zombie_client;
