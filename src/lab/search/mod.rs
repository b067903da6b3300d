//! Randomized search for a run that reaches a goal, such as an invariant violation, and minimization of that
//! counterexample.
//!
//! Each round depends only on the seed and the round number, so a search finds the same run on any number of cores.

pub mod deeds;
pub mod goal;
pub mod odds;
pub mod round;
pub mod shorten;
pub mod state;
pub mod walk;
mod whom;
