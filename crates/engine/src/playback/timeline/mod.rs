//! Data for the timeline (a space-time diagram): process states, messages and traffic counts. The index is updated as
//! the run plays, outlives the bounded event history, and is truncated when the run changes.

pub mod index;
pub mod lanes;
pub mod messages;
pub mod traffic;

pub use index::{TimelineIndex, find_flight};
