//! Analyzes the logs of real clusters: who led when, in which term, and why leadership changed.
//!
//! The stages are `decode`, `split`, `parse`, `analyze`, `report` and `replay`, and no stage imports a later one. Start
//! at `pipeline`, which turns files into a `ClusterLog`.

pub mod bytes;
pub mod causes;
mod claims;
mod clock_steps;
pub mod clocks;
mod doubts;
pub mod exports;
pub mod files;
mod leads;
pub mod members;
mod membership;
pub mod mixing;
pub mod names;
pub mod observed;
mod order;
pub mod outages;
pub mod pattern;
mod reach;
pub mod reading;
pub mod record;
pub mod reigns;
pub mod sign;
pub mod stamp;
pub mod story;
mod successors;
pub mod summary;
pub mod systems;
mod tables;
pub mod times;
pub mod trace;
mod waiting;
pub mod wrapping;
