//! Explains why a node is or is not the leader, and why a cluster has no leader or several.

use super::causes::is_outage;
use super::explainer::{Explainer, message_of};
use super::state_rules::RuleTopic;
use crate::connectivity::reachable_voters;
use crate::formatting::{format_duration, format_nodes, spell_count};
use crate::headline::{describe_next_timeout, headline, is_isolated_candidate};
use crate::inspector::granted_votes;
use crate::narrators::Narrator;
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
        if let Some(election) = Narrator::of(self.words).and_then(|narrator| (narrator.election)(self.sim)) {
            self.add_note_citing(
                RuleTopic::Ranking,
                t!("why-phase", phase = election.title, details = election.details),
            );
            if let Some(vote) = inspection.proposed_leader.filter(|vote| vote.candidate != node) {
                self.add_note(t!("why-votes-for", node, candidate = vote.candidate));
            }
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
                && self.sim.network().is_cut(message.from, message.to)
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

    /// Explains how a node became leader and, if it is stale, why it has not stepped down.
    pub(super) fn explain_leader(&mut self, node: ProcessId) {
        let Some(win) = self.leadership_start(node) else { return self.note_truncated_history() };
        let new_leader = self.nodes().filter(|&other| other != node && self.is_leader(other)).find(|&other| {
            self.role_state(other).term > self.role_state(node).term
                || self.leadership_start(other).is_some_and(|later| later.id > win.id)
        });
        if let Some(new_leader) = new_leader {
            self.explain_stale_leader(node, new_leader);
        }
        if self.status(node) == Status::Paused {
            self.add_note(t!("why-paused-unaware", node));
            self.add_outage(node);
        }
        match win.kind {
            EventKind::RoleChanged(role_state) if new_leader.is_none() => self.explain_election_win(win, &role_state),
            _ => self.add_election_win(win),
        }
    }

    fn explain_stale_leader(&mut self, node: ProcessId, new_leader: ProcessId) {
        self.add_note_citing(RuleTopic::StayingLeader, t!("why-unaware-of-new-leader", node, leader = new_leader));
        if let Some(later) = self.leadership_start(new_leader) {
            self.add_election_win(later);
        }
        let reachable_from: Vec<ProcessId> =
            self.nodes().filter(|&other| other != node && self.can_send(other, node)).collect();
        self.add_note(match reachable_from.as_slice() {
            [] => t!("why-unreachable", node),
            reachable_from => t!("why-still-reachable", node, others = format_nodes(reachable_from)),
        });
        match self.bool_setting(node, "check_quorum") {
            Some(false) => self.add_note(t!("why-check-quorum-off")),
            Some(true) => self.add_note(t!("why-check-quorum-on")),
            None => {}
        }
        if !self.can_send(new_leader, node) {
            self.add_if_found(self.last_partition(new_leader, node, EventId::MAX));
        }
    }

    fn can_send(&self, from: ProcessId, to: ProcessId) -> bool {
        self.status(from) == Status::Up && !self.sim.network().is_cut(from, to)
    }

    pub(super) fn explain_multiple_leaders(&mut self) {
        let leaders: Vec<ProcessId> = self.nodes().filter(|&node| self.is_leader(node)).collect();
        if leaders.len() < 2 {
            return self.add_note(t!("why-at-most-one-leader"));
        }
        let (count, details) = (spell_count(leaders.len()), headline(self.words, self.sim).details);
        self.add_note(t!("why-multiple-leaders", count, nodes = format_nodes(&leaders), details));
        let mut by_age: Vec<(EventId, ProcessId)> =
            leaders.iter().filter_map(|&leader| Some((self.leadership_start(leader)?.id, leader))).collect();
        by_age.sort_by_key(|&(event, _)| event);
        let (Some(&(_, oldest)), Some(&(_, newest))) = (by_age.first(), by_age.last()) else {
            return self.note_truncated_history();
        };
        if let Some(win) = self.leadership_start(oldest) {
            self.explain_stale_leader(oldest, newest);
            if self.status(oldest) == Status::Paused {
                self.add_outage(oldest);
            }
            self.add_election_win(win);
        }
        if let Some(candidacy) = self.leadership_start(newest).and_then(|win| self.candidacy_start(newest, win.id)) {
            self.explain_candidacy(candidacy);
        }
    }

    pub(super) fn explain_no_leader(&mut self) {
        let voters = self.sim.members().voters;
        let total = voters.len();
        let up = self.nodes().filter(|&node| self.status(node) == Status::Up && voters.contains(node)).count();
        let running = self.nodes().filter(|&node| self.status(node) == Status::Up);
        let best = running.map(|node| reachable_voters(self.sim, node)).max();
        let quorum = self.sim.members().quorum();
        let needs_majority = self.sim.has_node_quorums();
        if needs_majority && up < quorum {
            let members = if total == usize::from(self.sim.topology().nodes) {
                t!("headline-nodes")
            } else {
                t!("headline-voters")
            };
            self.add_note_citing(RuleTopic::Winning, t!("why-too-few-up", up, total, members, quorum));
            let unavailable: Vec<ProcessId> =
                self.nodes().filter(|&node| self.status(node) != Status::Up && voters.contains(node)).collect();
            unavailable.into_iter().for_each(|node| self.add_outage(node));
            return;
        }
        if needs_majority && let Some(best) = best.filter(|&best| best < quorum) {
            self.add_note_citing(RuleTopic::Winning, t!("why-too-few-connected", count = best, total, quorum));
            let cuts = self.nodes().filter_map(|node| self.last_partition_around(node, EventId::MAX));
            let cut = cuts.max_by_key(|cut| cut.id);
            return self.add_if_found(cut);
        }
        self.nodes().for_each(|node| self.explain_ineligibility(node));
        let has_lost_service = self.sim.service_quorum().is_some_and(|service| !service.has_majority());
        let awaits_promotion = self.sim.replication().is_some() && self.sim.facts().has_had_leader();
        if has_lost_service || awaits_promotion {
            let details = headline(self.words, self.sim).details;
            self.add_note(details);
        } else if let Some(front_runner) = self.front_runner() {
            self.explain_candidate(front_runner);
        } else {
            self.add_next_timeout();
        }
        self.explain_last_tenure_end();
    }

    /// The running candidate with the highest term, and then the highest rank (Zab) or the most votes.
    pub(super) fn front_runner(&self) -> Option<ProcessId> {
        let running =
            self.nodes().filter(|&node| self.status(node) == Status::Up && !is_isolated_candidate(self.sim, node));
        running.filter(|&node| self.role_state(node).role == Role::Candidate).max_by_key(|&node| {
            let inspection = self.sim.inspect(node);
            let granted = inspection.quorum.as_ref().map_or(0, granted_votes);
            (self.role_state(node).term, inspection.rank, granted, std::cmp::Reverse(node))
        })
    }

    fn add_next_timeout(&mut self) {
        let now = self.sim.now();
        let up = self.nodes().filter(|&node| self.status(node) == Status::Up);
        let deadlines =
            up.filter_map(|node| self.sim.inspect(node).timer_progress.map(|deadline| (deadline.due_at, node)));
        match deadlines.filter(|&(due, _)| due >= now).min() {
            Some((due, node)) => self.add_note_citing(
                RuleTopic::StartingElection,
                t!("why-no-candidate-yet", next = describe_next_timeout(self.words, self.sim, node, due - now)),
            ),
            None => self.add_note(t!("why-no-candidate-or-timer")),
        }
    }

    fn explain_last_tenure_end(&mut self) {
        let tenures = self.sim.facts().tenures();
        let ended = tenures.iter().rev().filter_map(|tenure| Some((tenure.until?, tenure.process))).max();
        let Some((until, node)) = ended else {
            let paused = self.nodes().find(|&node| self.is_leader(node) && self.status(node) == Status::Paused);
            return match paused {
                Some(paused) => {
                    self.add_note(t!("why-leader-paused", node = paused));
                    self.add_outage(paused);
                }
                None if tenures.is_empty() => self.add_note(t!("why-no-leader-so-far")),
                None => {}
            };
        };
        let ending = self.find_last(|event| {
            event.at == until
                && event.process == node
                && matches!(event.kind, EventKind::Crashed | EventKind::RoleChanged(_))
        });
        let Some(ending) = ending else { return };
        if let Some(action) = self.causing_action(ending).filter(|_| ending.kind == EventKind::Crashed) {
            return self.add_event(action.id);
        }
        self.add_event(ending.id);
        self.trace_causes(ending.cause);
    }
}
