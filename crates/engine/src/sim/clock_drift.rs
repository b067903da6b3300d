//! A process's local clock, which can run faster or slower than simulated time.

use super::time::Micros;

const MILLION: i64 = 1_000_000;

/// Converts between simulated time and the time on one process's clock. The default clock is exact.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct LocalClock {
    /// How much faster than simulated time the clock runs, in parts per million. Negative if it runs slow.
    pub drift_ppm: i32,
    /// The simulated time at which the drift last changed.
    since: Micros,
    /// The clock's reading at `since`.
    reading: Micros,
}

impl LocalClock {
    /// The clock's reading at the simulated time `now`.
    pub fn read(&self, now: Micros) -> Micros {
        let elapsed = now - self.since;
        self.reading + if self.drift_ppm == 0 { elapsed } else { scale(elapsed, self.rate(), MILLION) }
    }

    /// The simulated time that passes while this clock advances by `duration`.
    pub fn simulated_duration(&self, duration: Micros) -> Micros {
        if self.drift_ppm == 0 { duration } else { scale(duration, MILLION, self.rate()) }
    }

    /// Changes the clock's rate from `now` on, without making its reading jump.
    pub fn set_drift(&mut self, now: Micros, drift_ppm: i32) {
        *self = LocalClock { drift_ppm: drift_ppm.clamp(-900_000, 9_000_000), since: now, reading: self.read(now) };
    }

    fn rate(&self) -> i64 {
        MILLION + i64::from(self.drift_ppm)
    }
}

fn scale(duration: Micros, numerator: i64, denominator: i64) -> Micros {
    (u128::from(duration) * numerator as u128 / denominator as u128) as Micros
}
