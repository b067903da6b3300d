//! Ring election (Chang and Roberts 1979): ids travel around a fixed one-way ring, and the node whose id returns wins.
//!
//! The original has no failure handling, so this version adds skipping of silent successors, heartbeats and retries. A
//! lost message looks like a dead successor, so the invariants hold only without loss, long delays or pauses.

pub mod announcement;
pub mod disk;
pub mod election;
pub mod inspect;
pub mod invariants;
pub mod message;
pub mod process;
pub mod rule_switches;
pub mod settings;
pub mod successor;

pub use message::RingMessage;
pub use process::{Ring, RingTimer, State};
pub use rule_switches::Switch;
pub use settings::{Direction, RingSettings};
