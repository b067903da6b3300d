//! Simulated time, in whole microseconds since the start of the run.

/// An instant or duration in microseconds. Integer time keeps native and wasm runs identical.
pub type Micros = u64;

pub const MILLISECOND: Micros = 1_000;
pub const SECOND: Micros = 1_000 * MILLISECOND;
pub const MINUTE: Micros = 60 * SECOND;
pub const HOUR: Micros = 60 * MINUTE;

/// The latest time a run can reach, about 11 days. Later deadlines are clamped to it.
pub const END_OF_TIME: Micros = 1_000_000 * SECOND;
