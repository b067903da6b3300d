//! Selects the logged and inferred events that a trace contains.

use super::shown_tenures::{UnsupportedOverlap, shown_from, unsupported_overlaps};
use crate::analyze::{
    ClusterLog, EndCause, Outage, Outages, StartEvidence, StopKind, Tenure, TenureEnd, end_cause, find_outages,
    next_tenure,
};
use crate::line_ref::LineRef;
use crate::parse::{LogEvent, LogEventKind as Kind, MemberId};
use crate::time::{LogTime, SECOND};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone)]
pub enum TraceEvent {
    Logged(Kind),
    TenureStart(Box<Tenure>),
    /// The member's process exited. This event is inferred from the logs rather than stated in them.
    Down,
    /// The leader was paused or partitioned. This event is inferred from the logs rather than stated in them.
    Unresponsive,
    /// The member no longer leads, but the logs do not show what happened to it.
    TenureEnd,
    /// Another leader has appeared, and the logs do not show whether the member still leads.
    RoleUnknown,
}

/// An event's time, the member that it is about, the event, and the line that states it or that it is inferred from.
pub type TraceEntry = (LogTime, MemberId, TraceEvent, Option<LineRef>);

/// Logged and inferred events in time order.
pub fn collect_events(log: &ClusterLog, tenures: &[Tenure]) -> Vec<TraceEntry> {
    let is_traced = |kind: Kind| {
        !matches!(
            kind,
            Kind::BecameLeader { .. }
                | Kind::KnowsPeer { .. }
                | Kind::ActedAsLeader
                | Kind::InTerm { .. }
                | Kind::MonitoringStarted
                | Kind::Isolated
                | Kind::NotLeading
                | Kind::LeaderChanged { .. }
        )
    };
    // One startup may log several start events.
    let mut started: BTreeMap<MemberId, LogTime> = BTreeMap::new();
    let mut is_repeated_start = |event: &LogEvent| {
        let is_start = event.kind == Kind::Started && !log.system.is_complete;
        is_start && started.insert(event.member, event.at).is_some_and(|before| event.at - before < SECOND)
    };
    let logged = log.events.iter().filter(|event| is_traced(event.kind) && !is_repeated_start(event));
    let mut events: Vec<TraceEntry> = logged.map(logged_entry).collect();
    let outages = if log.system.is_complete { Outages::default() } else { find_outages(log) };
    let certain = tenures.iter().filter(|tenure| !tenure.is_end_suspected);
    let tenure_ends = certain.filter_map(|tenure| Some((tenure.leader, tenure.until?))).collect();
    let dated = outages.iter().filter(|outage| shows_exit(log, &tenure_ends, outage));
    events.extend(dated.map(|outage| (outage.from, outage.member, TraceEvent::Down, outage.lines[0])));
    for (index, tenure) in tenures.iter().enumerate() {
        events.push(tenure_start(log, tenure));
        events.extend(unlogged_end(log, &outages, tenure, next_tenure(log, tenures, index)));
        events.extend(missed_takeover(log, tenures, index));
    }
    for UnsupportedOverlap { tenure, from, until } in unsupported_overlaps(log, tenures) {
        events.push((from, tenure.leader, TraceEvent::RoleUnknown, Some(tenure.last_seen.line)));
        events.extend(until.map(|at| tenure_start(log, &Tenure { from: Some(at), resumed: true, ..tenure.clone() })));
    }
    sort_entries(events)
}

/// The part of `collect_events` that the safety properties depend on: votes, commits and the starts of tenures.
pub fn collect_safety_events(log: &ClusterLog, tenures: &[Tenure]) -> Vec<TraceEntry> {
    let is_checked = |event: &&LogEvent| matches!(event.kind, Kind::Voted { .. } | Kind::Committed { .. });
    let logged = log.events.iter().filter(is_checked).map(logged_entry);
    sort_entries(logged.chain(tenures.iter().map(|tenure| tenure_start(log, tenure))).collect())
}

fn logged_entry(event: &LogEvent) -> TraceEntry {
    (event.at, event.member, TraceEvent::Logged(event.kind), Some(event.line))
}

fn tenure_start(log: &ClusterLog, tenure: &Tenure) -> TraceEntry {
    let line = tenure.from.filter(|_| tenure.resumed).and_then(|from| log.line_at(tenure.leader, from));
    let start = TraceEvent::TenureStart(Box::new(tenure.clone()));
    (shown_from(log, tenure), tenure.leader, start, line.or(Some(tenure.first_seen.line)))
}

fn sort_entries(mut events: Vec<TraceEntry>) -> Vec<TraceEntry> {
    // Break ties: the initial leader first, then failures and what peers noticed, and a winner after its votes.
    events.sort_by_key(|(at, _, event, _)| match event {
        TraceEvent::RoleUnknown => (*at, -1),
        TraceEvent::TenureStart(tenure) if tenure.from.is_none() => (*at, 0),
        TraceEvent::Down
        | TraceEvent::Unresponsive
        | TraceEvent::TenureEnd
        | TraceEvent::Logged(Kind::Crashed | Kind::Paused) => (*at, 1),
        // A cause sorts before its effects.
        TraceEvent::Logged(
            Kind::Handover { .. }
            | Kind::LostLeader { .. }
            | Kind::ShutdownRequested
            | Kind::FatalError { .. }
            | Kind::Left,
        ) => (*at, 2),
        TraceEvent::Logged(_) => (*at, 3),
        TraceEvent::TenureStart(_) => (*at, 4),
    });
    events
}

/// Whether `outage` shows that a process exited. One member's dropped connections may be that member's own problem.
fn shows_exit(log: &ClusterLog, tenure_ends: &BTreeSet<(MemberId, LogTime)>, outage: &Outage) -> bool {
    let losses = log.losses_of(outage.member);
    let later = losses[losses.partition_point(|loss| loss.at < outage.from)..].iter();
    let mut reporters = later.take_while(|loss| outage.covers(loss.at)).map(|loss| loss.reporter);
    let first = reporters.next();
    let ends_tenure = tenure_ends.contains(&(outage.member, outage.from));
    outage.is_dated() && (outage.is_confirmed || reporters.any(|other| Some(other) != first) || ends_tenure)
}

/// The inferred event that ends `tenure`, unless a logged event or an outage already does.
fn unlogged_end(log: &ClusterLog, outages: &Outages, tenure: &Tenure, next: Option<&Tenure>) -> Option<TraceEntry> {
    let (leader, until) = (tenure.leader, tenure.until?);
    let is_outage = !tenure.is_end_suspected
        && outages.of(leader, until, until).any(|outage| outage.from == until && outage.is_dated());
    if is_outage || !matches!(tenure.end, Some(TenureEnd::Lost | TenureEnd::Restarted)) {
        return None;
    }
    let event = match end_cause(log, outages, tenure, next)? {
        _ if !tenure.is_end_dated || tenure.is_end_suspected => TraceEvent::TenureEnd,
        EndCause::Unknown | EndCause::HandedOver { .. } | EndCause::Stopped { stop_kind: StopKind::Requested, .. } => {
            TraceEvent::TenureEnd
        }
        EndCause::Stopped { stop_kind: StopKind::LogGap, .. } => TraceEvent::Down,
        _ => TraceEvent::Unresponsive,
    };
    let losses = log.losses_of(leader);
    let loss = losses.get(losses.partition_point(|loss| loss.at < until)).filter(|loss| loss.at == until);
    let line = loss.map(|loss| loss.line).or_else(|| log.line_at(leader, until)).unwrap_or(tenure.last_seen.line);
    // A tenure of no length must still end after it starts.
    Some((until.max(tenure.from.map_or(until, |from| from + 1)), leader, event, Some(line)))
}

/// If only silence suggests when the leader of `tenures[index]` failed, but it later resumed as a stale leader, the
/// event that it was unresponsive when its successor took over.
fn missed_takeover(log: &ClusterLog, tenures: &[Tenure], index: usize) -> Option<TraceEntry> {
    let tenure = Some(&tenures[index]).filter(|tenure| tenure.ends_in_silence && !tenure.is_end_dated)?;
    let resumed =
        tenures[index + 1..].iter().find(|later| later.leader == tenure.leader).filter(|later| later.resumed)?;
    let at = next_tenure(log, tenures, index).filter(|next| next.start_evidence != StartEvidence::Observed)?.from?;
    Some((at, tenure.leader, TraceEvent::Unresponsive, log.line_at(tenure.leader, resumed.from?)))
}
