//! Sums up a comparison whose faults aren't those of a question.

use super::{ComparisonStats, Elector, Side, StepDownTrigger};
use crate::formatting::format_duration;
use crate::t;

/// Says what explains the state of the two stores. Empty until a stale write has reached one of them.
pub fn conclusion([left, right]: &[Side; 2]) -> String {
    let [a, b] = [left.stats, right.stats];
    let name_of = |is_left: bool| if is_left { &left.name } else { &right.name };
    let is_fence_broken = [a, b].iter().any(|stats| stats.is_fenced && stats.seats_sold_twice > 0);
    if a.is_undisturbed() && b.is_undisturbed() || is_fence_broken {
        return String::new();
    }
    let cause = match (a.is_fenced, b.is_fenced) {
        _ if a.lacks_tokens && b.lacks_tokens => t!("compare-cause-no-tokens").into(),
        _ if a.lacks_tokens || b.lacks_tokens => t!("compare-cause-one-without-tokens", name = name_of(a.lacks_tokens)),
        (true, true) if a.rejected.min(b.rejected) > 0 => t!("compare-cause-fenced").into(),
        (true, true) => {
            t!("compare-cause-one-fenced", name = name_of(a.rejected > 0), other = name_of(a.rejected == 0))
        }
        (false, false) if a.seats_sold_twice.min(b.seats_sold_twice) > 0 => t!("compare-cause-unfenced").into(),
        (false, false) => t!("compare-cause-one-stale-leader", name = name_of(a.seats_sold_twice > 0)),
        (is_left, _) if a.rejected + b.rejected == 0 => t!("compare-cause-fence-unused", name = name_of(is_left)),
        _ if a.seats_sold_twice + b.seats_sold_twice == 0 => {
            t!("compare-cause-one-fenced-safe", name = name_of(a.is_fenced), other = name_of(!a.is_fenced))
        }
        (is_left, _) => t!("compare-cause-fencing-differs", name = name_of(is_left)),
    };
    // Two runs share a name only if they have the same algorithm and fencing, and so the same note.
    let pairs = [(left, right), (right, left)].into_iter().take(if left.name == right.name { 1 } else { 2 });
    let notes = pairs.filter_map(|(side, other)| overlap_note(side, other));
    std::iter::once(cause).chain(notes).collect::<Vec<_>>().join(" ")
}

/// What ended the time with two leaders on `side`, or didn't, if that sets it apart from `other`.
fn overlap_note(Side { name, stats }: &Side, other: &Side) -> Option<String> {
    if stats.store_issues_tokens && stats.fenced_nodes.len() > 1 {
        return Some(t!("compare-cause-new-tokens", name));
    }
    if stats.store_issues_tokens && stats.is_fenced {
        return Some(t!("compare-note-store-tokens", name));
    }
    let outlasts_other = stats.step_down_trigger.is_none() && other.stats.step_down_trigger.is_some();
    if stats.has_pause && outlasts_other && stats.seats_sold_twice > other.stats.seats_sold_twice.max(1) {
        return Some(t!("compare-cause-keeps-leading", name));
    }
    let is_shorter = stats.two_leaders + other.stats.timeout.unwrap_or(0) < other.stats.two_leaders;
    match stats.step_down_trigger.filter(|_| is_shorter && !stats.has_pause)? {
        StepDownTrigger::Store => Some(t!("compare-cause-rejection", name)),
        StepDownTrigger::Timer if other.stats.step_down_trigger == Some(StepDownTrigger::Timer) => None,
        StepDownTrigger::Timer => {
            let can_add_timer = other.stats.elector == Elector::Majority;
            Some(t!("compare-cause-timer", name, other = other.name, can_add_timer))
        }
        StepDownTrigger::Message => None,
    }
}

/// The most serious result of one run so far, as a short sentence.
pub fn verdict(stats: &ComparisonStats) -> String {
    let cause = if stats.is_fenced { t!("compare-despite-fencing") } else { t!("compare-without-fencing") };
    match *stats {
        ComparisonStats { seats_sold_twice: count @ 1.., .. } => t!("compare-verdict-seats", count, cause),
        ComparisonStats { rejected: count @ 1.., .. } => t!("compare-verdict-fenced", count),
        ComparisonStats { leaders, .. } if leaders.len() > 1 => t!("compare-verdict-two-leaders").into(),
        ComparisonStats { leaders, .. } if leaders.is_empty() => t!("compare-verdict-leaderless").into(),
        ComparisonStats { failover: Some(time), timeout: Some(timeout), .. } => {
            t!("compare-verdict-failover", time = format_duration(time), timeout = format_duration(timeout))
        }
        _ => t!("compare-verdict-healthy").into(),
    }
}
