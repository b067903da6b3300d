//! Deterministic playback of a recording.
//!
//! `Scheduler` orders simulation events, script entries and user actions for the web app, the CLI and the lab. `Player`
//! adds seeking, rewind, undo and branching by restoring checkpoints and replaying from them.

mod bounded_seek;
mod branches;
mod captions;
mod checkpoints;
mod fast_forward;
pub mod headless;
mod line_times;
mod milestone_navigation;
mod milestones;
mod placeholders;
pub mod player;
mod recording;
mod replay_digests;
mod scheduler;
mod scout;
mod script_trace;
mod seek_and_rewind;
mod slices;
mod steps;
pub mod timeline;
mod undo;

pub use bounded_seek::{Seek, SeekTarget, is_overloaded, last_action_time, step_budget};
pub use branches::Branch;
pub use captions::{CaptionTrack, Cue};
pub use fast_forward::{FastForward, NORMAL_SPEED_HOLD, RoleChange, to_sim_time};
pub use milestone_navigation::{MilestoneFilter, MilestoneSearch};
pub use milestones::{Milestone, MilestoneKind};
pub use placeholders::{CaptionValues, Placeholder};
pub use recording::{Recording, UserAction};
pub use replay_digests::{DigestSample, ENGINE_REVISION, MAX_SAMPLES, matches_until};
pub(crate) use scheduler::NextStep;
pub use scheduler::Scheduler;
pub use scout::Scout;
pub use script_trace::{LineOutcome, NoEffect, ScriptTrace};
pub use slices::{Allowance, Percent, Progress, percent};
pub use steps::Step;
