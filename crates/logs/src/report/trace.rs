//! Writes the analyzed events as JSON Lines in the same format as a simulated run's trace, so the same tools can read
//! both.

use super::event_causes::event_causes;
use super::summary::UnixTime;
use crate::analyze::cluster_log::ClusterLog;
use crate::analyze::outages::find_outages;
use crate::analyze::tenures::{Tenure, TenureEnd};
use crate::parse::event::{LeaderKind, LogEvent, LogEventKind, RefusalReason, StepDownReason};
use crate::split::member_names::MemberId;
use crate::split::timestamp::{LogTime, SECOND};
use serde::Serialize;
use std::collections::BTreeMap;

#[derive(Clone)]
pub enum TraceEvent {
    Logged(LogEventKind),
    TenureStart(Tenure),
    /// Inferred: the process exited.
    Down,
    /// Inferred: the process was paused or isolated.
    Unresponsive,
}

#[derive(Serialize)]
pub struct TraceLine<'a> {
    at_us: u64,
    at_unix: UnixTime,
    kind: &'static str,
    event: usize,
    node: usize,
    member: &'a str,
    #[serde(flatten)]
    details: Details<'a>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pre_vote: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    already: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    elected: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[serde(rename = "own_reign")]
    own_term: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    inferred: Option<bool>,
    cause: Option<usize>,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Details<'a> {
    Role {
        role: &'static str,
        #[serde(rename = "reign")]
        term: Option<u64>,
        follows: Option<&'a str>,
    },
    Event {
        #[serde(rename = "tale")]
        name: &'static str,
        peer: Option<&'a str>,
        #[serde(rename = "reign")]
        term: Option<u64>,
    },
    /// `numbers` holds the index, the term (or 0) and a digest of the value.
    Commit {
        #[serde(rename = "tale")]
        name: &'static str,
        numbers: [u64; 3],
    },
    Empty {},
}

/// The trace, one line per event.
pub fn trace_lines<'a>(log: &'a ClusterLog, tenures: &[Tenure]) -> impl Iterator<Item = TraceLine<'a>> {
    let events = collect_events(log, tenures);
    let causes = event_causes(log, &events);
    events.into_iter().zip(causes).enumerate().map(|(number, ((at, member, event), cause))| {
        let member_index = log.members.iter().position(|member_index| *member_index == member);
        let line = TraceLine {
            at_us: u64::try_from(at - log.first).unwrap_or(0),
            at_unix: UnixTime(at),
            kind: kind_id(&event),
            event: number + 1,
            node: member_index.map_or(0, |index| index + 1),
            member: log.name(member),
            details: Details::Empty {},
            pre_vote: None,
            reason: None,
            already: None,
            elected: None,
            own_term: None,
            inferred: None,
            cause: cause.map(|cause| cause + 1),
        };
        match event {
            TraceEvent::Logged(kind) => line.with_details(log, kind),
            TraceEvent::TenureStart(tenure) => TraceLine {
                details: Details::Role { role: "leader", term: tenure.term, follows: None },
                already: Some(tenure.from.is_none()),
                elected: Some(tenure.leader_kind != LeaderKind::Configured && !tenure.resumed),
                own_term: (tenure.leader_kind == LeaderKind::OwnBallot).then_some(true),
                inferred: Some(tenure.from.is_none() || tenure.reported_by_peers || tenure.resumed),
                ..line
            },
            TraceEvent::Down | TraceEvent::Unresponsive => TraceLine { inferred: Some(true), ..line },
        }
    })
}

/// Logged and inferred events in time order.
fn collect_events(log: &ClusterLog, tenures: &[Tenure]) -> Vec<(LogTime, MemberId, TraceEvent)> {
    let is_traced = |kind: LogEventKind| {
        !matches!(
            kind,
            LogEventKind::BecameLeader { .. }
                | LogEventKind::ActedAsLeader
                | LogEventKind::InTerm { .. }
                | LogEventKind::MonitoringStarted
                | LogEventKind::Isolated
        )
    };
    // One startup may log several start events.
    let mut started: BTreeMap<MemberId, LogTime> = BTreeMap::new();
    let mut is_repeated_start = |event: &LogEvent| {
        let is_start = event.kind == LogEventKind::Started && !log.system.is_complete;
        is_start && started.insert(event.member, event.at).is_some_and(|before| event.at - before < SECOND)
    };
    let logged = log.events.iter().filter(|event| is_traced(event.kind) && !is_repeated_start(event));
    let mut events: Vec<(LogTime, MemberId, TraceEvent)> =
        logged.map(|event| (event.at, event.member, TraceEvent::Logged(event.kind))).collect();
    let outages = if log.system.is_complete { Vec::new() } else { find_outages(log) };
    events.extend(outages.iter().map(|outage| (outage.from, outage.member, TraceEvent::Down)));
    for tenure in tenures {
        // The leader may have been lost before the first line.
        let first = log.first.min(tenure.until.unwrap_or(log.first));
        events.push((tenure.from.unwrap_or(first), tenure.leader, TraceEvent::TenureStart(tenure.clone())));
        if let (Some(until), Some(TenureEnd::Lost | TenureEnd::Restarted)) = (tenure.until, tenure.end)
            && !outages.iter().any(|outage| outage.member == tenure.leader && outage.from == until)
        {
            events.push((until, tenure.leader, TraceEvent::Unresponsive));
        }
    }
    // Break ties: the initial leader first, then failures and what peers noticed, and a winner after its votes.
    events.sort_by_key(|(at, _, event)| match event {
        TraceEvent::TenureStart(tenure) if tenure.from.is_none() => (*at, 0),
        TraceEvent::Down
        | TraceEvent::Unresponsive
        | TraceEvent::Logged(LogEventKind::Crashed | LogEventKind::Paused) => (*at, 1),
        // A cause sorts before its effects.
        TraceEvent::Logged(
            LogEventKind::Handover { .. }
            | LogEventKind::LostLeader { .. }
            | LogEventKind::ShutdownRequested
            | LogEventKind::FatalError { .. }
            | LogEventKind::Left,
        ) => (*at, 2),
        TraceEvent::Logged(_) => (*at, 3),
        TraceEvent::TenureStart(_) => (*at, 4),
    });
    events
}

fn kind_id(event: &TraceEvent) -> &'static str {
    match event {
        TraceEvent::TenureStart(_) => "became",
        TraceEvent::Unresponsive | TraceEvent::Logged(LogEventKind::Paused) => "paused",
        TraceEvent::Down | TraceEvent::Logged(LogEventKind::Crashed) => "crashed",
        TraceEvent::Logged(LogEventKind::Started) => "booted",
        TraceEvent::Logged(
            LogEventKind::BecameFollower { .. } | LogEventKind::BecameCandidate { .. } | LogEventKind::SteppedDown(_),
        ) => "became",
        TraceEvent::Logged(_) => "told",
    }
}

impl<'a> TraceLine<'a> {
    fn with_details(self, log: &'a ClusterLog, kind: LogEventKind) -> TraceLine<'a> {
        let name_of = |member: MemberId| log.name(member);
        let role = |role, term, leader: Option<MemberId>| Details::Role { role, term, follows: leader.map(name_of) };
        let named = |named, peer: Option<MemberId>, term| Details::Event { name: named, peer: peer.map(name_of), term };
        match kind {
            LogEventKind::BecameFollower { leader, term } => {
                TraceLine { details: role("follower", term, leader), ..self }
            }
            LogEventKind::BecameCandidate { term, pre_vote } => {
                TraceLine { details: role("candidate", term, None), pre_vote: Some(pre_vote), ..self }
            }
            LogEventKind::SteppedDown(reason) => {
                TraceLine { details: role("follower", None, None), reason: step_down_reason_id(reason), ..self }
            }
            LogEventKind::ShutdownRequested => TraceLine { details: named("asked_to_stop", None, None), ..self },
            LogEventKind::SawLeader { leader, term } => {
                TraceLine { details: named("sees_leader", Some(leader), term), ..self }
            }
            LogEventKind::LostLeader { leader, term } => {
                TraceLine { details: named("lost_leader", leader, term), ..self }
            }
            LogEventKind::LostPeer { peer, .. } => TraceLine { details: named("lost_peer", Some(peer), None), ..self },
            LogEventKind::FoundPeer { peer } => TraceLine { details: named("found_peer", Some(peer), None), ..self },
            LogEventKind::Voted { candidate, term, pre_vote } => {
                TraceLine { details: named("voted", Some(candidate), term), pre_vote: Some(pre_vote), ..self }
            }
            LogEventKind::RefusedVote { candidate, term, reason } => TraceLine {
                details: named("refused_vote", Some(candidate), term),
                reason: refusal_reason_id(reason),
                ..self
            },
            LogEventKind::Handover { to } => TraceLine { details: named("hands_over", to, None), ..self },
            LogEventKind::Committed { index, term, value } => {
                let name = if term.is_some() { "committed" } else { "chosen" };
                TraceLine { details: Details::Commit { name, numbers: [index, term.unwrap_or(0), value] }, ..self }
            }
            LogEventKind::StoreFailed => TraceLine { details: named("store_fails", None, None), ..self },
            LogEventKind::FatalError { disk_full } => {
                let reason = disk_full.then_some("disk_full");
                TraceLine { details: named("breaks", None, None), reason, ..self }
            }
            LogEventKind::Joined { is_voter: true } => TraceLine { details: named("joins", None, None), ..self },
            LogEventKind::Joined { .. } => TraceLine { details: named("learns", None, None), ..self },
            LogEventKind::Left => TraceLine { details: named("leaves", None, None), ..self },
            LogEventKind::Started
            | LogEventKind::Crashed
            | LogEventKind::Paused
            | LogEventKind::BecameLeader { .. }
            | LogEventKind::ActedAsLeader
            | LogEventKind::InTerm { .. }
            | LogEventKind::MonitoringStarted
            | LogEventKind::Isolated
            | LogEventKind::Sent(_)
            | LogEventKind::Received { .. }
            | LogEventKind::ClockAhead { .. } => self,
        }
    }
}

fn step_down_reason_id(reason: StepDownReason) -> Option<&'static str> {
    Some(match reason {
        StepDownReason::LostQuorum => "no_majority",
        StepDownReason::HigherTerm => "newer_term",
        StepDownReason::StoreFailed => "store_failed",
        StepDownReason::Stopped => "stopped",
        StepDownReason::NeverServed => "never_served",
        StepDownReason::NoLeader | StepDownReason::Unknown => return None,
    })
}

fn refusal_reason_id(reason: RefusalReason) -> Option<&'static str> {
    Some(match reason {
        RefusalReason::HasLeader => "has_leader",
        RefusalReason::VotedOrBehind => "voted_or_behind",
        RefusalReason::Unknown => return None,
    })
}
