//! Keeps the estimated time of a leader's failure between the lines that bound it.
//!
//! A parser dates a loss back by a timeout that it often has to assume. The lines around that loss overrule it.
//!
//! The estimate stays after the last line that shows the leader working, and before the peer's connection errors or
//! gossip declare it failed.

use super::tenure::TRANSITION_WINDOW;
use crate::line_ref::LineRef;
use crate::parse::{Failure, LogEvent, LogEventKind as Kind, LogSource, MemberId, SymptomKind, System};
use crate::time::{LogTime, SECOND};
use std::collections::BTreeMap;

/// The lines about one election timeout are logged within this time.
const BURST: LogTime = SECOND / 10;
/// The longest election timeout that is assumed if a log states none.
pub const MAX_ASSUMED_TIMEOUT: LogTime = 5 * SECOND;

/// Applies both bounds. `events` must be in time order and include the symptoms.
pub fn bound_estimates(system: &System, sources: &[LogSource], events: &mut Vec<LogEvent>) {
    // A lock names its holder long after that has failed.
    if system.is_complete || system.uses_lock {
        return;
    }
    if system.uses_quorum {
        let declared: Vec<LogEvent> =
            events.iter().filter_map(|event| declared_failure(sources, events, event)).collect();
        events.extend(declared);
        events.sort_by_key(|event| event.at);
    }
    let logged_at = times_of_loss_lines(sources, events);
    for index in 0..events.len() {
        let loss = &events[index];
        let Some(leader) = timed_out_peer(loss) else { continue };
        let until = logged_at[&loss.line] - BURST;
        let meanwhile = events[index + 1..].iter().take_while(|event| event.at < until);
        let signs = meanwhile.enumerate().filter(|&(offset, event)| {
            // A voter that denies a request names its leader until its own timeout expires.
            let is_denial = events[index + offset].line == event.line
                && matches!(events[index + offset].kind, Kind::RefusedVote { .. });
            !is_denial && shows_leader_alive(system, event, leader, loss.member)
        });
        if let Some((_, sign)) = signs.last() {
            events[index].at = sign.at + 1;
        }
    }
    events.sort_by_key(|event| event.at);
}

fn timed_out_peer(event: &LogEvent) -> Option<MemberId> {
    match event.kind {
        Kind::LostPeer { peer, closed: false } => Some(peer),
        Kind::LostLeader { leader, .. } => leader,
        _ => None,
    }
}

/// When each line that reports a loss was written.
fn times_of_loss_lines(sources: &[LogSource], events: &[LogEvent]) -> BTreeMap<LineRef, LogTime> {
    let losses = events.iter().filter(|event| timed_out_peer(event).is_some());
    let mut times: BTreeMap<LineRef, LogTime> = losses.map(|event| (event.line, event.at)).collect();
    for (&(at, _), line) in sources.iter().flat_map(|source| source.lines.iter().zip(&source.line_refs)) {
        if let Some(time) = times.get_mut(line) {
            *time = at;
        }
    }
    times
}

/// Whether `event` shows that `witness` had not lost `leader` yet.
fn shows_leader_alive(system: &System, event: &LogEvent, leader: MemberId, witness: MemberId) -> bool {
    match event.kind {
        Kind::SawLeader { leader: seen, .. } => event.member == witness && seen == leader,
        Kind::Symptom(symptom) => symptom.kind == SymptomKind::PeerLeft && symptom.peer == Some(leader),
        // Without a quorum, a leader that is cut off keeps working.
        Kind::BecameLeader { .. } | Kind::ActedAsLeader | Kind::ShutdownRequested => {
            system.uses_quorum && event.member == leader
        }
        _ => false,
    }
}

/// The loss that `report` implies, if it calls a peer unreachable and its writer soon gives up on that peer as leader.
fn declared_failure(sources: &[LogSource], events: &[LogEvent], report: &LogEvent) -> Option<LogEvent> {
    let Kind::Symptom(symptom) = report.kind else { return None };
    let peer = symptom.peer?;
    let window = match symptom.kind {
        SymptomKind::PeerFailed { .. } => TRANSITION_WINDOW,
        SymptomKind::Connection(Failure::Refused | Failure::NoRoute | Failure::Timeout) => {
            sources[report.source].timeout.unwrap_or(MAX_ASSUMED_TIMEOUT).saturating_mul(2)
        }
        _ => return None,
    };
    let later = &events[events.partition_point(|event| event.at <= report.at)..];
    let soon = later.iter().take_while(|event| event.at - report.at <= window);
    let outcome = soon.filter(|event| event.member == report.member).find(|event| match event.kind {
        Kind::LostLeader { .. } | Kind::LeaderChanged { .. } => true,
        Kind::FoundPeer { peer: seen } | Kind::Voted { candidate: seen, .. } => seen == peer,
        Kind::SawLeader { term, .. } => term.is_some(),
        Kind::Symptom(other) => other.kind == SymptomKind::PeerRecovered && other.peer == Some(peer),
        _ => false,
    })?;
    let former_leader = match outcome.kind {
        Kind::LostLeader { leader, .. } => leader,
        Kind::LeaderChanged { .. } if matches!(symptom.kind, SymptomKind::PeerFailed { .. }) => {
            last_named_leader(events, report.at)
        }
        _ => None,
    };
    // A loss before the first line that names the leader would belong to no tenure.
    let sighting = events.iter().find(|event| matches!(event.kind, Kind::SawLeader { leader, .. } if leader == peer));
    let known_since = sighting.map(|event| event.at + 1).filter(|&at| at <= report.at);
    let at = known_since.unwrap_or(LogTime::MIN).max(report.at - symptom.duration.unwrap_or(0));
    let closed = symptom.kind == SymptomKind::PeerFailed { is_refused: true };
    (former_leader == Some(peer)).then(|| LogEvent { at, kind: Kind::LostPeer { peer, closed }, ..report.clone() })
}

fn last_named_leader(events: &[LogEvent], before: LogTime) -> Option<MemberId> {
    let earlier = &events[..events.partition_point(|event| event.at < before)];
    earlier.iter().rfind(|event| matches!(event.kind, Kind::SawLeader { .. }))?.kind.other_member()
}
