//! The Bully algorithm (Garcia-Molina 1982, textbook version): the live node with the highest id becomes coordinator.
//!
//! It assumes a synchronous system with bounded delay, no message loss and no pauses, and guarantees nothing otherwise.

mod coordinator_claims;
mod disk;
mod election;
mod failure_detector;
mod inspect;
mod invariants;
mod message;
mod process;
mod quorum;
mod rule_switches;
mod settings;
mod standby;
mod zen_discovery;

pub use disk::BullyRecord;
pub use message::{Attempt, BullyMessage};
pub use process::{Bully, State};
pub use rule_switches::Switch;
pub use settings::{Acceptance, BullySettings};
