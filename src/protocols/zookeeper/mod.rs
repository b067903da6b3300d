//! ZooKeeper's leader election recipe: each client creates an ephemeral sequential znode, and the lowest one leads. The
//! nodes are clients of a three-server ensemble.
//!
//! Simplifications: the ensemble's own election is abridged to a configurable outage, which sessions survive with
//! restarted timers; zxids continue across epochs; a list of children includes each child's `exists` data; clients ping
//! at exactly a third of the session timeout; and a sync gets a zxid like a write.

pub mod broadcast;
pub mod client;
pub mod disk;
pub mod ensemble;
pub mod expiry;
pub mod inspect;
pub mod message;
pub mod process;
pub mod properties;
pub mod recipe;
pub mod server;
pub mod settings;
pub mod switches;
pub mod timer;
pub mod tree;
pub mod watching;

pub use process::Process;
pub use settings::RecipeSettings;
