//! The unit of time that all stages use.

/// Microseconds, as a Unix timestamp or a signed duration.
pub type LogTime = i64;

pub const SECOND: LogTime = 1_000_000;
