//! The browser-independent parts of embedding: the `postMessage` protocol between an iframe and its host page, event detection and frame sizing. See `docs/embedding.md`.

pub mod event_tracker;
pub mod frame_height;
pub mod protocol;
