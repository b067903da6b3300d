//! The results table and summary sentences of the Compare page.

use crate::comparison::{ComparisonStats, Side};
use crate::formatting::format_duration;
use crate::t;

/// The rows of the results table: the label, the formatted value and the number that sets the length of the bar.
pub fn table_rows(stats: &ComparisonStats) -> [(&'static str, String, u64); 5] {
    let messages = t!("compare-value-messages", sent = stats.election_messages, lost = stats.election_messages_lost);
    let two_leaders =
        t!("compare-value-duration", time = format_duration(stats.two_leaders), ongoing = stats.has_multiple_leaders);
    let rejected = t!("compare-value-rejected", rejected = stats.rejected, total = stats.stale_writes);
    [
        (t!("compare-metric-leaderless"), format_duration(stats.leaderless), stats.leaderless),
        (t!("compare-metric-messages"), messages, stats.election_messages),
        (t!("compare-metric-two-leaders"), two_leaders, stats.two_leaders),
        (t!("compare-metric-rejected"), rejected, 0),
        (t!("compare-metric-conflicting"), stats.conflicting.to_string(), stats.conflicting),
    ]
}

/// Compares the time without a leader. Times within 10% of each other count as similar.
pub fn compare_leaderless(left: &Side<'_>, right: &Side<'_>) -> String {
    let (a, b) = (left.stats.leaderless, right.stats.leaderless);
    let (left_time, right_time) = (format_duration(a), format_duration(b));
    if a + b == 0 {
        t!("compare-leaderless-never").into()
    } else if a.abs_diff(b) * 10 <= a.max(b) {
        t!("compare-leaderless-similar", left_time, right_time)
    } else {
        t!("compare-leaderless-different", left = left.name, left_time, right = right.name, right_time)
    }
}

/// Says how long each of the two compared runs had more than one leader, in one sentence per run.
pub fn compare_split_brain(left: &Side<'_>, right: &Side<'_>) -> String {
    let sentence = |side: &Side<'_>| match side.stats.two_leaders {
        0 => t!("compare-two-leaders-never", name = side.name),
        time => {
            let ongoing = side.stats.has_multiple_leaders;
            t!("compare-two-leaders", name = side.name, time = format_duration(time), ongoing)
        }
    };
    [left, right].map(sentence).join(" ")
}

/// Describes how the store handled stale writes in one of the two compared runs.
pub fn describe_store(side: &Side<'_>) -> String {
    let ComparisonStats { rejected, conflicting, accepted, has_tokens, fenced, .. } = side.stats;
    let name = side.name;
    match (has_tokens, fenced, rejected, conflicting) {
        (_, _, 0, 0) if accepted == 0 => t!("compare-store-empty", name),
        (_, _, 0, 0) => t!("compare-store-intact", name),
        (_, _, count, 0) => t!("compare-store-rejected", name, count),
        (false, _, _, count) => t!("compare-store-no-token", name, count),
        (true, false, _, count) => t!("compare-store-unfenced", name, count),
        (true, true, _, count) => t!("compare-store-fencing-failed", name, count),
    }
}
