//! Collects what the facts need to know about the current step, whatever the history's capacity.

use crate::sim::journal::Mark;
use crate::sim::network::message::{MessageKind, Purpose, Shape};
use crate::sim::{
    EventKind, Fault, Flight, MembershipChange, NodeSet, Note, ProcessId, Reason, RequestId, Response, Simulation,
};

#[derive(Clone, Debug, Default)]
pub(crate) struct Step {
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
    /// When the timer that fired had been set.
    pub timer_set: Mark,
    pub was_timer_set_by_message: bool,
    /// The acknowledged writes that were lost (`true`) or came back.
    pub lost_writes: Vec<(RequestId, bool)>,
    /// The newest of the writes that were acknowledged.
    pub acknowledged: Option<RequestId>,
}

impl Step {
    #[inline(always)]
    pub fn observe(&mut self, process: ProcessId, kind: &EventKind, starts_step: bool) {
        if starts_step {
            (self.process, self.trigger, self.started) = (Some(process), Some(*kind), NodeSet::default());
            (self.delivery, self.reason, self.acknowledged) = (None, None, None);
            self.lost_writes.clear();
            self.notes.clear();
            self.sent.clear();
        }
        match *kind {
            EventKind::WriteLost { id, .. } => self.lost_writes.push((id, true)),
            EventKind::WriteRecovered { id, .. } => self.lost_writes.push((id, false)),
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

    /// Whether the process reported anything but a commit.
    #[inline]
    pub fn has_failover_note(&self) -> bool {
        !self.notes.iter().all(|note| {
            matches!(note, Note::Committed { .. } | Note::Chosen { .. } | Note::TransactionCommitted { .. })
        })
    }

    pub fn is_timer(&self, sim: &dyn Simulation, id: &str) -> bool {
        self.timer().is_some_and(|timer| sim.timer_names().get(usize::from(timer)) == Some(&id))
    }

    /// Whether a random pause began or ended.
    pub fn is_random_pause(&self) -> bool {
        matches!(self.trigger, Some(EventKind::Paused { .. } | EventKind::Resumed { .. }))
    }

    /// Whether the step only exchanged heartbeats.
    pub fn is_routine(&self, sim: &dyn Simulation) -> bool {
        let is_heartbeat = |kind| has_purpose(sim, kind, Purpose::Heartbeat);
        let is_regular =
            self.timer().is_some() || self.delivery.is_some_and(|flight| is_heartbeat(flight.message.kind));
        is_regular && self.notes.is_empty() && self.sent.iter().all(|&(kind, ..)| is_heartbeat(kind))
    }

    pub fn has_election_delivery(&self, sim: &dyn Simulation) -> bool {
        self.delivery.is_some_and(|flight| has_purpose(sim, flight.message.kind, Purpose::Election))
    }

    /// The silent neighbor that a ring node has just sent its messages around.
    pub fn skipped(&self) -> Option<ProcessId> {
        self.notes.iter().find_map(|&note| if let Note::Skipped { node } = note { Some(node) } else { None })
    }

    pub fn asks_for_votes(&self, sim: &dyn Simulation) -> bool {
        self.sent.last().is_some_and(|&(kind, ..)| has_purpose(sim, kind, Purpose::Candidacy))
    }
}

pub(crate) fn has_purpose(sim: &dyn Simulation, kind: u8, purpose: Purpose) -> bool {
    sim.message_kinds().get(usize::from(kind)).is_some_and(|kind| kind.has_purpose(purpose))
}
