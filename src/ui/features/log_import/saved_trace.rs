//! Keeps the parsed logs in session storage, where the Logs page finds them.

use crate::ui::browser::storage::{Area, storage_key};

/// Session storage key for the trace (the events parsed from the logs), which lets it survive a reload.
pub const TRACE_KEY: &str = storage_key!("logs");

/// Saves a trace (the events parsed from the logs) in session storage, unless it exceeds the quota.
pub fn save_trace(text: &str) {
    Area::Session.remove(TRACE_KEY);
    Area::Session.set(TRACE_KEY, text);
}
