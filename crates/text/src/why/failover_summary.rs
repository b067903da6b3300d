//! The short answer to a question about leadership: what happened to the old leader, who took over, and the result.

use super::explainer::{Explainer, Step, is_timer, message_of};
use super::question::Question;
use super::summary::{MAX_SENTENCES, sentences, summarize_steps};
use crate::formatting::{format_duration, format_number};
use crate::messages::store_writes::{compare_tokens, describe_corruption};
use crate::narrators::{Narrator, win_reason};
use crate::{display_number, t};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{
    Event, EventId, EventKind, Fault, FencingMode, Job, LedgerEntry, Micros, ProcessId, Status, Tenure, WriteOutcome,
};

impl<'a> Explainer<'a> {
    /// Answers `question` in a few sentences. Its steps must have been added.
    pub(super) fn summarize(&self, question: Question) -> Vec<String> {
        match self.failover_story(question) {
            Some(parts) => parts.iter().flat_map(|part| sentences(part)).take(MAX_SENTENCES).collect(),
            None => summarize_steps(&self.main_steps()),
        }
    }

    /// The steps since the action or timeout that set things off. A refusal ends with its reason instead of the reply.
    fn main_steps(&self) -> Vec<Step> {
        let events = || self.steps.iter().filter_map(|step| self.event(step.event?));
        let mut steps = self.steps.clone();
        let is_refusal = steps
            .first()
            .and_then(|step| message_of(self.event(step.event?)?))
            .is_some_and(|reply| self.is_rejection(&reply));
        if is_refusal && events().nth(1).is_some_and(|request| request.reason.is_some()) {
            steps.remove(0);
        }
        let start =
            events().filter(|event| self.action(event).is_some() || is_timer(Some(event))).map(|event| event.id).min();
        // The reason for a refusal, such as an earlier vote, comes right after it and matters more than the request's origin.
        let first = steps.first().and_then(|step| self.event(step.event?));
        if first.is_some_and(|event| self.is_rejected_request(event)) {
            steps.truncate(2);
        } else {
            steps.retain(|step| step.event.is_none() || step.event >= start);
        }
        steps
    }

    /// Any part may be empty. `None` if the question isn't about a change of leadership.
    fn failover_story(&self, question: Question) -> Option<[String; 3]> {
        let store = self.sim.store();
        let now = self.sim.now();
        let mut leaders = self.sim.facts().open_tenures();
        let first_step = || Some(self.steps.first()?.text.clone());
        match question {
            Question::Leader(node) => {
                let own = leaders.find(|tenure| tenure.process == node)?;
                let newest = leaders.next_back().or(self.tenures().last())?;
                Some(if newest == own { self.win_story(own) } else { self.stale_leader_story(own, newest) })
            }
            Question::MultipleLeaders => Some(self.stale_leader_story(leaders.next()?, leaders.next_back()?)),
            Question::NoLeader => Some([self.vacancy(self.tenures().last(), now), first_step()?, String::new()]),
            Question::NotLeader(node)
                if self.status(node) == Status::Up && self.role_state(node).role == Role::Follower =>
            {
                let [vacancy, _, win] = self.win_story(leaders.next_back()?);
                Some([vacancy, sentences(&win).next()?, first_step()?])
            }
            Question::NotLeader(node) if self.front_runner() == Some(node) && leaders.next().is_some() => {
                let [vacancy, start, _] = self.candidacy_story(self.first_candidacy(node, EventId::MAX)?)?;
                Some([vacancy, start, first_step()?])
            }
            Question::StartedElection(node) => self.candidacy_story(self.first_candidacy(node, EventId::MAX)?),
            Question::Corruption => self.corruption_story(&store.last_corruption?),
            Question::Fenced(node) => self.rejection_story(
                store.ledger.iter().rfind(|row| row.writer == node && row.outcome == WriteOutcome::Rejected)?,
            ),
            Question::Event(id) => {
                let event = self.event(id)?;
                match event.kind {
                    EventKind::RoleChanged(state) if state.role == Role::Leader => {
                        Some(self.win_story(self.tenure_of(event.process, event.at)?))
                    }
                    EventKind::RoleChanged(state) if state.role == Role::Candidate && self.sim.elects_leader() => {
                        self.candidacy_story(event)
                    }
                    _ => None,
                }
            }
            _ => None,
        }
    }

    fn tenures(&self) -> &'a [Tenure] {
        self.sim.facts().tenures()
    }

    /// The node's last tenure that had begun by `at`.
    fn tenure_of(&self, node: ProcessId, at: Micros) -> Option<&'a Tenure> {
        self.tenures().iter().rfind(|tenure| tenure.process == node && tenure.from <= at)
    }

    fn tenure_before(&self, at: Micros) -> Option<&'a Tenure> {
        self.tenures().iter().rfind(|tenure| tenure.from < at)
    }

    /// The ID after the last event at or before `at`.
    fn end_at(&self, at: Micros) -> EventId {
        self.find_last(|event| event.at <= at).map_or(0, |event| event.id + 1)
    }

    /// Says what had happened to the leader of the `previous` tenure by `at`.
    fn vacancy(&self, previous: Option<&Tenure>, at: Micros) -> String {
        let Some(tenure) = previous else { return t!("why-summary-start").into() };
        let (node, until) = (tenure.process, tenure.until.unwrap_or(at).min(at));
        let actions = self.sim.history().actions.iter().filter(|action| (tenure.from..=until).contains(&action.at));
        let mut faults = actions.filter(|action| action.applies_to(node)).map(|action| &action.fault);
        let has_ended = tenure.until == Some(until);
        match faults.rfind(|fault| matches!(fault, Fault::Crash(_) | Fault::Pause(_) | Fault::Resume(..))) {
            Some(Fault::Crash(_)) => t!("why-summary-crashed", node),
            Some(Fault::Pause(_)) => t!("why-summary-paused", node),
            _ if self.last_partition_around(node, self.end_at(until)).is_some() => {
                t!("why-summary-cut", node, has_ended)
            }
            _ if has_ended => t!("why-summary-stepped-down", node),
            _ => t!("why-summary-was-leader", node, in_term = self.words.in_term(tenure.term)),
        }
    }

    fn win_story(&self, tenure: &Tenure) -> [String; 3] {
        let (previous, win) = (self.tenure_before(tenure.from), self.describe_win(tenure));
        let vacancy = self.vacancy(previous, tenure.from);
        if self.sim.has_service() {
            let detection = self.words.find("algorithm.leader_lost").filter(|_| previous.is_some());
            return [vacancy, detection.unwrap_or_default().into(), sentences(&win).take(1).collect()];
        }
        let candidacy = self.first_candidacy(tenure.process, self.end_at(tenure.from));
        let candidacy = candidacy.filter(|event| previous.is_none_or(|previous| previous.from <= event.at));
        match candidacy.and_then(|event| self.candidacy_story(event)) {
            Some([vacancy, start, _]) if sentences(&win).count() == 1 => [vacancy, start, win],
            _ => [vacancy, String::new(), win],
        }
    }

    /// Says why a node won. The deciding values are known only until the next fault.
    fn describe_win(&self, tenure: &Tenure) -> String {
        let node = tenure.process;
        let in_term = self.words.in_term(tenure.term);
        if let Some(reason) = win_reason(self.words, self.sim, node).filter(|_| self.tenures().last() == Some(tenure)) {
            return reason;
        }
        let is_variant = ["standby", "zen_discovery"].iter().any(|id| self.bool_setting(node, id) == Some(true));
        if is_variant || self.sim.disabled_rules() != 0 || Narrator::of(self.words).is_none() {
            t!("why-summary-took-over", node, in_term)
        } else if self.sim.has_service() {
            t!("why-summary-won-at-service", node, in_term)
        } else if self.sim.requires_majority() {
            t!("why-summary-won-majority", node, in_term)
        } else {
            t!("why-summary-won-by-id", node)
        }
    }

    /// The event before `end` in which `node` last turned into a candidate, before any further rounds or phases.
    fn first_candidacy(&self, node: ProcessId, end: EventId) -> Option<&'a Event> {
        let latest = self.last_role_change(node, end, Role::Candidate)?;
        let earlier = self.find_last_before(latest.id, |event| {
            event.process == node
                && match event.kind {
                    EventKind::RoleChanged(state) => state.role != Role::Candidate,
                    kind => matches!(kind, EventKind::Started { .. }),
                }
        })?;
        self.events_between(earlier.id, end)
            .find(|event| event.process == node && matches!(event.kind, EventKind::RoleChanged(_)))
    }

    fn candidacy_story(&self, candidacy: &'a Event) -> Option<[String; 3]> {
        let is_first = self.first_candidacy(candidacy.process, candidacy.id + 1)?.id == candidacy.id;
        let start = self.describe_candidacy(candidacy).filter(|_| is_first && !self.sim.has_service())?;
        Some([self.vacancy(self.tenure_before(candidacy.at), candidacy.at), start, String::new()])
    }

    /// Says what made a node start an election.
    fn describe_candidacy(&self, candidacy: &'a Event) -> Option<String> {
        let (node, trigger) = (candidacy.process, self.trigger_of(candidacy)?);
        match trigger.kind {
            // A leader that steps down wasn't waiting for one.
            EventKind::TimerFired { .. } if self.sim.facts().tenure_ended_at(node, trigger.at).is_none() => {
                let duration = format_duration(trigger.at - self.cause_of(trigger)?.at);
                Some(t!("why-summary-timed-out", node, duration))
            }
            EventKind::LinkChanged { peer, up: false } => Some(t!("why-summary-disconnected", node, peer)),
            EventKind::Delivered { message } => Some(t!("why-summary-prompted", node, peer = message.from)),
            EventKind::Started { .. } => Some(t!("why-summary-booted", node)),
            _ => None,
        }
    }

    fn takeover_story(&self, old: &Tenure, new: &Tenure, result: String) -> [String; 3] {
        let takeover = t!("why-summary-took-over", node = new.process, in_term = self.words.in_term(new.term));
        [self.vacancy(Some(old), new.from), takeover, result]
    }

    fn stale_leader_story(&self, old: &Tenure, new: &Tenure) -> [String; 3] {
        let result = match new.until {
            None => t!("why-summary-unaware", node = old.process),
            Some(_) => t!("why-summary-outlasted", node = old.process, successor = new.process),
        };
        self.takeover_story(old, new, result)
    }

    fn corruption_story(&self, write: &LedgerEntry) -> Option<[String; 3]> {
        let rival =
            write.conflict.map_or_else(|| self.tenure_before(write.at), |first| self.tenure_of(first.writer, first.at));
        let mut tenures =
            [self.tenure_of(write.writer, write.at)?, rival.filter(|rival| rival.process != write.writer)?];
        tenures.sort_by_key(|tenure| tenure.from);
        let [old, new] = tenures;
        let is_unchecked = self.sim.store().config.fencing == FencingMode::Off || write.token.is_none();
        let result = match self.sim.workload().job {
            Job::Database if is_unchecked && write.conflict.is_some() => {
                let number = format_number(display_number(Job::Database, write.number));
                t!("why-summary-sold-twice", node = old.process, number)
            }
            job => describe_corruption(job, write)?,
        };
        Some(self.takeover_story(old, new, result))
    }

    fn rejection_story(&self, write: &LedgerEntry) -> Option<[String; 3]> {
        let (node, comparison) = (write.writer, compare_tokens(write.token?, write.newer_token?));
        let new = self.tenure_before(write.at).filter(|new| new.process != node)?;
        Some(self.takeover_story(self.tenure_of(node, write.at)?, new, t!("why-summary-rejected", node, comparison)))
    }
}
