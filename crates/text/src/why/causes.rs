//! Traces an event back through its causes: from a delivery to the step that sent the message, and from a timeout to
//! the event that set the timer and the fault that blocked the next heartbeat.

use super::explainer::{Explainer, MAX_STEPS, is_timer, message_of};
use super::state_rules::RuleTopic;
use crate::formatting::{format_duration, spell_count};
use crate::messages::store_writes;
use crate::t;
use conclave_engine::accounts::failover::Problem;
use conclave_engine::sim::cluster::term_and_role::{Role, RoleState};
use conclave_engine::sim::{Event, EventId, EventKind, LossReason, ProcessId, Response};

/// The most votes that the explanation of an election win lists in addition to the deciding one.
const MAX_LISTED_VOTERS: usize = 5;

impl<'a> Explainer<'a> {
    pub(super) fn explain_event(&mut self, id: EventId) {
        let Some(event) = self.event(id) else { return self.note_truncated_history() };
        if self.try_explain_rejection(event) {
            return;
        }
        match event.kind {
            EventKind::RoleChanged(role_state) if role_state.role == Role::Leader => {
                self.explain_election_win(event, &role_state)
            }
            EventKind::RoleChanged(role_state) if role_state.role == Role::Candidate && self.sim.elects_leader() => {
                self.explain_candidacy(event)
            }
            EventKind::Lost { .. } | EventKind::Sent { loss: Some(_), .. } => self.explain_message_loss(event),
            EventKind::ClientResponse { id: read, response: Response::Read { .. } } => self.explain_read(event, read),
            _ => self.trace_causes(Some(id)),
        }
    }

    /// Explains the last corrupting write: the data it damaged, why the store accepted it, and its causes.
    pub(super) fn explain_corruption(&mut self) {
        let Some(worst) = self.sim.store().last_corruption else { return self.add_note(t!("why-store-intact")) };
        self.add_note(store_writes::describe_corruption(self.sim.workload().job, &worst).unwrap_or_default());
        self.add_note(store_writes::describe_fencing(self.sim));
        self.trace_causes(Some(worst.event));
    }

    /// Adds the event `from` and its chain of causes to the "Why?" explanation, going back until it reaches an action
    /// (such as a crash) or a timeout.
    pub(super) fn trace_causes(&mut self, from: Option<EventId>) {
        let mut next = from;
        let mut arrived = false;
        while let Some(id) = next {
            if self.steps.len() >= MAX_STEPS {
                return;
            }
            let Some(event) = self.event(id) else { return self.note_truncated_history() };
            // Skip completed disk writes, and the sending of a message whose arrival or loss is already listed.
            let is_redundant = arrived && matches!(event.kind, EventKind::Sent { .. })
                || matches!(event.kind, EventKind::Persisted { .. });
            if !is_redundant {
                self.add_event(id);
            }
            arrived =
                matches!(event.kind, EventKind::Delivered { .. } | EventKind::Queued { .. } | EventKind::Lost { .. });
            match event.kind {
                EventKind::Action { .. } => return,
                EventKind::TimerFired { .. } => return self.explain_timeout(event),
                EventKind::LinkChanged { peer, up: false } => {
                    return self.add_disconnect_cause(event.process, peer, id);
                }
                _ => next = event.cause,
            }
        }
    }

    /// Explains a timeout: the event that set the timer, and why no heartbeat arrived in time.
    fn explain_timeout(&mut self, fired: &'a Event) {
        let Some(setter) = self.cause_of(fired) else { return };
        let unheard = self.unheard_leader(fired);
        if is_timer(Some(setter)) && unheard.is_none() {
            // A periodic timer needs no explanation.
            return;
        }
        let waited = format_duration(fired.at - setter.at);
        self.add_event_with_remark(setter.id, t!("why-timer-started", duration = waited));
        let Some(leader) = unheard.or_else(|| self.last_followed_leader(fired.process, fired.id)) else { return };
        let mut lost: Option<&Event> = None;
        let mut more_lost = 0;
        for event in self.events_between(setter.id, fired.id) {
            let went_down = is_outage(event) && event.process == leader;
            let stepped_down = event.process == leader
                && matches!(event.kind, EventKind::RoleChanged(role_state) if role_state.role != Role::Leader);
            if went_down || stepped_down {
                self.add_event_or_action(event);
            } else if is_lost(event, leader, fired.process) {
                more_lost += usize::from(lost.is_some());
                lost = lost.or(Some(event));
            }
        }
        if let Some(event) = lost {
            let remark = match more_lost {
                0 => String::new(),
                1 => t!("why-one-more-lost").into(),
                count => t!("why-more-lost", count = spell_count(count)),
            };
            self.add_event_with_remark(event.id, remark);
            self.add_loss_cause(event);
            return;
        }
        self.add_stalled_message(leader, fired, setter.id);
        self.add_earlier_outage(leader, setter.id);
    }

    /// The healthy leader that this timeout deposed. The node may never have followed it.
    fn unheard_leader(&self, fired: &Event) -> Option<ProcessId> {
        let mut failovers = self.sim.accounts().failovers().iter();
        let noticed = failovers.find(|it| it.detection.is_some_and(|it| it.mark.event == fired.id));
        let unheard = noticed.filter(|it| matches!(it.cause.problem, Problem::Unheard(..) | Problem::Unannounced(..)));
        unheard?.previous.filter(|_| !self.sim.has_service())
    }

    /// Adds the first message from `leader` that a connection held back while the timer ran, and the cut behind that.
    fn add_stalled_message(&mut self, leader: ProcessId, fired: &Event, since: EventId) {
        let node = fired.process;
        let is_stalled = |event: &&Event| matches!(event.kind, EventKind::Sent { message, arrives_at: None, .. } if (message.from, message.to) == (leader, node));
        let Some(sent) = self.events_between(since, fired.id).find(is_stalled) else { return };
        self.add_event_with_remark(sent.id, t!("why-message-stalled").into());
        self.add_if_found(self.last_partition(leader, node, sent.id).or(self.last_partition(node, leader, sent.id)));
    }

    /// If `process` was down or paused at event `end`, adds that crash or pause to the explanation.
    fn add_earlier_outage(&mut self, process: ProcessId, end: EventId) {
        let last = self.find_last_before(end, |event| {
            let is_recovery = matches!(event.kind, EventKind::Started { .. } | EventKind::Resumed { .. });
            event.process == process && (is_outage(event) || is_recovery)
        });
        if let Some(event) = last.filter(|event| is_outage(event)) {
            self.add_event_or_action(event);
        }
    }

    /// The last leader other than itself that the process followed before `end`.
    pub(super) fn last_followed_leader(&self, process: ProcessId, end: EventId) -> Option<ProcessId> {
        let followed_leader = |event: &Event| match event.kind {
            EventKind::RoleChanged(role_state) if event.process == process => {
                role_state.leader.filter(|&leader| leader != process)
            }
            _ => None,
        };
        self.find_last_before(end, |event| followed_leader(event).is_some()).and_then(followed_leader)
    }

    /// Adds to the explanation the user or scripted action that directly caused `event`, or else the event itself.
    pub(super) fn add_event_or_action(&mut self, event: &Event) {
        self.add_event(self.causing_action(event).map_or(event.id, |action| action.id));
    }

    /// The action event that directly caused `event`, if any.
    pub(super) fn causing_action(&self, event: &Event) -> Option<&'a Event> {
        self.cause_of(event).filter(|cause| matches!(cause.kind, EventKind::Action { .. }))
    }

    pub(super) fn explain_message_loss(&mut self, event: &'a Event) {
        self.add_event(event.id);
        self.add_loss_cause(event);
        let sent = match event.kind {
            EventKind::Lost { .. } => event.cause,
            _ => Some(event.id),
        };
        self.trace_causes(sent.and_then(|sent| self.event(sent)).and_then(|sent| sent.cause));
    }

    /// Adds the action or outage that caused a message to be lost.
    fn add_loss_cause(&mut self, lost: &Event) {
        let (Some(message), Some(loss)) = (message_of(lost), loss_of(lost)) else { return };
        let (from, to) = (message.from, message.to);
        let action = match loss {
            LossReason::LinkCut => self.last_partition(from, to, lost.id),
            LossReason::ConnectionReset => return self.add_disconnect_cause(from, to, lost.id),
            LossReason::Dropped | LossReason::Random => {
                let loss = self.sim.journal().losses_since(0).find(|it| it.flight.message.id() == message.id());
                loss.and_then(|it| self.event(it.fault.as_ref()?.mark.event))
            }
            LossReason::ReceiverDown => return self.add_earlier_outage(to, lost.id),
        };
        self.add_if_found(action);
    }

    /// Adds to the explanation the partition or outage that had disconnected `process` from `peer` at event `end`.
    fn add_disconnect_cause(&mut self, process: ProcessId, peer: ProcessId, end: EventId) {
        match self.last_partition(process, peer, end).or_else(|| self.last_partition(peer, process, end)) {
            Some(cut) => self.add_event(cut.id),
            None => self.add_earlier_outage(peer, end),
        }
    }

    /// Explains how a node became leader: the deciding event, the other votes and the cause of its candidacy.
    pub(super) fn explain_election_win(&mut self, win: &'a Event, role_state: &RoleState) {
        self.add_election_win(win);
        let candidacy = self.candidacy_start(win.process, win.id);
        let trigger = self.trigger_of(win);
        if let Some(trigger) = trigger.filter(|trigger| !matches!(trigger.kind, EventKind::RoleChanged(_))) {
            if matches!(trigger.kind, EventKind::Persisted { .. }) {
                self.add_note(t!("why-disk-write-finished"));
            } else {
                self.add_event(trigger.id);
            }
            self.add_other_votes(trigger, candidacy.map_or(0, |candidacy| candidacy.id), role_state);
        }
        match candidacy {
            Some(candidacy) => self.explain_candidacy(candidacy),
            None => self.trace_causes(trigger.and_then(|trigger| trigger.cause)),
        }
    }

    /// Adds an election win to the explanation and cites the protocol's rule for winning. In Raft and Paxos the event
    /// records a later rule, because the new leader starts working in the same step.
    pub(super) fn add_election_win(&mut self, win: &Event) {
        let rule = self.rule_for(RuleTopic::Winning).filter(|rule| matches!(rule.prefix, 'R' | 'P'));
        self.add_event_with_rule(win.id, rule);
    }

    fn add_other_votes(&mut self, deciding_event: &'a Event, since: EventId, role_state: &RoleState) {
        let Some(decisive) = message_of(deciding_event) else { return };
        let won_term = role_state.term.map(|won_term| won_term.number);
        let is_grant = |event: &&Event| {
            let EventKind::Delivered { message } = event.kind else { return false };
            let is_other_reply = message.kind == decisive.kind && message.from != decisive.from;
            event.process == deciding_event.process
                && is_other_reply
                && self.message_field(&message, "granted").is_none_or(|granted| granted == 1)
                && self.message_field(&message, "term").is_none_or(|term| Some(term) == won_term)
                && event.reason.is_none_or(|reason| reason.0.starts_with("needs"))
        };
        let mut voters: Vec<(ProcessId, EventId)> = Vec::new();
        for event in self.events_between(since, deciding_event.id).filter(is_grant) {
            let from = message_of(event).map_or(event.process, |message| message.from);
            if !voters.iter().any(|(voter, _)| *voter == from) {
                voters.push((from, event.id));
            }
        }
        for (_, event) in voters.into_iter().rev().take(MAX_LISTED_VOTERS) {
            self.add_event(event);
        }
    }

    /// Explains why a node started an election.
    pub(super) fn explain_candidacy(&mut self, candidacy: &'a Event) {
        self.add_event(candidacy.id);
        self.trace_causes(candidacy.cause);
    }
}

pub(super) fn is_outage(event: &Event) -> bool {
    matches!(event.kind, EventKind::Crashed | EventKind::Paused { .. })
}

fn loss_of(event: &Event) -> Option<LossReason> {
    match event.kind {
        EventKind::Lost { reason, .. } => Some(reason),
        EventKind::Sent { loss, .. } => loss,
        _ => None,
    }
}

/// Whether the event is the loss of a message from `from` to `to`.
pub(super) fn is_lost(event: &Event, from: ProcessId, to: ProcessId) -> bool {
    loss_of(event).is_some() && message_of(event).is_some_and(|message| message.from == from && message.to == to)
}
