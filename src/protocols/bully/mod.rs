//! The Bully algorithm (Garcia-Molina 1982, textbook version): the live node with the highest id becomes coordinator.
//!
//! It assumes a synchronous system with bounded delay, no message loss and no pauses, and guarantees nothing otherwise.

mod claims;
mod detection;
mod disk;
mod election;
mod inspect;
mod message;
mod process;
mod properties;
mod quorum;
mod settings;
mod switches;

pub use disk::{BullyDisk, BullyRecord};
pub use message::{Attempt, BullyMessage};
pub use process::{Bully, BullyTimer, State};
pub use properties::Invariants;
pub use settings::{Acceptance, BullySettings};
pub use switches::Switch;
