//! Text for the import and export dialog.

use crate::formatting::{format_instant, format_number};
use crate::t;
use conclave_engine::sim::Micros;

/// States a link's length, with a warning above `limit`, the longest link that chat apps reliably keep intact.
pub fn link_length(length: usize, limit: usize) -> String {
    match length > limit {
        true => t!("files-link-too-long", length = format_number(length as u64), limit = format_number(limit as u64)),
        false => t!("files-link-length", length = format_number(length as u64)),
    }
}

/// Summarizes a run: `branched at 1,046 ms, played to 4,000 ms, 3 actions`.
pub fn run_summary(branched_at: Option<Micros>, latest: Micros, actions: usize) -> String {
    let ms = format_instant(latest);
    let actions = t!("files-run-actions", count = format_number(actions as u64));
    match branched_at {
        Some(at) => t!("files-run-summary-branched", branch_ms = format_instant(at), ms, actions),
        None => t!("files-run-summary", ms, actions),
    }
}
