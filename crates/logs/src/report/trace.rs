//! Writes the analyzed events as JSON Lines in the format of a simulated run's trace, so the same tools can read both.

use super::event_causes::event_causes;
use super::summary::{LogSummary, UnixTime};
use super::text::Report;
use super::trace_events::{TraceEntry, TraceEvent, collect_events, collect_safety_events};
use crate::analyze::{ClusterLog, StartEvidence, Tenure};
use crate::parse::{LeaderKind, LogEventKind as Kind, MemberId, RefusalReason, StepDownReason};
use conclave_formats::syntax::append_json_line;
use serde::{Deserialize, Serialize};
use std::borrow::Cow;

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
    #[serde(rename = "own_reign", skip_serializing_if = "Option::is_none")]
    own_term: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    inferred: Option<bool>,
    cause: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<u32>,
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
    /// Trace fields for a committed entry. `numbers` holds its index, its term (or 0) and a digest of its value.
    Commit {
        #[serde(rename = "tale")]
        name: &'static str,
        numbers: [u64; 3],
    },
    Empty {},
}

/// Samples of the log lines that could not be parsed.
#[derive(Serialize, Deserialize)]
pub struct UnparsedJson<'a> {
    pub kind: Cow<'a, str>,
    pub lines: Cow<'a, [String]>,
}

/// Formats the analysis as JSON lines for replay: the events, samples of unparsed lines and the summary.
pub fn format_trace(log: &ClusterLog, tenures: &[Tenure], report: &Report) -> String {
    let mut lines = Vec::new();
    trace_lines(log, tenures).for_each(|event| append_json_line(&event, &mut lines));
    append_json_line(&UnparsedJson { kind: "unread".into(), lines: Cow::Borrowed(&log.unparsed_samples) }, &mut lines);
    append_json_line(&LogSummary::new(log, tenures, report), &mut lines);
    String::from_utf8(lines).unwrap_or_default()
}

/// The logged and inferred events as JSON line records, one per event.
pub fn trace_lines<'a>(log: &'a ClusterLog, tenures: &[Tenure]) -> impl Iterator<Item = TraceLine<'a>> {
    to_lines(log, collect_events(log, tenures))
}

/// Like `trace_lines`, but only for the events that the safety properties depend on.
pub fn safety_lines<'a>(log: &'a ClusterLog, tenures: &[Tenure]) -> impl Iterator<Item = TraceLine<'a>> {
    to_lines(log, collect_safety_events(log, tenures))
}

fn to_lines(log: &ClusterLog, events: Vec<TraceEntry>) -> impl Iterator<Item = TraceLine<'_>> {
    let causes = event_causes(log, &events);
    events.into_iter().zip(causes).enumerate().map(|(number, ((at, member, event, evidence), cause))| {
        let member_index = log.members.iter().position(|&id| id == member);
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
            file: evidence.map(|line| log.file_name(line)),
            line: evidence.map(|line| line.line),
        };
        match event {
            TraceEvent::Logged(kind) => line.with_details(log, kind),
            TraceEvent::TenureStart(tenure) => TraceLine {
                details: Details::Role { role: "leader", term: tenure.term, follows: None },
                already: Some(tenure.from.is_none()),
                elected: Some(tenure.leader_kind != LeaderKind::Configured && !tenure.resumed),
                own_term: (tenure.leader_kind == LeaderKind::OwnBallot).then_some(true),
                inferred: Some(tenure.start_evidence != StartEvidence::Logged || tenure.resumed),
                ..line
            },
            TraceEvent::Down | TraceEvent::Unresponsive => TraceLine { inferred: Some(true), ..line },
            TraceEvent::RoleUnknown => TraceLine {
                details: Details::Event { name: "role_unknown", peer: None, term: None },
                inferred: Some(true),
                ..line
            },
            TraceEvent::TenureEnd => TraceLine {
                details: Details::Role { role: "follower", term: None, follows: None },
                reason: Some("unknown"),
                inferred: Some(true),
                ..line
            },
        }
    })
}

fn kind_id(event: &TraceEvent) -> &'static str {
    match event {
        TraceEvent::TenureStart(_) | TraceEvent::TenureEnd => "became",
        TraceEvent::Unresponsive | TraceEvent::Logged(Kind::Paused) => "paused",
        TraceEvent::Down | TraceEvent::Logged(Kind::Crashed) => "crashed",
        TraceEvent::Logged(Kind::Started) => "booted",
        TraceEvent::Logged(Kind::BecameFollower { .. } | Kind::BecameCandidate { .. } | Kind::SteppedDown(_)) => {
            "became"
        }
        TraceEvent::Logged(_) | TraceEvent::RoleUnknown => "told",
    }
}

impl<'a> TraceLine<'a> {
    fn with_details(mut self, log: &'a ClusterLog, kind: Kind) -> TraceLine<'a> {
        let name_of = |member: MemberId| log.name(member);
        let role = |role, term, leader: Option<MemberId>| Details::Role { role, term, follows: leader.map(name_of) };
        let named = |name, peer: Option<MemberId>, term| Details::Event { name, peer: peer.map(name_of), term };
        match kind {
            Kind::BecameCandidate { pre_vote, .. } | Kind::Voted { pre_vote, .. } => self.pre_vote = Some(pre_vote),
            Kind::SteppedDown(reason) => self.reason = step_down_reason_id(reason),
            Kind::RefusedVote { reason, .. } => self.reason = refusal_reason_id(reason),
            Kind::FatalError { disk_full } => self.reason = disk_full.then_some("disk_full"),
            _ => {}
        }
        self.details = match kind {
            Kind::BecameFollower { leader, term } => role("follower", term, leader),
            Kind::BecameCandidate { term, .. } => role("candidate", term, None),
            Kind::SteppedDown(_) => role("follower", None, None),
            Kind::ShutdownRequested => named("asked_to_stop", None, None),
            Kind::SawLeader { leader, term } => named("sees_leader", Some(leader), term),
            Kind::LostLeader { leader, term } => named("lost_leader", leader, term),
            Kind::LostPeer { peer, .. } => named("lost_peer", Some(peer), None),
            Kind::FoundPeer { peer } => named("found_peer", Some(peer), None),
            Kind::Voted { candidate, term, .. } => named("voted", Some(candidate), term),
            Kind::RefusedVote { candidate, term, .. } => named("refused_vote", Some(candidate), term),
            Kind::Handover { to } => named("hands_over", to, None),
            Kind::Committed { index, term, value } => {
                let name = if term.is_some() { "committed" } else { "chosen" };
                Details::Commit { name, numbers: [index, term.unwrap_or(0), value] }
            }
            Kind::StoreFailed => named("store_fails", None, None),
            Kind::FatalError { .. } => named("breaks", None, None),
            Kind::Joined { is_voter } => named(if is_voter { "joins" } else { "learns" }, None, None),
            Kind::Left => named("leaves", None, None),
            Kind::Started | Kind::Crashed | Kind::Paused => Details::Empty {},
            // These never reach a trace.
            Kind::BecameLeader { .. }
            | Kind::ActedAsLeader
            | Kind::InTerm { .. }
            | Kind::MonitoringStarted
            | Kind::Isolated
            | Kind::NotLeading
            | Kind::LeaderChanged { .. }
            | Kind::KnowsPeer { .. }
            | Kind::Symptom(_)
            | Kind::Sent(_)
            | Kind::Received { .. }
            | Kind::ClockAhead { .. } => Details::Empty {},
        };
        self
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
