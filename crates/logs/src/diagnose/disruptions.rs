//! Recognizes in a follower's log that a rejoining member deposed the leader.
//!
//! The follower only sees the heartbeats stop. But the next leader's term is far ahead of its own, and only a member
//! that kept starting elections while it was out of contact can have brought that term.

use super::Evidence;
use super::connections::Explanation;
use super::finding::Cause;
use super::leader_changes::ABSENCE_WINDOW;
use super::rejected_candidates::rejected_candidate;
use crate::analyze::Tenure;
use crate::parse::{Failure, LogEvent, MemberId};

/// A follower can miss one term in a split vote.
const MIN_TERM_JUMP: u64 = 3;

impl Evidence<'_> {
    /// The member whose higher term ended `tenure`, if the leader's own lines about that are missing.
    pub(super) fn witnessed_disruption(&self, tenure: &Tenure, next: &Tenure) -> Option<Explanation> {
        if !self.log.system.uses_quorum || !tenure.reported_by_peers {
            return None;
        }
        self.log.members.iter().find_map(|&witness| self.disruption_seen_by(witness, tenure, next))
    }

    fn disruption_seen_by(&self, witness: MemberId, tenure: &Tenure, next: &Tenure) -> Option<Explanation> {
        let until = next.from?;
        let recently = until - self.lead_time();
        if tenure.until? < recently {
            return None;
        }
        let since = tenure.from.unwrap_or(self.log.first).max(until - ABSENCE_WINDOW);
        let events = || self.log.events_of(witness, since).take_while(|event| event.at <= until);
        let terms =
            events().filter(|event| event.at >= recently).filter_map(|event| Some((event.kind.term()?, event.line)));
        let terms: Vec<_> = terms.collect();
        let jump = terms.windows(2).find(|pair| pair[1].0.saturating_sub(pair[0].0) >= MIN_TERM_JUMP)?[1].1;

        let mut failures = self.failures(witness, since, until, since);
        // A member that refuses connections is down, and starts no elections.
        failures.retain(|peer, &mut (failure, ..)| peer.is_some() && failure != Failure::Refused);
        if failures.contains_key(&Some(tenure.leader)) {
            return None;
        }
        let is_rival = |event: &&LogEvent| rejected_candidate(event).is_some_and(|id| id != tenure.leader);
        let request = events().filter(is_rival).last().filter(|event| event.at >= recently);
        let peer = match request {
            Some(request) => rejected_candidate(request)?,
            None if failures.len() == 1 => *failures.keys().flatten().next()?,
            None => return None,
        };
        let earlier_request = events().find(|event| event.at < recently && rejected_candidate(event) == Some(peer));
        let absence = failures.get(&Some(peer)).map(|&(.., line)| line).or(earlier_request.map(|event| event.line));
        let lines = [absence, request.map(|event| event.line), Some(jump)].into_iter().flatten().collect();
        // A leader that wins again at once hadn't failed.
        (absence.is_some() || next.leader == tenure.leader)
            .then_some((Cause::HigherTerm { peer, rejoined: absence.is_some() }, lines))
    }
}
