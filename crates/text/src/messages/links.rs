//! Notices and errors about shared links and URL parameters.

use crate::formatting::{format_instant, format_number};
use crate::t;
use conclave_engine::sim::Micros;
use std::cmp::Ordering;

/// Confirms that the link to a comparison was copied, with a warning if it is longer than `limit`.
pub fn comparison_link_copied(length: usize, limit: usize) -> String {
    let copied = t!("url-comparison-copied");
    if length <= limit {
        return copied.into();
    }
    let warning =
        t!("url-comparison-too-long", length = format_number(length as u64), limit = format_number(limit as u64));
    format!("{copied} {warning}")
}

/// Explains why replaying a link diverges from the shared run at time `since`. `created` is the engine revision that
/// made the link, and `current` is this build's.
pub fn replay_diverges(created: u32, current: u32, since: Micros) -> String {
    let cause = match created.cmp(&current) {
        Ordering::Less => t!("url-older-engine", created, current),
        Ordering::Equal => t!("url-history-mismatch").into(),
        Ordering::Greater => t!("url-newer-engine", created, current),
    };
    let effect = match since {
        0 => t!("url-diverges-at-start").into(),
        _ => t!("url-diverges-at", ms = format_instant(since)),
    };
    format!("{cause} {effect}")
}
