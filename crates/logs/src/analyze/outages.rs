//! Infers when members were down. A gap in a log is not evidence of an outage.

use super::cluster_log::ClusterLog;
use super::outage_index::Outages;
use crate::line_ref::LineRef;
use crate::parse::{LogEvent, LogEventKind, MemberId};
use crate::time::{LogTime, SECOND};
use std::collections::BTreeMap;

/// Two start events less than this far apart count as one startup, unless the member voted, led or stopped.
pub(super) const STARTUP_WINDOW: LogTime = 10 * SECOND;

/// A member logs a failed connection to a peer that stays down at least this often.
pub const RETRY_INTERVAL: LogTime = 5 * SECOND;

#[derive(Clone, Copy, Debug)]
pub struct Outage {
    pub member: MemberId,
    /// When the member went down. Equal to `until` if the logs show only the restart.
    pub from: LogTime,
    /// When the member came back up, or `None` if the logs do not show that.
    pub until: Option<LogTime>,
    /// The member's log records a shutdown request.
    pub shutdown_requested: bool,
    /// Peers lost their connections to the member.
    pub connections_lost: bool,
    /// The member's log is available, so it shows whether and when the member restarted.
    pub has_log: bool,
    /// The member's own log shows that its process ended. Otherwise, it may only have been unreachable.
    pub is_confirmed: bool,
    /// The lines that show the start and the end of the outage.
    pub lines: [Option<LineRef>; 2],
}

impl Outage {
    /// Whether the logs show when the member went down.
    pub(crate) fn is_dated(&self) -> bool {
        self.until != Some(self.from)
    }

    /// Whether the member's own log shows when it came back. A peer may notice that much later.
    pub(crate) fn is_return_logged(&self, log: &ClusterLog) -> bool {
        self.until.is_some_and(|until| log.line_at(self.member, until).is_some())
    }

    /// Whether the lines show that this outage still lasted at `at`. If the member's log is missing or cut short, it may have
    /// ended long before.
    pub(crate) fn is_evident_at(&self, log: &ClusterLog, at: LogTime) -> bool {
        let is_recent = || !log.losses_between(self.member, at - RETRY_INTERVAL, at + RETRY_INTERVAL).is_empty();
        self.covers(at) && (self.is_return_logged(log) || at - self.from < RETRY_INTERVAL || is_recent())
    }

    pub(crate) fn covers(&self, at: LogTime) -> bool {
        self.from <= at && self.until.is_none_or(|until| at < until)
    }
}

pub fn find_outages(log: &ClusterLog) -> Outages {
    let mut outages = find_restarts(log);
    let mut reconnects: BTreeMap<MemberId, Vec<&LogEvent>> = BTreeMap::new();
    for event in &log.events {
        if let LogEventKind::FoundPeer { peer } = event.kind {
            reconnects.entry(peer).or_default().push(event);
        }
    }
    for &member in &log.members {
        add_disconnections(log, member, reconnects.get(&member).map_or(&[], Vec::as_slice), &mut outages);
    }
    // Stopping after leaving the cluster is not an outage.
    outages.retain(|outage| !log.membership.has_left(outage.member, outage.from));
    Outages::new(outages)
}

/// The outages that end with a startup in the member's own log.
fn find_restarts(log: &ClusterLog) -> Vec<Outage> {
    let mut outages = Vec::new();
    let mut last_start: BTreeMap<MemberId, LogTime> = BTreeMap::new();
    for start in log.events.iter().filter(|event| event.kind == LogEventKind::Started) {
        let member = start.member;
        let until = startup_time(log, member, start.at);
        let previous_start = last_start.insert(member, until);
        let last_line = log.line_before(member, until);
        let since = last_line.unwrap_or(LogTime::MIN).saturating_sub(SECOND / 10);
        let lost = log.lost_after(member, since).filter(|&lost| lost < until);
        let stop = last_line.and_then(|last_line| find_stop(log, member, last_line));
        let stop = stop.filter(|stop| previous_start.is_none_or(|before| before <= stop.at));
        let shutdown_requested = stop.is_some_and(|stop| stop.kind == LogEventKind::ShutdownRequested);
        // The lines before a start event may belong to the same startup.
        let is_same_startup = |before: LogTime| {
            let mut meanwhile = log.events_of(member, before).take_while(|event| event.at < until);
            let was_active = meanwhile.any(|event| implies_started(event.kind));
            let is_too_soon = until - before < SECOND / 10;
            until - before < STARTUP_WINDOW && lost.is_none() && !shutdown_requested && (is_too_soon || !was_active)
        };
        let Some(running_since) = previous_start.or_else(|| log.line_after(member, LogTime::MIN)) else { continue };
        if previous_start == Some(until) || is_same_startup(running_since) || lost.or(last_line).is_none() {
            continue;
        }
        let from_line = lost.and_then(|lost| loss_line(log, member, lost)).or(stop.map(|stop| stop.line));
        outages.push(Outage {
            member,
            from: lost.or(stop.and(last_line)).unwrap_or(until),
            until: Some(until),
            shutdown_requested,
            connections_lost: lost.is_some(),
            has_log: true,
            is_confirmed: true,
            lines: [from_line, Some(start.line)],
        });
    }
    outages
}

/// Adds the outages of `member` that show only in connections that closed after its last line.
fn add_disconnections(log: &ClusterLog, member: MemberId, reconnects: &[&LogEvent], outages: &mut Vec<Outage>) {
    let last_line = log.line_before(member, LogTime::MAX);
    let stop = last_line.and_then(|last_line| find_stop(log, member, last_line));
    let mut since = last_line.unwrap_or(LogTime::MIN).saturating_sub(SECOND / 10);
    let restarts: Vec<Outage> =
        outages.iter().filter(|outage| outage.member == member && outage.until > Some(since)).copied().collect();
    let mut losses = log.losses_of(member).iter();
    while let Some(loss) = losses.find(|loss| loss.closed && loss.at > since) {
        let from = loss.at;
        let reconnect = reconnects.get(reconnects.partition_point(|event| event.at <= from)).copied();
        // Peers also log the votes that they receive from the member.
        let vote = log.events_of(member, from + SECOND / 10).find(|event| !event.kind.changes_membership());
        let back = [reconnect, vote].into_iter().flatten().min_by_key(|event| event.at);
        // A second peer may notice the same outage slightly later.
        if !restarts.iter().any(|restart| restart.covers(from)) {
            outages.push(Outage {
                member,
                from,
                until: back.map(|event| event.at),
                shutdown_requested: stop.is_some_and(|stop| stop.kind == LogEventKind::ShutdownRequested),
                connections_lost: true,
                has_log: last_line.is_some(),
                is_confirmed: stop.is_some(),
                lines: [Some(loss.line), back.map(|event| event.line)],
            });
        }
        let Some(back) = back else { break };
        since = back.at;
    }
}

/// The shutdown request or, failing that, the fatal error that `member` logged shortly before its line at `last_line`.
fn find_stop(log: &ClusterLog, member: MemberId, last_line: LogTime) -> Option<&LogEvent> {
    let recent = || log.events_of(member, last_line - STARTUP_WINDOW).take_while(move |event| event.at <= last_line);
    let is_fatal = |event: &&LogEvent| matches!(event.kind, LogEventKind::FatalError { .. } | LogEventKind::Crashed);
    recent()
        .filter(|event| event.kind == LogEventKind::ShutdownRequested)
        .last()
        .or_else(|| recent().filter(is_fatal).last())
}

fn loss_line(log: &ClusterLog, member: MemberId, at: LogTime) -> Option<LineRef> {
    let losses = log.losses_of(member);
    losses.get(losses.partition_point(|loss| loss.at < at)).map(|loss| loss.line)
}

/// Whether the event proves that the member had finished starting up: it led or cast a vote.
fn implies_started(kind: LogEventKind) -> bool {
    matches!(
        kind,
        LogEventKind::BecameLeader { .. } | LogEventKind::ActedAsLeader | LogEventKind::Voted { pre_vote: false, .. }
    )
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
