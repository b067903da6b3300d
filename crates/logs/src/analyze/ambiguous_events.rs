//! Resolves events whose meaning depends on the surrounding events.

use super::cluster_log::SLACK;
use crate::parse::{LogEvent, LogEventKind, MemberId, StepDownReason};
use crate::time::{LogTime, SECOND};
use std::collections::{BTreeMap, BTreeSet};

/// How far before a "no leader" log line to look for another event. The line counts as a step-down only if there is one
/// in this window or within `WINDOW_AFTER` after it, because peers notice a real step-down's cause or effect.
const WINDOW_BEFORE: LogTime = 40 * SECOND;
const WINDOW_AFTER: LogTime = 2 * SECOND;

/// Reclassifies each "no leader" log event: as a step-down if other events are close in time, and otherwise as
/// `LostLeader`, because the member may be an isolated follower.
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

/// Fills in the leader of `LostLeader` events that name none: a peer that just disconnected, or else the last leader.
pub fn infer_lost_leaders(events: &mut [LogEvent]) {
    let mut seen: BTreeMap<MemberId, MemberId> = BTreeMap::new();
    let mut current_leader = None;
    for index in 0..events.len() {
        let LogEvent { at, member, kind, .. } = events[index];
        match kind {
            LogEventKind::BecameLeader { .. } | LogEventKind::ActedAsLeader => current_leader = Some(member),
            LogEventKind::SawLeader { leader, .. } | LogEventKind::BecameFollower { leader: Some(leader), .. } => {
                seen.insert(member, leader);
            }
            LogEventKind::LostLeader { leader: None, term } => {
                let later = events[index..].iter().take_while(|event| event.at < at + SLACK);
                let earlier = events[..index].iter().rev().take_while(|event| event.at > at - SLACK);
                let near = later.chain(earlier).filter_map(|event| match event.kind {
                    LogEventKind::LostPeer { peer, .. } if peer != member => Some(((event.at - at).abs(), peer)),
                    _ => None,
                });
                let disconnected = near.min_by_key(|(distance, _)| *distance).map(|(_, peer)| peer);
                let last_known = seen.get(&member).copied().or(current_leader);
                let leader = disconnected.or(last_known).or_else(|| initial_leader(&events[index..]));
                events[index].kind = LogEventKind::LostLeader { leader, term };
            }
            _ => {}
        }
    }
}

/// The first member that steps down without having been elected, and so must have led from the start.
fn initial_leader(events: &[LogEvent]) -> Option<MemberId> {
    let mut elected = BTreeSet::new();
    events.iter().find_map(|event| match event.kind {
        LogEventKind::BecameLeader { .. } => {
            elected.insert(event.member);
            None
        }
        LogEventKind::SteppedDown(_) => Some(event.member).filter(|member| !elected.contains(member)),
        _ => None,
    })
}
