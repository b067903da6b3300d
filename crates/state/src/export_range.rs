//! The default time range of an exported image, as its start and end in simulated milliseconds.

use conclave_render::export::ExportError;

const MIN_LENGTH_MS: u64 = 300;
const MAX_ACTION_AGE_MS: u64 = 3_000;
const LEAD_IN_MS: u64 = 50;
/// The length of the range if the run hasn't started yet.
const INITIAL_LENGTH_MS: u64 = 1_000;

/// A short range that ends now, and that includes the last action if that was recent.
pub fn ending_at(now_ms: u64, last_action_ms: Option<u64>) -> (u64, u64) {
    let recent = last_action_ms.filter(|&at| now_ms.saturating_sub(at) <= MAX_ACTION_AGE_MS);
    let start = recent.map_or(now_ms, |at| at.saturating_sub(LEAD_IN_MS));
    (start.min(now_ms.saturating_sub(MIN_LENGTH_MS)), now_ms)
}

/// The range to try next, if another one could avoid `error`.
pub fn after_error((start, end): (u64, u64), error: &ExportError) -> Option<(u64, u64)> {
    match error {
        ExportError::EmptySpan => Some((start, start + INITIAL_LENGTH_MS)),
        ExportError::SpanTooLong { .. } if end - start > 1 => Some((end - (end - start) * 2 / 3, end)),
        _ => None,
    }
}
