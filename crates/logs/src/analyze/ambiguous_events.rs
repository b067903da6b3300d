//! Resolves events whose meaning depends on the surrounding events.

use crate::parse::event::{LogEvent, LogEventKind, StepDownReason};
use crate::split::timestamp::{LogTime, SECOND};

/// A real step-down has other events within these windows, because peers notice its cause or its effect.
const WINDOW_BEFORE: LogTime = 40 * SECOND;
const WINDOW_AFTER: LogTime = 2 * SECOND;

/// Treats "no leader" as a step-down only if other events are nearby. Otherwise the member may be an isolated follower.
pub fn resolve_no_leader_events(events: &mut [LogEvent]) {
    for index in 0..events.len() {
        if events[index].kind == LogEventKind::SteppedDown(StepDownReason::NoLeader) {
            let at = events[index].at;
            let has_earlier = index > 0 && events[index - 1].at > at - WINDOW_BEFORE;
            let has_later = events.get(index + 1).is_some_and(|next| next.at < at + WINDOW_AFTER);
            events[index].kind = match has_earlier || has_later {
                true => LogEventKind::SteppedDown(StepDownReason::Unknown),
                false => LogEventKind::LostLeader { leader: None, term: None },
            };
        }
    }
}
