//! Lists the voters whose absence cost a leader its quorum.

use super::cluster_log::{ClusterLog, SLACK};
use super::outages::RETRY_INTERVAL;
use crate::parse::{LogEvent, LogEventKind, MemberId, SymptomKind};
use crate::time::{LogTime, SECOND};

/// Adds to the voters that were `down` those that `leader` had lost when it stepped down at `at`.
pub fn with_lost_voters(log: &ClusterLog, leader: MemberId, at: LogTime, down: &[MemberId]) -> Vec<MemberId> {
    let is_lost = |voter| {
        unrecovered_losses(log, leader, voter, at).any(|loss| {
            let is_closed = matches!(loss.kind, LogEventKind::LostPeer { closed: true, .. });
            // Unless some voter is down, timeouts point to the leader itself.
            !down.is_empty()
                || is_closed && log.lines_between(voter, loss.at + SECOND / 10, at + RETRY_INTERVAL).is_empty()
        })
    };
    let others = log.members.iter().copied().filter(|&id| id != leader && !down.contains(&id));
    let lost = others.filter(|&id| log.membership.is_voter(id, at) && is_lost(id));
    down.iter().copied().chain(lost).collect()
}

/// The lines shortly before `at` in which `leader` fails to reach `voter`, after it last did.
pub fn unrecovered_losses(
    log: &ClusterLog,
    leader: MemberId,
    voter: MemberId,
    at: LogTime,
) -> impl Iterator<Item = &LogEvent> {
    let from = at.saturating_sub(log.min_timeout().saturating_mul(3).saturating_add(SLACK));
    let contact = log
        .events_between(from, at)
        .iter()
        .rfind(|event| event.member == leader && event.kind == LogEventKind::FoundPeer { peer: voter });
    let from = contact.map_or(from, |event| event.at + 1);
    let symptoms = &log.symptoms[log.symptoms.partition_point(|event| event.at < from)..];
    let recent = log.events_between(from, at).iter().chain(symptoms.iter().take_while(move |event| event.at <= at));
    recent.filter(move |event| event.member == leader).filter(move |event| match event.kind {
        LogEventKind::LostPeer { peer, .. } => peer == voter,
        LogEventKind::Symptom(symptom) if symptom.peer == Some(voter) => match symptom.kind {
            SymptomKind::Connection(failure) => !failure.is_inconclusive(),
            kind => kind == SymptomKind::NoContact,
        },
        _ => false,
    })
}
