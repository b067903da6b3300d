//! Analyzes the logs of real clusters: who led when, in which term, and why leadership changed.
//!
//! The stages are `decode`, `split`, `parse`, `analyze`, `report` and `replay`, and no stage imports a later one. Start
//! at `pipeline`, which turns files into a `ClusterLog`.

pub mod analyze;
pub mod decode;
pub mod parse;
pub mod pipeline;
pub mod replay;
pub mod report;
pub mod split;
