//! What a restart says about a leader that had already been replaced. It may be the remedy and not the cause.

use super::cluster_log::{ClusterLog, SLACK};
use super::outages::STARTUP_WINDOW;
use crate::parse::{LogEventKind, MemberId, Quirk, SymptomKind};
use crate::time::{LogTime, SECOND};

/// Whether the old process of `leader` still logged between the takeover at `replaced_at` and its restart at `back_at`.
pub fn outlived_takeover(log: &ClusterLog, leader: MemberId, replaced_at: LogTime, back_at: LogTime) -> bool {
    if back_at <= replaced_at {
        return false;
    }
    let mut events = log.events_of(leader, replaced_at).take_while(|event| event.at < back_at);
    // Other lines shortly before the startup message may come from the new process.
    events.any(|event| event.kind == LogEventKind::ShutdownRequested)
        || log.symptoms_of(leader, replaced_at, back_at).any(|kind| matches!(kind, SymptomKind::Stall(_)))
        || log.line_after(leader, replaced_at).is_some_and(|line| line < back_at - STARTUP_WINDOW)
}

/// Whether `leader`, lost at `at`, may still have been running at `replaced_at`. An exit closes its connections.
pub fn may_have_hung(log: &ClusterLog, leader: MemberId, at: LogTime, replaced_at: LogTime, back_at: LogTime) -> bool {
    let mut losses = log.losses_between(leader, at - SLACK, replaced_at.max(at) + SECOND / 10).iter();
    // A replica reports the loss of its primary when the WAL stream breaks.
    back_at > replaced_at.max(at + SLACK) && !losses.any(|loss| loss.closed || log.system.has(Quirk::ManagesDatabase))
}
