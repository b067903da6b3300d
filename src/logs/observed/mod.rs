//! Stage 6: shows a trace like a simulated run, checks its invariants and reruns its faults in the simulator.
//!
//! An `ObservedRun` is built from the trace and summary alone, so the web app can show them wherever they were
//! produced.

pub mod account;
mod answers;
pub mod band;
pub mod blows;
mod cuts;
pub mod known;
mod lines;
pub mod moving;
pub mod onward;
pub mod picture;
pub mod promises;
pub mod run;
pub mod scene;
pub mod sequence;
pub mod telling;
pub mod what_if;

pub use known::{Liveness, MemberState};
pub use run::{ObservedEvent, ObservedKind, ObservedRun};
