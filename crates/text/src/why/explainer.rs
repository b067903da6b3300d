//! Builds an explanation step by step, and provides the history queries that all explanations share.

use super::state_rules::RuleTopic;
use crate::event_text::describe_event;
use crate::lookup::{Words, sentence_case};
use crate::message_kinds::message_kind;
use crate::rule_text::RuleText;
use crate::t;
use conclave_engine::sim::cluster::term_and_role::{Role, RoleState};
use conclave_engine::sim::network::message::{ABSENT, Purpose};
use conclave_engine::sim::{
    Action, Event, EventId, EventKind, FencingMode, MessageRef, Micros, ProcessId, Rule, Simulation, Status,
};

/// One step of an explanation. It either links to an event or describes the current state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    pub event: Option<EventId>,
    pub at: Option<Micros>,
    /// What happened, followed by any reason and remark.
    pub statements: Vec<String>,
    pub rule: Option<RuleText>,
}

impl Step {
    pub fn text(&self) -> String {
        self.statements.join(" ")
    }
}

/// The answer to a question.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Explanation {
    pub question: String,
    /// The short answer: at most three statements, in time order.
    pub summary: Vec<String>,
    /// The immediate cause first, then earlier causes.
    pub steps: Vec<Step>,
    /// The rows of the failover that answers the question. They take the place of the summary and the steps.
    pub sections: Vec<Section>,
}

/// One row of a failover, with its events in time order.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Section {
    pub label: &'static str,
    pub text: String,
    pub steps: Vec<Step>,
}

/// No events are added to an explanation that has this many steps, to keep it readable.
pub(super) const MAX_STEPS: usize = 14;

/// Builds the answer to a "Why?" question as a list of steps, using the run's events and state.
pub(super) struct Explainer<'a> {
    pub words: &'a Words,
    pub sim: &'a dyn Simulation,
    pub steps: Vec<Step>,
    /// The number of steps right after the last note that the history is truncated.
    truncated_at: Option<usize>,
}

impl<'a> Explainer<'a> {
    pub fn new(words: &'a Words, sim: &'a dyn Simulation) -> Explainer<'a> {
        Explainer { words, sim, steps: Vec::new(), truncated_at: None }
    }

    /// Adds a sentence about the current state of the run to the "Why?" explanation.
    pub fn add_note(&mut self, text: impl Into<String>) {
        self.steps.push(Step { event: None, at: None, statements: vec![text.into()], rule: None });
    }

    /// Adds a sentence about the current state and cites the protocol's rule on `topic`.
    pub fn add_note_citing(&mut self, topic: RuleTopic, text: impl Into<String>) {
        let rule = self.cite(self.rule_for(topic));
        self.steps.push(Step { event: None, at: None, statements: vec![text.into()], rule });
    }

    /// Adds the event `id` to the explanation as a step, with the reason and protocol rule recorded for it. Does
    /// nothing if the explanation already has the event.
    pub fn add_event(&mut self, id: EventId) {
        self.add_event_with_remark(id, String::new());
    }

    /// Adds an event to the explanation and cites `rule`, if given, instead of the rule recorded with the event.
    pub fn add_event_with_rule(&mut self, id: EventId, rule: Option<Rule>) {
        self.push_event(id, String::new(), rule);
    }

    /// Adds an event to the explanation, with `remark` appended to its description.
    pub fn add_event_with_remark(&mut self, id: EventId, remark: String) {
        self.push_event(id, remark, None);
    }

    /// Adds `event` to the explanation, or does nothing for `None`.
    pub fn add_if_found(&mut self, event: Option<&Event>) {
        if let Some(event) = event {
            self.add_event(event.id);
        }
    }

    fn push_event(&mut self, id: EventId, remark: String, rule: Option<Rule>) {
        if self.steps.len() >= MAX_STEPS || self.has_event(id) {
            return;
        }
        let Some(event) = self.event(id) else { return self.note_truncated_history() };
        let mut statements = vec![describe_event(self.words, self.sim, event).text];
        if let Some(reason) = event.reason {
            statements.push(format!("{}.", sentence_case(&self.words.name("reason", reason.0))));
        }
        if !remark.is_empty() {
            statements.push(remark);
        }
        let deciding_rule = rule
            .or_else(|| self.step_down_rule(event))
            .or_else(|| self.deciding_vote_rule(event))
            .or(event.rule)
            .or_else(|| self.trigger_of(event).and_then(|trigger| trigger.rule));
        // Without fencing the store accepts every write, so no fencing rule applies.
        let fenced = self.sim.store().config.fencing != FencingMode::Off;
        let rule = self.cite(deciding_rule.filter(|rule| rule.prefix != 'F' || fenced));
        self.steps.push(Step { event: Some(id), at: Some(event.at), statements, rule });
    }

    /// The rule to cite if `event` is a leader stepping down for a higher term. The event records a different rule,
    /// because the node goes on to reply in the same step.
    fn step_down_rule(&self, event: &Event) -> Option<Rule> {
        let EventKind::RoleChanged(role_state) = event.kind else { return None };
        let ended = self.sim.facts().tenure_ended_at(event.process, event.at)?;
        self.rule_for(RuleTopic::SteppingDown)
            .filter(|_| role_state.role != Role::Leader && role_state.term > ended.term)
    }

    /// The rule to cite if `event` delivers the vote that won an election. The event records a different rule, because
    /// the new leader starts working in the same step.
    fn deciding_vote_rule(&self, event: &Event) -> Option<Rule> {
        let EventKind::Delivered { message } = event.kind else { return None };
        let mut step = self.events_between(event.id, EventId::MAX).take_while(|later| !later.starts_step);
        let wins = step.any(|later| matches!(later.kind, EventKind::RoleChanged(state) if state.role == Role::Leader));
        self.rule_for(RuleTopic::Voting).filter(|_| wins && self.has_purpose(&message, Purpose::DurableVote))
    }

    pub fn has_event(&self, id: EventId) -> bool {
        self.steps.iter().any(|step| step.event == Some(id))
    }

    /// Adds a sentence saying that the cause is older than the oldest event still in the run's history.
    pub fn note_truncated_history(&mut self) {
        if self.truncated_at != Some(self.steps.len()) {
            self.add_note(t!("why-history-truncated"));
            self.truncated_at = Some(self.steps.len());
        }
    }

    /// The text of a rule, unless the explanation already cites it.
    fn cite(&self, rule: Option<Rule>) -> Option<RuleText> {
        let rule = rule?;
        // Patroni doesn't let just any candidate acquire a free lease.
        let is_open_race = rule == Rule::new('L', 3) && self.sim.disabled_rules() == 0;
        let rule = match self.sim.replication().filter(|_| is_open_race) {
            Some(state) if state.promotions.is_empty() => return None,
            Some(state) => Rule::new('L', if state.is_synchronous { 12 } else { 11 }),
            None => rule,
        };
        let text = self.words.rule(rule)?;
        let is_cited = self.steps.iter().any(|step| step.rule.is_some_and(|cited| cited.rule == text.rule));
        (!is_cited).then_some(text)
    }

    pub fn event(&self, id: EventId) -> Option<&'a Event> {
        self.sim.history().event(id)
    }

    pub fn cause_of(&self, event: &Event) -> Option<&'a Event> {
        self.event(event.cause?)
    }

    /// The event, such as a message delivery or a timeout, whose handling produced `event`. Returns `event` itself if
    /// it started its simulation step.
    pub fn trigger_of(&self, event: &'a Event) -> Option<&'a Event> {
        if event.starts_step { Some(event) } else { self.cause_of(event) }
    }

    /// The latest matching event before `end`.
    pub fn find_last_before(&self, end: EventId, predicate: impl Fn(&Event) -> bool) -> Option<&'a Event> {
        let history = self.sim.history();
        let newer_events = history.end().saturating_sub(end) as usize;
        history.events().rev().skip(newer_events).find(|event| predicate(event))
    }

    /// The latest matching event in the history.
    pub fn find_last(&self, predicate: impl Fn(&Event) -> bool) -> Option<&'a Event> {
        self.find_last_before(EventId::MAX, predicate)
    }

    /// The events strictly between `from` and `end`, oldest first.
    pub fn events_between(&self, from: EventId, end: EventId) -> impl Iterator<Item = &'a Event> + use<'a> {
        let history = self.sim.history();
        (from.saturating_add(1).max(history.first())..end.min(history.end())).filter_map(move |id| history.event(id))
    }

    pub fn status(&self, process: ProcessId) -> Status {
        self.sim.node(process).status()
    }

    pub fn role_state(&self, process: ProcessId) -> RoleState {
        self.sim.node(process).role_state()
    }

    pub fn is_leader(&self, process: ProcessId) -> bool {
        self.sim.node(process).is_leader()
    }

    pub fn nodes(&self) -> impl Iterator<Item = ProcessId> + use<> {
        self.sim.topology().nodes()
    }

    /// The last event before `end` in which the process took on `role`.
    pub fn last_role_change(&self, process: ProcessId, end: EventId, role: Role) -> Option<&'a Event> {
        self.find_last_before(end, |event| {
            event.process == process
                && matches!(event.kind, EventKind::RoleChanged(role_state) if role_state.role == role)
        })
    }

    /// The event that began the process's last candidacy before `end`.
    pub fn candidacy_start(&self, process: ProcessId, end: EventId) -> Option<&'a Event> {
        let mut start: Option<&'a Event> = None;
        let history = self.sim.history();
        let newer_events = history.end().saturating_sub(end) as usize;
        for event in history.events().rev().skip(newer_events).filter(|event| event.process == process) {
            match event.kind {
                EventKind::RoleChanged(role_state) if role_state.role == Role::Candidate => {
                    // A candidacy triggered by another timeout counts as a new one.
                    if start.is_some_and(|later| is_timer(self.trigger_of(later))) {
                        break;
                    }
                    start = Some(event);
                }
                EventKind::RoleChanged(_) | EventKind::Started { .. } if start.is_some() => break,
                _ => {}
            }
        }
        start
    }

    /// The value of the named numeric field of a protocol message, or `None` if the field is absent.
    pub fn message_field(&self, message: &MessageRef, name: &str) -> Option<u64> {
        let kind = message_kind(self.sim, message.kind)?;
        let index = kind.fields.iter().position(|field| *field == name)?;
        message.values.get(index).copied().filter(|number| *number != ABSENT)
    }

    pub fn has_purpose(&self, message: &MessageRef, purpose: Purpose) -> bool {
        message_kind(self.sim, message.kind).is_some_and(|kind| kind.has_purpose(purpose))
    }

    /// The user or scripted action, such as a crash, that `event` records. `None` for other events.
    pub fn action(&self, event: &Event) -> Option<&'a Action> {
        match event.kind {
            EventKind::Action { index } => self.sim.history().actions.get(index as usize),
            _ => None,
        }
    }
}

pub(super) fn is_timer(event: Option<&Event>) -> bool {
    event.is_some_and(|event| matches!(event.kind, EventKind::TimerFired { .. }))
}

pub(super) fn message_of(event: &Event) -> Option<MessageRef> {
    match event.kind {
        EventKind::Sent { message, .. }
        | EventKind::Delivered { message }
        | EventKind::Queued { message }
        | EventKind::Lost { message, .. } => Some(message),
        _ => None,
    }
}
