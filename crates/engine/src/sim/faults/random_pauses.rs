//! Settings for random process pauses, which model garbage collection.

use crate::settings_table;
use crate::sim::{HOUR, MILLISECOND, Micros, Settings};

/// Frequency and duration of random pauses. An `interval` of 0 disables them.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct PauseConfig {
    /// Mean time between a node's pauses. Each gap is uniformly distributed between 0 and twice this value.
    pub interval: Micros,
    pub duration: (Micros, Micros),
}

impl Default for PauseConfig {
    fn default() -> PauseConfig {
        PauseConfig { interval: 0, duration: (50 * MILLISECOND, 400 * MILLISECOND) }
    }
}

impl Settings for PauseConfig {
    const PRESETS: &'static [(&'static str, fn() -> Self)] = &[("none", PauseConfig::default)];

    settings_table! {
        [0, "every"] interval: Duration(0..=HOUR), min_nonzero = MILLISECOND;
        [1, "length"] duration: Range(1..=HOUR);
    }
}
