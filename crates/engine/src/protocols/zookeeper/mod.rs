//! ZooKeeper's leader election recipe: each client creates an ephemeral sequential znode, and the lowest one leads. The
//! nodes are clients of a three-server ensemble.
//!
//! Simplifications: the ensemble's own election is abridged to a configurable outage, which sessions survive with
//! restarted timers; zxids continue across epochs; a list of children includes each child's `exists` data; clients ping
//! at exactly a third of the session timeout; and a sync gets a zxid like a write.

pub mod broadcast;
pub mod client;
pub mod data_tree;
pub mod disk;
pub mod ensemble_election;
pub mod failure_detector;
pub mod inspect;
pub mod invariants;
pub mod message;
pub mod process;
pub mod recipe;
pub mod rule_switches;
pub mod server;
pub mod session_tracker;
pub mod settings;
pub mod timer;

pub use process::Process;
pub use settings::RecipeSettings;
