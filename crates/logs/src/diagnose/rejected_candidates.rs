//! Finds a follower that started elections although the cluster still had a working leader.

use super::Evidence;
use super::finding::{Attempts, Cause, Finding, Incident};
use super::warnings::MAX_EXCERPT_SPAN;
use crate::analyze::may_be_joined;
use crate::parse::{LogEvent, LogEventKind, MemberId, RefusalReason, SymptomKind};
use crate::time::LogTime;
use std::collections::BTreeSet;

/// A voter gives up on a dead leader before a candidate has timed out this many times.
const MIN_ROUNDS: usize = 3;

impl Evidence<'_> {
    /// A finding for a short excerpt in which voters reject a candidate because they have a leader.
    pub(super) fn explain_rejected_candidate(&self) -> Option<Finding> {
        let log = self.log;
        let [tenure] = self.tenures else { return None };
        // Members also start elections while they restart or join.
        let is_routine = |event: &LogEvent| {
            Some(event.at) > tenure.from && (event.kind == LogEventKind::Started || event.kind.changes_membership())
        };
        if log.system.is_sharded || log.last - log.first > MAX_EXCERPT_SPAN || log.events.iter().any(is_routine) {
            return None;
        }
        let (first, candidate) = log.events.iter().find_map(|event| Some((event, rejected_candidate(event)?)))?;
        let silence = self.symptoms(log.first, log.last).find(|(event, symptom)| {
            event.member == tenure.leader && symptom.kind == SymptomKind::NoContact && symptom.peer == Some(candidate)
        });
        let shows_leading = |event: &LogEvent| {
            event.kind == LogEventKind::ActedAsLeader || silence.is_some() && rejected_candidate(event).is_some()
        };
        // Voters keep a dead leader until their own timeouts expire, so the leader must have acted soon afterward.
        let mut next_events =
            log.events_of(tenure.leader, first.at + 1).take_while(|event| event.at < first.at + self.lead_time());
        let is_alive = match log.has_log(tenure.leader) {
            true => next_events.any(shows_leading) && !may_be_joined(log, tenure.leader),
            false => self.is_rejected_persistently(candidate),
        };
        if !is_alive
            || tenure.until.is_some()
            || tenure.from > Some(first.at - self.timeout)
            || candidate == tenure.leader
        {
            return None;
        }
        let mut voters = BTreeSet::new();
        let rejections = log.events.iter().filter(|event| rejected_candidate(event) == Some(candidate));
        let mut lines: Vec<_> =
            rejections.filter(|event| voters.insert(event.member)).map(|event| event.line).collect();
        // A leader that first appears after the rejection may be the successor of the one that the voters meant.
        if tenure.first_seen.at > first.at + if silence.is_some() { self.timeout } else { 0 } {
            return None;
        }
        let is_election =
            |event: &&LogEvent| matches!(event.kind, LogEventKind::BecameCandidate { pre_vote: false, .. });
        let elections = || log.events_of(candidate, log.first).filter(is_election);
        // A voter that resumes from a pause rejects requests that were sent long ago.
        let is_campaigning = silence.is_some()
            || log.events.iter().filter(|event| rejected_candidate(event) == Some(candidate)).count() > 1
            || elections().any(|event| event.at > first.at - self.timeout);
        if !is_campaigning {
            return None;
        }
        let terms = || elections().filter_map(|event| event.kind.term());
        let attempts = terms().min().zip(terms().max()).map(|(first, last)| Attempts::Terms(first, last));
        lines.extend([elections().next(), elections().last()].into_iter().flatten().map(|event| event.line));
        lines.extend(silence.map(|(event, _)| event.line).into_iter().chain([tenure.last_seen.line]));
        let voters = voters.into_iter().collect();
        let cause = Cause::IsolatedFollower { leader: tenure.leader, voters, attempts, is_mutual: silence.is_some() };
        Some(Finding { incident: Incident::Warning, member: candidate, at: first.at, cause, lines, leaderless: 0 })
    }

    /// Whether voters rejected `candidate` for longer than they would have kept a dead leader.
    fn is_rejected_persistently(&self, candidate: MemberId) -> bool {
        let rejections = || self.log.events.iter().filter(|event| rejected_candidate(event) == Some(candidate));
        let mut rounds: Vec<LogTime> = rejections().map(|event| event.at).collect();
        rounds.dedup_by(|later, earlier| *later - *earlier < self.timeout);
        let voters: BTreeSet<MemberId> = rejections().map(|event| event.member).collect();
        // If the timeout is only assumed, one voter may have a longer one.
        rounds.len() >= MIN_ROUNDS && (voters.len() > 1 || self.log.timeout.is_some())
    }
}

/// The candidate that `event` rejects because its writer has a leader.
pub(super) fn rejected_candidate(event: &LogEvent) -> Option<MemberId> {
    match event.kind {
        LogEventKind::RefusedVote { candidate, reason: RefusalReason::HasLeader, .. } => Some(candidate),
        _ => None,
    }
}
