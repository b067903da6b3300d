//! The time of the frame that is being rendered.

use std::sync::atomic::{AtomicU64, Ordering};

/// The tenth of a second that the frame being rendered falls in, or 0 between frames.
static FRAME_TENTH: AtomicU64 = AtomicU64::new(0);

/// Calls `render`, during which `frame_tenth` returns the tenth of a second that the timestamp `time_ms` falls in.
pub fn with_frame_time(time_ms: f64, render: impl FnOnce()) {
    FRAME_TENTH.store((time_ms / 100.0) as u64 + 1, Ordering::Relaxed);
    render();
    FRAME_TENTH.store(0, Ordering::Relaxed);
}

/// The current frame's timestamp in whole tenths of a second, or 0 between frames, when anything may update.
///
/// Slow-moving elements and text all update in the frame where this value changes, because a frame with layout and
/// paint costs as much as ten that only move messages.
pub fn frame_tenth() -> u64 {
    FRAME_TENTH.load(Ordering::Relaxed)
}
