//! Ring election (Chang and Roberts 1979): ids travel around a fixed one-way ring, and the node whose id returns wins.
//!
//! The original has no failure handling, so this version adds skipping of silent successors, heartbeats and retries. A
//! lost message looks like a dead successor, so the invariants hold only without loss, long delays or pauses.

mod announcement;
mod disk;
mod election;
mod inspect;
mod invariants;
mod message;
mod process;
mod rule_switches;
mod settings;
mod successor;

pub(crate) use process::RingTimer;
pub use process::{Ring, State};
pub use rule_switches::Switch;
pub use settings::{Direction, RingSettings};
