//! Explains why a node is not the leader.

use super::causes::is_outage;
use super::explainer::{Explainer, message_of};
use super::state_rules::RuleTopic;
use crate::formatting::format_duration;
use crate::inspector::granted_votes;
use crate::t;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Event, EventId, EventKind, ProcessId, QuorumCount, Status, VoterStatus};

impl<'a> Explainer<'a> {
    pub(super) fn explain_not_leader(&mut self, node: ProcessId) {
        match self.status(node) {
            Status::Down => {
                self.add_note(t!("why-down-cannot-lead", node));
                return self.add_outage(node);
            }
            Status::Paused => {
                self.add_note(t!("why-paused-until-resumed", node));
                self.add_outage(node);
            }
            Status::Up => self.explain_ineligibility(node),
        }
        match self.role_state(node).role {
            Role::Candidate => self.explain_candidate(node),
            _ => self.explain_follower(node),
        }
    }

    /// Adds the node's last crash or pause to the explanation, or the user or scripted action that caused it.
    fn add_outage(&mut self, node: ProcessId) {
        match self.find_last(|event| event.process == node && is_outage(event)) {
            Some(outage) => self.add_event_or_action(outage),
            None => self.add_note(t!("why-history-no-crash", node)),
        }
    }

    fn explain_follower(&mut self, node: ProcessId) {
        let inspection = self.sim.inspect(node);
        let role_state = self.role_state(node);
        match role_state.leader.filter(|&leader| leader != node) {
            Some(leader) => {
                let in_term = self.words.in_term(role_state.term);
                self.add_note_citing(RuleTopic::StartingElection, t!("why-follows-leader", node, leader, in_term));
                let last_delivery = self.find_last(|event| {
                    event.process == node
                        && matches!(event.kind, EventKind::Delivered { message } if message.from == leader)
                });
                self.add_if_found(last_delivery);
                if let Some(&predecessor) = inspection.waits_for.first() {
                    self.add_note(t!("why-waits-for-predecessor", node = predecessor));
                }
            }
            None => {
                let text = match inspection.waits_for.first() {
                    Some(predecessor) => t!("why-node-waits-for", node, other = predecessor),
                    None => t!("why-no-known-leader", node),
                };
                self.add_note_citing(RuleTopic::StartingElection, text);
            }
        }
        if let Some(deadline) = inspection.timer_progress.filter(|deadline| deadline.due_at >= self.sim.now()) {
            let timer = self.sim.timer_names().get(usize::from(deadline.timer)).copied().unwrap_or("timer");
            let remaining = format_duration(deadline.due_at - self.sim.now());
            self.add_note(t!("why-timer-expires", timer = self.words.name("timer", timer), duration = remaining));
        }
        // For a former leader or candidate, show when it became a follower.
        let role_change =
            self.find_last(|event| event.process == node && matches!(event.kind, EventKind::RoleChanged(_)));
        if let Some(role_change) = role_change.filter(|role_change| !self.has_event(role_change.id)) {
            self.add_event(role_change.id);
            self.trace_causes(role_change.cause);
        }
    }

    /// Explains a candidate's vote count and each vote that it is still missing.
    fn explain_candidate(&mut self, node: ProcessId) {
        let inspection = self.sim.inspect(node);
        let Some(candidacy) = self.candidacy_start(node, EventId::MAX) else { return self.note_truncated_history() };
        // The vote requests were sent in the same step, before the role change was recorded.
        let since = self.trigger_of(candidacy).map_or(candidacy.id, |trigger| trigger.id);
        if let Some(vote) = inspection.proposed_leader.filter(|vote| vote.candidate != node) {
            self.add_note_citing(RuleTopic::Ranking, t!("why-votes-for", node, candidate = vote.candidate));
            return self.explain_candidacy(candidacy);
        }
        match &inspection.quorum {
            Some(tally) => {
                let (count, needed, unit) =
                    (granted_votes(tally), tally.needed, self.words.name("bench", tally.kind.id()));
                self.add_note_citing(RuleTopic::Winning, t!("why-vote-count", node, count, needed, unit));
                self.explain_missing_votes(node, tally, since);
            }
            None => {
                self.add_note_citing(RuleTopic::Winning, t!("why-election-in-progress", node));
                if let Some(&awaited) = inspection.waits_for.first() {
                    self.add_note(t!("why-candidate-waits-for", node = awaited));
                }
            }
        }
        self.explain_candidacy(candidacy);
    }

    fn explain_missing_votes(&mut self, node: ProcessId, tally: &QuorumCount, since: EventId) {
        for &(voter, _) in tally.voters.iter().filter(|(_, vote)| *vote != VoterStatus::Counted) {
            if voter == node {
                self.add_note(t!("why-own-vote-not-persisted"));
            } else {
                self.explain_missing_vote(node, voter, since);
            }
        }
    }

    /// Explains why candidate `node` lacks `voter`'s vote, based on the last request or reply between them after the
    /// event `since`.
    fn explain_missing_vote(&mut self, node: ProcessId, voter: ProcessId, since: EventId) {
        let in_flight = self.sim.messages_in_flight().filter(|flight| flight.sent_event > since);
        let between =
            |from, to| in_flight.clone().find(|flight| flight.message.from == from && flight.message.to == to);
        let now = self.sim.now();
        if let Some(flight) = between(voter, node).or_else(|| between(node, voter)) {
            let remark = t!("why-arrives-in", duration = format_duration(flight.arrives_at.saturating_sub(now)));
            return self.add_event_with_remark(flight.sent_event, remark);
        }
        let is_exchanged = |event: &&Event| {
            message_of(event).is_some_and(|message| {
                message.from == node && message.to == voter || message.from == voter && message.to == node
            })
        };
        let last = self.events_between(since, EventId::MAX).filter(is_exchanged).last();
        let Some(last) = last else { return self.add_note(t!("why-no-reply", node = voter)) };
        let is_lost = matches!(last.kind, EventKind::Lost { .. } | EventKind::Sent { loss: Some(_), .. });
        if self.status(voter) == Status::Down {
            self.add_note(t!("why-node-down", node = voter));
            self.add_outage(voter);
        } else if is_lost {
            self.add_event(last.id);
            if let Some(message) = message_of(last)
                && let Some(cut) = self.last_partition(message.from, message.to, last.id)
                && self.sim.network().is_severed(message.from, message.to)
            {
                self.add_event(cut.id);
            }
        } else if let Some(rejection) = self.last_rejection_by(node, voter, since) {
            let reason = self.reason_sentence(rejection);
            let remark =
                if reason.is_empty() { String::new() } else { t!("why-request-rejected", node = voter, reason) };
            self.add_event_with_remark(rejection.id, remark);
        } else {
            self.add_event(last.id);
        }
    }

    fn last_rejection_by(&self, candidate: ProcessId, voter: ProcessId, since: EventId) -> Option<&'a Event> {
        self.events_between(since, EventId::MAX)
            .filter(|event| event.process == voter && self.is_rejected_request(event))
            .filter(|event| message_of(event).is_some_and(|message| message.from == candidate))
            .last()
    }
}
