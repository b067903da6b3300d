//! Converts wall-clock time to simulated time and throttles UI updates.

use conclave_engine::sim::Micros;
use std::sync::atomic::{AtomicU64, Ordering};

/// Time between panel updates, in tenths of a second.
const PANEL_INTERVAL_TENTHS: u64 = 5;

/// The tenth of a second that the frame being rendered falls in, or 0 between frames.
static FRAME_TENTH: AtomicU64 = AtomicU64::new(0);

/// Playback state kept between animation frames. It limits how often text and panels are redrawn, and carries over the
/// rounding remainder when a frame's wall-clock time is converted to simulated time.
#[derive(Default)]
pub struct FrameThrottle {
    remainder: u64,
    last_tenth: u64,
    last_panel_update: u64,
}

/// How much of the UI a frame refreshes. Messages in flight move in every frame.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Refresh {
    AnimationOnly,
    /// Refreshes messages in flight, plus slow-moving elements and text, such as the timeline and the clock.
    Readouts,
    /// Refreshes the whole UI on this frame: messages in flight, the timeline, the clock and the panels.
    All,
}

impl FrameThrottle {
    /// Converts a frame's wall-clock duration to simulated time at the playback speed `numerator / denominator`,
    /// carrying the remainder over to the next frame.
    pub fn scale(&mut self, wall_time: Micros, numerator: u32, denominator: u32) -> Micros {
        let total = wall_time * u64::from(numerator) + self.remainder;
        self.remainder = total % u64::from(denominator);
        total / u64::from(denominator)
    }

    pub fn next_refresh(&mut self, urgent: bool) -> Refresh {
        let tenth = frame_tenth();
        if urgent || tenth == 0 || tenth.abs_diff(self.last_panel_update) >= PANEL_INTERVAL_TENTHS {
            (self.last_tenth, self.last_panel_update) = (tenth, tenth);
            return Refresh::All;
        }
        match std::mem::replace(&mut self.last_tenth, tenth) == tenth {
            true => Refresh::AnimationOnly,
            false => Refresh::Readouts,
        }
    }
}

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
