//! What a Patroni agent asks the other agents: who is ahead, who can be the synchronous standby, and whether it may
//! remain the primary without the service (L-10 to L-13; patroni/ha.py).

use super::candidate::Candidate;
use super::disk::Lease;
use super::message::Message;
use super::process::{Fx, Timer, rule};
use crate::sim::{Exclusion, Micros, NodeSet, Note, ProcessId, Reason};

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Agent {
    survey: Option<Survey>,
    /// The synchronous standby that this primary has chosen, or 0.
    pub standby: u8,
    /// Whether this primary passed a failsafe check after its last renewal.
    pub is_in_failsafe: bool,
    /// The local time until which a primary's failsafe request keeps this replica out of the race.
    failsafe_until: Micros,
    /// The record that this node last tried to replace with its own.
    pub replaced: Lease,
    /// The replicas that answered in this node's latest race.
    pub answered: NodeSet,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
enum Question {
    /// Whether this node should replace the record.
    Race(Lease),
    Standby,
    Failsafe,
}

/// One round of status requests.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Survey {
    question: Question,
    sent_at: Micros,
    unanswered: NodeSet,
    answers: Vec<Answer>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct Answer {
    pub node: ProcessId,
    pub lag: u64,
    pub priority: u64,
    pub is_primary: bool,
}

impl Candidate {
    /// Tries to acquire a lease that is free or has expired, unless this node isn't eligible or another is a better
    /// choice (`is_healthiest_node`).
    pub(super) fn enter_race(&mut self, lease: Lease, fx: &mut Fx<'_>) {
        let me = fx.settings.replica(fx.me, &lease);
        let refusal = match me.exclusion {
            Some(Exclusion::NoFailover) => Some((11, Reason("has_nofailover"))),
            Some(Exclusion::NotSynchronous) => Some((12, Reason("not_synchronous"))),
            Some(Exclusion::Lag) => Some((10, Reason("lags_too_far"))),
            None => (fx.now < self.agent.failsafe_until).then_some((13, Reason("primary_is_alive"))),
        };
        if let Some((number, reason)) = refusal {
            fx.because(rule(number));
            return fx.ignore(reason);
        }
        // A new cluster has no positions to compare, but a node with a lag is meant to become a replica.
        if !fx.settings.compare_wal || self.is_leader() || lease.last_holder == 0 && me.lag == 0 {
            return self.acquire(lease, fx);
        }
        let is_asked = |node: &ProcessId| match node.number() == lease.last_holder {
            true => fx.settings.failsafe_mode,
            false => lease.standby.is_none(),
        };
        let asked = fx.peers().filter(is_asked).collect();
        fx.because(rule(11));
        self.start_survey(Question::Race(lease), asked, fx);
    }

    /// Whether this node is still the primary and no other has held the key since it expired.
    pub(super) fn may_retake(&self, lease: &Lease, fx: &Fx<'_>) -> bool {
        fx.settings.compare_wal && self.is_leader() && lease.holder == 0 && lease.last_holder == self.me
    }

    /// Ends failsafe operation, and checks on the synchronous standby (L-12).
    pub(super) fn on_renewed(&mut self, fx: &mut Fx<'_>) {
        self.agent.is_in_failsafe = false;
        if !fx.settings.is_synchronous() {
            self.agent.standby = 0;
            return self.cancel_survey(fx);
        }
        self.start_survey(Question::Standby, fx.peers().collect(), fx);
    }

    /// Asks every other node whether this one may remain the primary (L-13, `check_failsafe_topology`).
    pub(super) fn check_failsafe(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(13));
        self.start_survey(Question::Failsafe, fx.peers().collect(), fx);
    }

    fn start_survey(&mut self, question: Question, asked: NodeSet, fx: &mut Fx<'_>) {
        if self.agent.survey.as_ref().is_some_and(|survey| survey.question == question) {
            return;
        }
        self.agent.survey = Some(Survey { question, sent_at: fx.now, unanswered: asked, answers: Vec::new() });
        if asked.is_empty() {
            return self.finish_survey(fx);
        }
        fx.set_timer(Timer::Status, fx.settings.status_timeout());
        for node in asked.nodes() {
            fx.send(node, Message::GetStatus { sent_at: fx.now, is_failsafe: question == Question::Failsafe });
        }
    }

    pub(super) fn cancel_survey(&mut self, fx: &mut Fx<'_>) {
        self.agent.survey = None;
        fx.cancel_timer(Timer::Status);
    }

    pub(super) fn on_get_status(&mut self, from: ProcessId, sent_at: Micros, is_failsafe: bool, fx: &mut Fx<'_>) {
        if is_failsafe {
            fx.because(rule(13));
            self.agent.failsafe_until = fx.now + fx.settings.timing().lease_duration;
        }
        let me = fx.settings.replica(fx.me, &self.observed.unwrap_or_default().0);
        fx.send(from, Message::Status { sent_at, lag: me.lag, priority: me.priority, is_primary: self.is_leader() });
    }

    pub(super) fn on_status(&mut self, sent_at: Micros, answer: Answer, fx: &mut Fx<'_>) {
        let is_awaited = |survey: &&mut Survey| survey.sent_at == sent_at && survey.unanswered.contains(answer.node);
        let Some(survey) = self.agent.survey.as_mut().filter(is_awaited) else {
            return fx.ignore(Reason("old_answer"));
        };
        survey.unanswered = survey.unanswered - answer.node.into();
        survey.answers.push(answer);
        if survey.unanswered.is_empty() {
            self.finish_survey(fx);
        }
    }

    /// Decides with the answers that have arrived.
    pub(super) fn finish_survey(&mut self, fx: &mut Fx<'_>) {
        let Some(Survey { question, sent_at, unanswered, answers }) = self.agent.survey.take() else { return };
        fx.cancel_timer(Timer::Status);
        let has_primary = answers.iter().any(|answer| answer.is_primary);
        match question {
            Question::Race(lease) => self.finish_race(lease, &answers, has_primary, fx),
            Question::Standby => self.choose_standby(&answers, fx),
            Question::Failsafe => {
                fx.because(rule(13));
                if has_primary || !unanswered.is_empty() {
                    return self.step_down(Reason("failsafe_failed"), fx);
                }
                if !std::mem::replace(&mut self.agent.is_in_failsafe, true) {
                    fx.note(Note::InFailsafe);
                }
                self.set_deadline(fx.settings.timing().validity.saturating_sub(fx.now - sent_at).max(1), fx);
            }
        }
    }

    /// Withdraws in favor of a replica with more WAL, or with as much and a higher priority (`_is_healthiest_node`).
    fn finish_race(&mut self, lease: Lease, answers: &[Answer], has_primary: bool, fx: &mut Fx<'_>) {
        let me = fx.settings.replica(fx.me, &lease);
        let rivals =
            || answers.iter().filter(|answer| answer.priority > 0 && answer.node.number() != lease.last_holder);
        fx.because(rule(11));
        if self.observed.is_none_or(|(latest, _)| latest != lease) {
            fx.ignore(Reason("older_record"));
        } else if has_primary || fx.now < self.agent.failsafe_until {
            fx.ignore(Reason("primary_is_alive"));
        } else if rivals().any(|rival| rival.lag < me.lag) {
            fx.ignore(Reason("another_is_ahead"));
        } else if rivals().any(|rival| rival.lag == me.lag && rival.priority > me.priority) {
            fx.ignore(Reason("another_has_priority"));
        } else {
            self.agent.answered = answers.iter().map(|answer| answer.node).collect();
            self.acquire(lease, fx);
        }
    }

    /// Prefers a replica that may be promoted, then the current standby, then the least lag (postgresql/sync.py).
    fn choose_standby(&mut self, answers: &[Answer], fx: &mut Fx<'_>) {
        let order = |one: &&Answer| (one.priority == 0, one.node.number() != self.agent.standby, one.lag, one.node);
        let replicas = answers.iter().filter(|answer| !answer.is_primary);
        let standby = replicas.min_by_key(order).map_or(0, |answer| answer.node.number());
        if std::mem::replace(&mut self.agent.standby, standby) != standby {
            fx.because(rule(12));
            match standby {
                0 => fx.note(Note::StandbyDropped),
                _ => fx.note(Note::StandbyChosen { standby: ProcessId::Node(standby) }),
            }
            self.poll(fx);
        }
    }
}
