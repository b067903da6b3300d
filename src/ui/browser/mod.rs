//! Browser APIs: storage, history, downloads, chunk loading, workers, and tasks and listeners that end with their owner.

pub mod back_gesture;
pub mod clipboard;
pub mod decoding;
pub mod dom;
pub mod downloads;
pub mod error_message;
pub mod executor;
pub mod fetch;
pub mod file_input;
pub mod history;
pub mod host_messages;
pub mod host_style;
pub mod languages;
pub mod listeners;
pub mod loading;
pub mod media;
pub mod preferences;
pub mod reactive;
pub mod scope;
pub mod storage;
pub mod thread;
pub mod timers;
pub mod workers;
