//! Keeps traces (the events parsed from logs) in session storage, so that a report survives a reload.

use crate::ui::browser::storage::{Area, storage_key};

const TRACE_KEY: &str = storage_key!("logs");
/// The trace of the report that the user last closed or replaced.
const PREVIOUS_KEY: &str = storage_key!("previous-logs");

/// The open report's trace and the previous one.
pub fn load_traces() -> [Option<String>; 2] {
    [TRACE_KEY, PREVIOUS_KEY].map(|key| Area::Session.get(key))
}

/// Replaces the saved traces. If both don't fit, the open one comes first. Returns whether that one was saved.
pub fn save_traces(open: Option<&str>, previous: Option<&str>) -> bool {
    Area::Session.remove(TRACE_KEY);
    Area::Session.remove(PREVIOUS_KEY);
    let is_saved = open.is_none_or(|trace| Area::Session.set(TRACE_KEY, trace));
    if let Some(trace) = previous {
        Area::Session.set(PREVIOUS_KEY, trace);
    }
    is_saved
}
