//! Lets a long computation on the main thread pause regularly, so that the page can repaint and handle input.

use crate::ui::browser::timers::{sleep, wall_clock_ms};

/// How long a long-running job computes before it yields to the browser, in milliseconds.
const SLICE_MS: f64 = 40.0;

pub struct TimeSlice {
    start_ms: f64,
}

impl TimeSlice {
    pub fn start() -> TimeSlice {
        TimeSlice { start_ms: wall_clock_ms() }
    }

    pub fn is_over(&self) -> bool {
        wall_clock_ms() - self.start_ms >= SLICE_MS
    }

    /// Hands control to the browser, and then starts the next slice.
    pub async fn pause(&mut self) {
        sleep(0).await;
        *self = TimeSlice::start();
    }
}
