//! Settings for random process pauses, which model garbage collection.

use crate::sim::{Field, FieldKind, HOUR, MILLISECOND, Micros, Settings, Value};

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
    const FIELDS: &'static [Field] = &[
        Field { key: 0, id: "every", kind: FieldKind::Duration { low: 0, high: HOUR } },
        Field { key: 1, id: "length", kind: FieldKind::Range { low: 1, high: HOUR } },
    ];
    const PRESETS: &'static [(&'static str, fn() -> Self)] = &[("none", PauseConfig::default)];

    fn value(&self, key: u8) -> Value {
        match key {
            0 => Value::Duration(self.interval),
            _ => Value::Range(self.duration.0, self.duration.1),
        }
    }

    fn set(&mut self, key: u8, value: Value) {
        match (key, value) {
            (0, Value::Duration(interval)) => self.interval = interval,
            (1, Value::Range(low, high)) => self.duration = (low, high),
            _ => {}
        }
    }
}
