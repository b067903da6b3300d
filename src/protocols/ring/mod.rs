//! Ring election (Chang and Roberts 1979): ids travel around a fixed one-way ring, and the node whose id returns wins.
//!
//! The original has no failure handling, so this version adds skipping of silent successors, heartbeats and retries. A
//! lost message looks like a dead successor, so the invariants hold only without loss, long delays or pauses.

mod disk;
mod election;
mod inspect;
mod leading;
mod message;
mod neighbours;
mod process;
mod properties;
mod settings;
mod switches;

pub use message::RingMessage;
pub use process::{Ring, RingTimer, State};
pub use settings::{Direction, RingSettings};
pub use switches::Switch;
