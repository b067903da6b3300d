//! Explains why single-decree Paxos chose a value, or has not chosen one yet.

use super::explainer::{Explainer, message_of};
use super::state_rules::RuleTopic;
use crate::formatting::format_nodes;
use crate::t;
use crate::user_text::printable;
use conclave_engine::sim::cluster::term_and_role::Term;
use conclave_engine::sim::network::message::Purpose;
use conclave_engine::sim::{Event, EventKind, Note, ProcessId, Simulation, Status};

/// The chosen value, and the ballot in which a quorum first accepted it.
pub(super) fn chosen_value(sim: &dyn Simulation) -> Option<(Term, String)> {
    let (ballot, value) = sim.inspect(ProcessId::Node(1)).acceptor?.truly_chosen?;
    Some((ballot, printable(&value)))
}

impl Explainer<'_> {
    pub(super) fn explain_decision(&mut self) {
        let quorum = self.sim.members().quorum();
        let Some((ballot, _)) = chosen_value(self.sim) else { return self.explain_no_decision(quorum) };
        self.add_note_citing(RuleTopic::Committing, t!("why-decree-chosen", quorum, ballot));
        let is_accepted = |event: &Event| self.delivers(event, Purpose::Replication, ballot) && event.reason.is_none();
        let Some(accepted) = self.sim.history().events().find(|event| is_accepted(event)) else { return };
        self.add_event(accepted.id);
        let proposer = message_of(accepted).map(|message| message.from);
        let Some(trigger) = self.cause_of(accepted).and_then(|sent| self.trigger_of(sent)) else { return };
        let is_adoption = |event: &Event| {
            Some(event.process) == proposer && matches!(event.kind, EventKind::Note(Note::Adopted { .. }))
        };
        let Some(adoption) = self.events_between(trigger.id, accepted.id).find(|event| is_adoption(event)) else {
            return self.trace_causes(Some(trigger.id));
        };
        // Follow the adopted value back to the client that asked for it.
        self.add_event(adoption.id);
        let reports_value = |event: &Event| {
            self.delivers(event, Purpose::DurableVote, ballot)
                && message_of(event).is_some_and(|message| self.message_field(&message, "accepted_slots") > Some(0))
        };
        self.add_if_found(self.find_last_before(adoption.id, reports_value));
        let chosen = message_of(accepted).and_then(|message| self.message_field(&message, "value"));
        let proposes_it = |event: &Event| {
            matches!(event.kind, EventKind::Sent { message, .. }
                if self.has_purpose(&message, Purpose::Replication) && self.message_field(&message, "value") == chosen)
        };
        let first_proposal = self.sim.history().events().find(|event| proposes_it(event));
        self.add_if_found(first_proposal);
        let asks_for_it =
            |event: &Event| matches!(event.kind, EventKind::ClientRequest { value, .. } if Some(value) == chosen);
        self.add_if_found(self.sim.history().events().find(|event| asks_for_it(event)));
    }

    fn explain_no_decision(&mut self, quorum: usize) {
        self.add_note_citing(RuleTopic::Committing, t!("why-decree-open", quorum));
        if self.sim.clients().count() == 0 {
            self.add_note(t!("why-decree-no-proposal"));
        }
        let stopped: Vec<ProcessId> = self.nodes().filter(|&node| self.status(node) != Status::Up).collect();
        if !stopped.is_empty() {
            self.add_note(t!("why-decree-stopped", nodes = format_nodes(&stopped), count = stopped.len()));
        }
        if let Some(rejected) = self.find_last(|event| self.is_rejected_request(event)) {
            return self.explain_rejection(rejected);
        }
        let is_news = |event: &Event| {
            matches!(event.kind, EventKind::Delivered { .. } | EventKind::ClientRequest { .. })
                || matches!(event.kind, EventKind::Sent { loss: Some(_), .. })
        };
        if let Some(latest) = self.find_last(is_news) {
            self.explain_event(latest.id);
        }
    }

    /// Whether `event` delivers a message with this purpose for `ballot`.
    fn delivers(&self, event: &Event, purpose: Purpose, ballot: Term) -> bool {
        let EventKind::Delivered { message } = event.kind else { return false };
        self.has_purpose(&message, purpose)
            && self.message_field(&message, "ballot") == Some(ballot.number)
            && self.message_field(&message, "by") == Some(ballot.node.into())
    }
}
