//! Matches a leader that its peers lost with an unidentified log whose writer was leading until that moment.

use super::aliases::Aliases;
use super::cluster_log::SLACK;
use super::member_identity::find_anonymous_members;
use crate::line_ref::LineRef;
use crate::parse::{LogEvent, LogEventKind as Kind, LogSource, MemberId, MemberNames, StepDownReason, System};
use crate::time::{LogTime, SECOND};
use std::collections::BTreeSet;

/// The longest that followers take to give up on a Raft leader: twice Consul's and Vault's default timeout.
const DETECTION_TIME: LogTime = 10 * SECOND;

/// A log that was attributed to a member by timing alone, which the report has to disclose.
pub struct TimingMatch {
    pub member: MemberId,
    /// What the peers call the member.
    pub name: String,
    pub lines: [LineRef; 2],
}

/// Merges each lost leader that has no log with the only log that fits it.
pub fn identify_lost_leaders(
    system: &System,
    names: &mut MemberNames,
    sources: &[LogSource],
    events: &[LogEvent],
) -> Vec<TimingMatch> {
    let logs = || sources.iter().filter(|source| !source.lines.is_empty());
    let mut seen: BTreeSet<MemberId> =
        logs().flat_map(|source| source.writers.iter().chain([&source.owner])).map(|&id| names.resolve(id)).collect();
    let lacks_log = |event: &LogEvent| lost_leader(event).is_some_and(|id| !seen.contains(&names.resolve(id)));
    if system.is_complete || system.uses_lock || !events.iter().any(lacks_log) {
        return Vec::new();
    }
    let resolve = |event: &LogEvent| LogEvent {
        member: names.resolve(event.member),
        kind: event.kind.map_members(|id| names.resolve(id)),
        ..event.clone()
    };
    let mut events: Vec<LogEvent> = events.iter().map(resolve).collect();
    events.sort_by_key(|event| event.at);
    let (anonymous, aliases) =
        (find_anonymous_members(names, sources, &events), Aliases::new(names, sources, &events, &[]));
    let mut pairs = Vec::new();
    for loss in &events {
        let Some(leader) = lost_leader(loss).filter(|&leader| seen.insert(leader)) else { continue };
        for source in logs().filter(|source| !source.is_interleaved() && !source.is_part && !source.is_sentinel) {
            let writer = names.resolve(source.owner);
            if anonymous.contains(&writer)
                && aliases.may_be_same(writer, leader)
                && !mentions_as_peer(names, &events, writer, leader)
            {
                let end = if system.uses_quorum {
                    last_sign_of_leading(&events, writer, loss)
                } else {
                    exit_of_master(&events, source, writer, loss)
                };
                pairs.extend(end.map(|end| (writer, leader, [end.line, loss.line])));
            }
        }
    }
    let mut matches = Vec::new();
    for &(writer, leader, lines) in &pairs {
        if pairs.iter().filter(|other| other.0 == writer || other.1 == leader).count() == 1 {
            let name = names.name(leader).to_owned();
            names.merge(writer, leader);
            matches.push(TimingMatch { member: names.resolve(writer), name, lines });
        }
    }
    matches
}

fn lost_leader(event: &LogEvent) -> Option<MemberId> {
    if let Kind::LostLeader { leader, .. } = event.kind { leader } else { None }
}

/// Whether the lines of `writer` treat `member`, or the host in its address, as another member.
pub fn mentions_as_peer(names: &MemberNames, events: &[LogEvent], writer: MemberId, member: MemberId) -> bool {
    let mut peers = events.iter().filter(|event| event.member == writer).filter_map(|event| match event.kind {
        Kind::Symptom(symptom) => symptom.peer,
        // A member may name itself as the leader or the candidate.
        Kind::SawLeader { .. } | Kind::Voted { .. } => None,
        kind => kind.other_member(),
    });
    let is_host =
        |peer| names.name(member).strip_prefix(names.name(peer)).is_some_and(|rest| rest.starts_with([':', '.']));
    peers.any(|peer| peer == member || is_host(peer))
}

/// The last line before `loss` that shows any member leading, if it is recent and `writer` logged it.
fn last_sign_of_leading<'e>(events: &'e [LogEvent], writer: MemberId, loss: &LogEvent) -> Option<&'e LogEvent> {
    let recent = || events.iter().filter(|event| (loss.at - DETECTION_TIME..=loss.at).contains(&event.at));
    let sign = recent().rfind(|event| match event.kind {
        Kind::SteppedDown(reason) => reason != StepDownReason::NoLeader,
        kind => kind == Kind::ActedAsLeader,
    })?;
    // A writer that has just won, or that goes on leading, may be the successor.
    let has_election = recent().any(|event| matches!(event.kind, Kind::BecameLeader { .. }));
    let keeps_leading = sign.kind == Kind::ActedAsLeader
        && events.iter().any(|event| event.at > loss.at && (event.member, event.kind) == (writer, Kind::ActedAsLeader));
    (sign.member == writer && !has_election && !keeps_leading).then_some(sign)
}

/// The shutdown or crash of a Redis master that exited just before `loss`. Several masters can be running at once, so
/// leading isn't enough.
fn exit_of_master<'e>(
    events: &'e [LogEvent],
    source: &LogSource,
    writer: MemberId,
    loss: &LogEvent,
) -> Option<&'e LogEvent> {
    let earlier = || events.iter().filter(|event| event.member == writer && event.at <= loss.at);
    let exit = earlier().rfind(|event| matches!(event.kind, Kind::ShutdownRequested | Kind::FatalError { .. }))?;
    let role = earlier().rfind(|event| matches!(event.kind, Kind::ActedAsLeader | Kind::BecameFollower { .. }))?;
    let &(last_line, _) = source.lines.iter().rfind(|line| line.0 <= loss.at)?;
    (role.kind == Kind::ActedAsLeader && loss.at - last_line < SLACK && loss.at - exit.at < 2 * DETECTION_TIME)
        .then_some(exit)
}
