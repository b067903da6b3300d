//! Collects what the facts need to know about the current step, whatever the history's capacity.

use crate::sim::network::message::{MessageKind, Purpose, Shape};
use crate::sim::{
    EventKind, Fault, Flight, MembershipChange, NodeSet, Note, ProcessId, Reason, RequestId, Response, Simulation,
};

#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct Step {
    pub process: Option<ProcessId>,
    /// The step's first event.
    pub trigger: Option<EventKind>,
    /// The protocol message that the process handled.
    pub delivery: Option<Flight>,
    /// The first reason that the process gave.
    pub reason: Option<Reason>,
    pub notes: Vec<Note>,
    /// The kind, sender and receiver of each message sent.
    pub sent: Vec<(u8, ProcessId, ProcessId)>,
    pub started: NodeSet,
    /// The newest of the writes that were acknowledged.
    pub acknowledged: Option<RequestId>,
}

impl Step {
    #[inline(always)]
    pub fn observe(&mut self, process: ProcessId, kind: &EventKind, starts_step: bool) {
        if starts_step {
            (self.process, self.trigger, self.started) = (Some(process), Some(*kind), NodeSet::default());
            (self.delivery, self.reason, self.acknowledged) = (None, None, None);
            self.notes.clear();
            self.sent.clear();
        }
        match *kind {
            EventKind::Note(note) => self.notes.push(note),
            EventKind::Sent { message, .. } => self.sent.push((message.kind, message.from, message.to)),
            EventKind::Started { .. } if process.is_node() => self.started = self.started | process.into(),
            EventKind::ClientResponse { id, response: Response::Written { .. } } => {
                self.acknowledged = self.acknowledged.max(Some(id));
            }
            _ => {}
        }
    }

    pub fn is_action(&self) -> bool {
        matches!(self.trigger, Some(EventKind::Action { .. }))
    }

    /// Whether an operator gave a command, such as to resign, to time out or to force a new membership.
    pub fn is_command(&self, sim: &dyn Simulation) -> bool {
        let is_command = |fault: &Fault| {
            fault.is_admin_command() || matches!(fault, Fault::SetVoters(MembershipChange::ForceReplace, ..))
        };
        self.is_action() && sim.history().actions.last().is_some_and(|action| is_command(&action.fault))
    }

    pub fn timer(&self) -> Option<u8> {
        if let Some(EventKind::TimerFired { timer }) = self.trigger { Some(timer) } else { None }
    }

    /// Whether the process handled or sent a message that may belong to an election or a candidacy.
    #[inline]
    pub fn has_election_traffic(&self, kinds: &[MessageKind]) -> bool {
        let is_electoral = |purpose: &Purpose| {
            matches!(purpose, Purpose::Election | Purpose::Candidacy | Purpose::DurableVote | Purpose::Rejection)
        };
        let counts = |kind: u8| kinds.get(usize::from(kind)).is_some_and(|kind| kind.purposes.iter().any(is_electoral));
        self.delivery.as_ref().is_some_and(|flight| flight.shape == Shape::Grant || counts(flight.message.kind))
            || self.sent.iter().any(|&(kind, ..)| counts(kind))
    }

    pub fn asks_for_votes(&self, sim: &dyn Simulation) -> bool {
        self.sent.last().is_some_and(|&(kind, ..)| has_purpose(sim, kind, Purpose::Candidacy))
    }
}

pub(super) fn has_purpose(sim: &dyn Simulation, kind: u8, purpose: Purpose) -> bool {
    sim.message_kinds().get(usize::from(kind)).is_some_and(|kind| kind.has_purpose(purpose))
}
