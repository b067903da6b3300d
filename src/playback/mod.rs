//! Deterministic playback of a recording.
//!
//! `Scheduler` orders simulation events, script entries and user actions for the web app, the CLI and the lab. `Player`
//! adds seeking, rewind, undo and branching by restoring checkpoints and replaying from them.

pub mod acting;
pub mod arrival;
pub mod checkpoints;
pub mod director;
pub mod forks;
pub mod milestones;
pub mod news;
pub mod player;
pub mod recording;
pub mod runner;
pub mod spacetime;
pub mod trail;
pub mod travel;
pub mod walk;
