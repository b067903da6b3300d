//! Distinguishes an isolated member from a stopped one: it keeps running on its own, or some peer still reaches it.

use super::cluster_log::{ClusterLog, SLACK};
use crate::parse::{LeaderKind, LogEvent, LogEventKind, MemberId, Quirk, StepDownReason, SymptomKind};
use crate::time::{LogTime, SECOND};
use std::collections::BTreeSet;

/// A former leader counts as isolated only if it runs for longer than this without hearing from its peers. A process
/// that resumes from a pause hears from them sooner.
const CATCH_UP_TIME: LogTime = 3 * SECOND / 2;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Isolation {
    /// When the partitioned leader heard from its peers again, or `None` if the logs do not show that.
    pub until: Option<LogTime>,
    /// Another member on the isolated member's side of the partition, if one is known.
    pub with: Option<MemberId>,
}

/// Detects a partitioned leader: one that kept running after its peers lost it or it stepped down at `since`.
pub fn detect_isolation(log: &ClusterLog, member: MemberId, since: LogTime) -> Option<Isolation> {
    let replaced_at = log.replaced_at(member, since)?;
    // A Redis Cluster node that restarts can't reach its peers at first either.
    if log.system.is_sharded && log.line_before(member, replaced_at).is_none() {
        return None;
    }
    let own_events = || log.events_of(member, since - SLACK);
    let contact = own_events().filter(|event| event.at > since).find(|event| ends_isolation(event));
    if contact.is_some_and(|event| event.kind == LogEventKind::Started) {
        return None;
    }
    let until = contact.map(|event| event.at);
    let until = unnamed_leader_found_at(log, member, since, until.unwrap_or(log.last)).or(until);
    // A running leader notices within a few timeouts that it is cut off. After a longer silence, it may have been down.
    let max_silence = log.min_timeout().saturating_mul(3).saturating_add(SLACK);
    let noticed_by = replaced_at.saturating_add(max_silence);

    let end = until.or_else(|| logged_until(log, member, replaced_at, max_silence))?;
    let has_logged = log.line_after(member, since + SECOND / 10).is_some_and(|at| at <= noticed_by);
    let is_solo_activity = |event: &LogEvent| match event.kind {
        LogEventKind::Isolated => true,
        LogEventKind::BecameCandidate { .. } => event.at >= since,
        // A deposed leader logs this too, and the line that names its successor may be missing.
        LogEventKind::SteppedDown(StepDownReason::Unknown) => {
            !log.system.has_sentinels && event.at >= since && (event.at > replaced_at || until.is_some())
        }
        LogEventKind::Voted { candidate, .. } => event.at >= since && candidate == member,
        _ => false,
    };
    let kept_running = own_events()
        .take_while(|event| end - event.at > CATCH_UP_TIME)
        .any(|event| is_solo_activity(event) && (has_logged || event.at <= noticed_by))
        && end - replaced_at > CATCH_UP_TIME;
    let with = if kept_running { None } else { same_side_sentinel(log, member, since, replaced_at) };
    (kept_running || with.is_some()).then_some(Isolation { until, with })
}

/// The last line of `member` before its first silence after `from` that exceeds `max_silence`.
fn logged_until(log: &ClusterLog, member: MemberId, from: LogTime, max_silence: LogTime) -> Option<LogTime> {
    let mut last = from;
    let lines = log.lines_between(member, from, log.last).iter().copied();
    let steady = lines.take_while(|&at| at - std::mem::replace(&mut last, at) <= max_silence);
    steady.last().or_else(|| Some(log.line_before(member, LogTime::MAX)?.min(from)))
}

/// When `member` first followed a leader after `since` and up to `until`, in a system that may not name the leader.
pub fn unnamed_leader_found_at(log: &ClusterLog, member: MemberId, since: LogTime, until: LogTime) -> Option<LogTime> {
    if !log.system.has(Quirk::FollowsUnnamedLeader) {
        return None;
    }
    let later = log.symptoms[log.symptoms.partition_point(|event| event.at <= since)..].iter();
    let mut own = later.take_while(|event| event.at <= until).filter(|event| event.member == member);
    let found = own
        .find(|event| matches!(event.kind, LogEventKind::Symptom(symptom) if symptom.kind == SymptomKind::LeaderFound));
    found.map(|event| event.at)
}

/// Whether the event shows that an isolated member regained contact with its peers or restarted.
fn ends_isolation(event: &LogEvent) -> bool {
    match event.kind {
        LogEventKind::SteppedDown(reason) => reason == StepDownReason::HigherTerm,
        // Peers elected the member again.
        LogEventKind::BecameLeader { leader_kind, .. } => leader_kind != LeaderKind::Configured,
        LogEventKind::Started
        | LogEventKind::FoundPeer { .. }
        | LogEventKind::RefusedVote { .. }
        | LogEventKind::SawLeader { .. } => true,
        LogEventKind::BecameFollower { leader: Some(leader), .. } => leader != event.member,
        LogEventKind::Voted { candidate, .. } => candidate != event.member,
        _ => false,
    }
}

/// Finds a Redis Sentinel that was partitioned together with the leader `member`. Between `since` (the leader's last
/// contact) and `replaced_at`, that sentinel lost contact with other peers, but not with `member`.
fn same_side_sentinel(log: &ClusterLog, member: MemberId, since: LogTime, replaced_at: LogTime) -> Option<MemberId> {
    let meanwhile = log.events_between(since - SLACK, replaced_at.max(since + 5 * SLACK));
    // A refused connection points to a stopped process, and the sentinel's line about that may be missing.
    let is_refused = |event: &LogEvent| event.kind == LogEventKind::LostPeer { peer: member, closed: true };
    if !log.system.has_sentinels || meanwhile.iter().any(is_refused) {
        return None;
    }
    let lost_member = |event: &LogEvent| match event.kind {
        LogEventKind::LostPeer { peer, .. } => Some(peer),
        LogEventKind::LostLeader { leader, .. } => leader,
        _ => None,
    };
    let reporters: BTreeSet<MemberId> =
        meanwhile.iter().filter(|event| lost_member(event) == Some(member)).map(|event| event.member).collect();
    let mut witnesses = meanwhile.iter().filter(|event| lost_member(event).is_some()).map(|event| event.member);
    witnesses.find(|witness| *witness != member && !reporters.contains(witness)).filter(|_| !reporters.is_empty())
}
