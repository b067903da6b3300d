//! Data for the timeline (a space-time diagram): process states, messages and traffic counts. The index is updated as
//! the run plays, outlives the bounded event history, and is truncated when the run changes.

mod failovers;
mod index;
mod lanes;
mod messages;
mod traffic;
mod write_outages;

pub use failovers::{PlayedFailover, PlayedFailovers};
pub use index::TimelineIndex;
pub(crate) use index::find_flight;
pub use lanes::{LaneState, Lanes, Span};
pub use messages::{DeliveryState, NO_TERM, Segment};
