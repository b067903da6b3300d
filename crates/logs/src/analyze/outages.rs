//! Infers when members were down.

use super::cluster_log::ClusterLog;
use crate::parse::{LogEvent, LogEventKind, MemberId};
use crate::time::{LogTime, SECOND};
use std::collections::BTreeMap;

/// Two start events less than this far apart count as one startup, unless the member voted, led or stopped.
const STARTUP_WINDOW: LogTime = 10 * SECOND;

#[derive(Clone, Copy, Debug)]
pub struct Outage {
    pub member: MemberId,
    pub from: LogTime,
    /// When the member came back up, or `None` if it did not.
    pub until: Option<LogTime>,
    /// The member's log records a shutdown request.
    pub shutdown_requested: bool,
    /// Peers lost their connections to the member.
    pub connections_lost: bool,
    /// The member's log is available, so it shows whether and when the member restarted.
    pub has_log: bool,
}

impl Outage {
    pub(crate) fn covers(&self, at: LogTime) -> bool {
        self.from <= at && self.until.is_none_or(|until| at < until)
    }
}

pub fn find_outages(log: &ClusterLog) -> Vec<Outage> {
    let mut outages = Vec::new();
    let mut last_start: BTreeMap<MemberId, LogTime> = BTreeMap::new();
    let mut shutdown_requests: BTreeMap<MemberId, LogTime> = BTreeMap::new();
    for &LogEvent { at, member, kind, .. } in &log.events {
        if kind == LogEventKind::ShutdownRequested {
            shutdown_requests.insert(member, at);
        }
        if kind != LogEventKind::Started {
            continue;
        }
        let until = startup_time(log, member, at);
        let previous_start = last_start.insert(member, until);
        let last_line = log.line_before(member, until);
        let since = last_line.unwrap_or(LogTime::MIN);
        let lost = log.lost_after(member, since.saturating_sub(SECOND / 10)).filter(|&lost| lost < until);
        let is_same_startup = |before: LogTime| {
            let mut meanwhile = log.events_of(member, before).take_while(|event| event.at < until);
            let was_active = meanwhile.any(|event| implies_started(event.kind));
            let was_stopped = lost.is_some() || shutdown_requests.contains_key(&member);
            until - before < STARTUP_WINDOW && !was_stopped && !was_active
        };
        let is_duplicate = previous_start.is_some_and(|before| until == before || is_same_startup(before));
        if let Some(from) = lost.or(last_line).filter(|_| !is_duplicate) {
            let shutdown_requested = shutdown_requests.remove(&member).is_some_and(|at| at > from - STARTUP_WINDOW);
            let connections_lost = lost.is_some();
            outages.push(Outage {
                member,
                from,
                until: Some(until),
                shutdown_requested,
                connections_lost,
                has_log: true,
            });
        }
    }
    let mut reconnects: BTreeMap<MemberId, Vec<LogTime>> = BTreeMap::new();
    for event in &log.events {
        if let LogEventKind::FoundPeer { peer } = event.kind {
            reconnects.entry(peer).or_default().push(event.at);
        }
    }
    for &member in &log.members {
        let shutdown_requested = shutdown_requests.contains_key(&member);
        let has_log = log.has_log(member);
        let mut since = log.line_before(member, LogTime::MAX).unwrap_or(LogTime::MIN).saturating_sub(SECOND / 10);
        while let Some(loss) = log.losses_of(member).iter().find(|loss| loss.closed && loss.at > since) {
            let from = loss.at;
            let until = reconnects.get(&member).and_then(|times| times.iter().copied().find(|&at| at > from));
            // A second peer may notice the same outage slightly later.
            if !outages.iter().any(|other: &Outage| other.member == member && other.covers(from)) {
                outages.push(Outage { member, from, until, shutdown_requested, connections_lost: true, has_log });
            }
            let Some(until) = until else { break };
            since = until;
        }
    }
    // Stopping after leaving the cluster is not an outage.
    outages.retain(|outage| !log.membership.has_left(outage.member, outage.from));
    outages.sort_by_key(|outage| outage.from);
    outages
}

/// Whether the event proves that the member had finished starting up: it became leader or cast a vote.
fn implies_started(kind: LogEventKind) -> bool {
    matches!(kind, LogEventKind::BecameLeader { .. } | LogEventKind::Voted { pre_vote: false, .. })
}

/// When `member` began the startup that logged a `Started` event at `at`: the time of the new process's first log line,
/// which may be earlier.
pub fn startup_time(log: &ClusterLog, member: MemberId, at: LogTime) -> LogTime {
    if let Some(start) = log.process_start(member, at - SECOND, at) {
        return start;
    }
    let mut recent = log.events_between(at - SECOND, at).iter().filter(|event| event.member == member);
    if let Some(shutdown) = recent.rfind(|event| event.kind == LogEventKind::ShutdownRequested) {
        // The old process logs until just before the restart, so the longest gap separates the two processes.
        let lines = log.lines_between(member, shutdown.at, at);
        return lines.windows(2).max_by_key(|pair| pair[1] - pair[0]).map_or(at, |pair| pair[1]);
    }
    let mut first = at;
    while let Some(line) = log.line_before(member, first).filter(|&line| line > (first - SECOND / 2).max(at - SECOND)) {
        first = line;
    }
    first
}
