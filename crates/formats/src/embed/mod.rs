//! The browser-independent parts of embedding: messages, event detection and frame sizing. See `docs/embedding.md`.

pub mod event_tracker;
pub mod frame_height;
pub mod protocol;
