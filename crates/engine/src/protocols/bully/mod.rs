//! The Bully algorithm (Garcia-Molina 1982, textbook version): the live node with the highest id becomes coordinator.
//!
//! It assumes a synchronous system with bounded delay, no message loss and no pauses, and guarantees nothing otherwise.

pub mod coordinator_claims;
pub mod disk;
pub mod election;
pub mod failure_detector;
pub mod inspect;
pub mod invariants;
pub mod message;
pub mod process;
pub mod quorum;
pub mod rule_switches;
pub mod settings;

pub use disk::{BullyDisk, BullyRecord};
pub use invariants::Invariants;
pub use message::{Attempt, BullyMessage};
pub use process::{Bully, BullyTimer, State};
pub use rule_switches::Switch;
pub use settings::{Acceptance, BullySettings};
