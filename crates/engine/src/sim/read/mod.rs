//! The interface through which other crates read the current state of a run. `facts` covers what has happened in it.

#![warn(missing_docs)]

mod cluster;
mod log;
mod messages;
mod node;
mod progress;
mod store;

pub use log::Log;
pub use node::{DiskState, Node};
pub use progress::LastStep;
pub use store::Work;
