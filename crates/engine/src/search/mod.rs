//! Searches at random for a run that reaches a goal, such as an invariant violation, and minimizes that run.
//!
//! Each round depends only on the seed and the round number, so a search finds the same run on any number of cores.

pub mod explore;
pub mod fault_generator;
pub mod fingerprint;
pub mod goal;
pub mod minimize;
pub mod monitored_run;
pub mod target_selection;
pub mod turning_point;
