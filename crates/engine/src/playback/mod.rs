//! Deterministic playback of a recording.
//!
//! `Scheduler` orders simulation events, script entries and user actions for the web app, the CLI and the lab. `Player`
//! adds seeking, rewind, undo and branching by restoring checkpoints and replaying from them.

pub mod bounded_seek;
pub mod branches;
pub mod checkpoints;
pub mod fast_forward;
pub mod headless;
pub mod milestone_navigation;
pub mod milestones;
pub mod player;
pub mod recording;
pub mod replay_digests;
pub mod scheduler;
pub mod seek_and_rewind;
pub mod timeline;
pub mod undo;
