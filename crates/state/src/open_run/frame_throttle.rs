//! Converts wall-clock time to simulated time, and limits how often text and panels are redrawn.

use super::Refresh;
use conclave_engine::sim::Micros;

/// Time between panel updates, in tenths of a second.
const PANEL_INTERVAL_TENTHS: u64 = 5;

/// Stands for the tenth of a second when no frame is being rendered, and nothing is throttled.
pub const BETWEEN_FRAMES: u64 = 0;

#[derive(Default)]
pub struct FrameThrottle {
    remainder: u64,
    last_tenth: u64,
    last_panel_update: u64,
}

impl FrameThrottle {
    /// Converts a frame's wall-clock duration to simulated time, carrying the remainder over to the next frame.
    pub fn scale(&mut self, wall_time: Micros, (numerator, denominator): (u32, u32)) -> Micros {
        let total = wall_time * u64::from(numerator) + self.remainder;
        self.remainder = total % u64::from(denominator);
        total / u64::from(denominator)
    }

    pub fn next_refresh(&mut self, tenth: u64, is_urgent: bool) -> Refresh {
        let previous = std::mem::replace(&mut self.last_tenth, tenth);
        if is_urgent || tenth == BETWEEN_FRAMES || tenth.abs_diff(self.last_panel_update) >= PANEL_INTERVAL_TENTHS {
            self.last_panel_update = tenth;
            return Refresh::All;
        }
        if previous == tenth { Refresh::AnimationOnly } else { Refresh::Readouts }
    }
}
