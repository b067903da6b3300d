//! The browser-independent parts of embedding: messages, event detection and frame sizing. See `docs/embedding.md`.

mod event_tracker;
mod frame_height;
mod protocol;

pub use event_tracker::EventTracker;
pub use frame_height::preferred_height;
pub use protocol::{
    Command, CommandMessage, Event, FIELDS, MAX_COMMANDS_PER_SECOND, MAX_SEEK_TIME, NAMESPACE, VERSION,
};
