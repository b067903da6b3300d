//! Index of the notable events in a run, such as elections, faults and violations.

use super::timeline::find_flight;
use crate::sim::cluster::term_and_role::{Role, Term};
use crate::sim::network::message::Shape;
use crate::sim::{
    ELECTION_ONLY_REASONS, Event, EventId, EventKind, FIRST_STORE_KIND, Micros, Note, ProcessId, Response, Simulation,
    Verdict, Violation, WriteOutcome, is_store_rejection,
};

/// Maximum length of the major and the minor milestone list. The oldest milestones are evicted first.
const MAX_MILESTONES: usize = 4_096;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MilestoneKind {
    /// The first candidate of a term started an election.
    Election,
    /// A node became leader.
    Leader,
    /// A live leader stepped down.
    SteppedDown,
    /// A scripted or user action, such as a crash, was applied. Holds its index in the run's list of actions.
    Action(u32),
    /// A process paused at random.
    Pause,
    /// A client request or a leader's write to the store was rejected.
    Rejection,
    /// A client was told that the outcome of its request is unknown.
    UnknownOutcome,
    /// The store accepted a stale write, or one that overwrote another leader's work.
    Corruption,
    /// An acknowledged write was lost.
    WriteLost,
    /// An invariant was violated. Holds its index in the simulation's list of invariants.
    Violation(u8),
    /// A node rejected a peer's request, such as RequestVote or Prepare.
    VoteDenied,
    /// A log entry was committed for the first time. Holds its log index (in Paxos, its slot).
    Commit(u64),
    /// The first node learned the value that single-decree Paxos chose.
    Decision,
}

impl MilestoneKind {
    /// Whether this kind is too frequent to mark on the timeline or to stop at by default.
    pub(crate) fn is_minor(self) -> bool {
        matches!(self, MilestoneKind::VoteDenied | MilestoneKind::Commit(_))
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Milestone {
    pub at: Micros,
    pub kind: MilestoneKind,
    pub process: ProcessId,
    pub term: Option<Term>,
    /// ID of the simulation event that this milestone (a notable moment, such as an election) marks.
    pub event: EventId,
}

#[derive(Clone, Default)]
pub struct Milestones {
    list: Vec<Milestone>,
    minor: Vec<Milestone>,
    /// ID of the first event that has not been checked for milestones yet.
    next_event: EventId,
}

impl Milestones {
    pub fn list(&self) -> &[Milestone] {
        &self.list
    }

    /// The milestones that are too frequent to mark on the timeline: denied votes and commits.
    pub(crate) fn minor(&self) -> &[Milestone] {
        &self.minor
    }

    /// Records milestones (notable events, such as elections) for the events since the last call. If
    /// `invariants_changed` is set, also records new invariant violations. Call this after every step.
    pub(crate) fn update(&mut self, simulation: &dyn Simulation, invariants_changed: bool) {
        let history = simulation.history();
        while self.next_event < history.end() {
            if let Some(event) = history.event(self.next_event)
                && let Some(kind) = major_kind(event, simulation).or_else(|| self.minor_kind(event, simulation))
            {
                self.record(event, kind);
            }
            self.next_event += 1;
        }
        if invariants_changed {
            self.record_violations(simulation);
        }
    }

    /// Discards the milestones (notable moments) recorded for simulation event `event` and all later ones.
    pub fn truncate(&mut self, event: EventId) {
        self.list.retain(|milestone| milestone.event < event);
        self.minor.retain(|milestone| milestone.event < event);
        self.next_event = self.next_event.min(event);
    }

    fn record(&mut self, event: &Event, kind: MilestoneKind) {
        let term = match event.kind {
            EventKind::RoleChanged(role_state) => role_state.term,
            _ => None,
        };
        let is_election = |earlier: &&Milestone| earlier.kind == MilestoneKind::Election;
        if kind == MilestoneKind::Election
            && term.is_some()
            && self.list.iter().rev().find(is_election).is_some_and(|earlier| earlier.term == term)
        {
            return;
        }
        self.push(Milestone { at: event.at, kind, process: event.process, term, event: event.id });
    }

    /// Returns a milestone kind if `event` rejects a peer's request or first commits an entry, else `None`.
    fn minor_kind(&self, event: &Event, simulation: &dyn Simulation) -> Option<MilestoneKind> {
        match event.kind {
            EventKind::Sent { message, .. } if message.from.is_node() && message.kind < FIRST_STORE_KIND => {
                let flight = find_flight(simulation.kernel(), event.id)?;
                (flight.shape == Shape::Reject).then_some(MilestoneKind::VoteDenied)
            }
            EventKind::Note(Note::Chosen { .. }) if !simulation.elects_leader() => {
                let is_first = self.list.iter().all(|milestone| milestone.kind != MilestoneKind::Decision);
                is_first.then_some(MilestoneKind::Decision)
            }
            EventKind::Note(
                Note::Committed { index: number, .. }
                | Note::TransactionCommitted { position: number, .. }
                | Note::Chosen { slot: number, .. },
            ) => {
                let highest = self.minor.iter().rev().find_map(|milestone| match milestone.kind {
                    MilestoneKind::Commit(number) => Some(number),
                    _ => None,
                });
                highest.is_none_or(|highest| number > highest).then_some(MilestoneKind::Commit(number))
            }
            _ => None,
        }
    }

    fn record_violations(&mut self, simulation: &dyn Simulation) {
        for (index, status) in simulation.invariants().iter().enumerate() {
            let kind = MilestoneKind::Violation(index as u8);
            // A violation does not count if the invariant's assumptions did not hold at the time.
            if let Verdict::Violated(Violation { at, event, processes, .. }) = status.verdict
                && !self.list.iter().any(|milestone| milestone.kind == kind && milestone.event == event)
            {
                let process = processes[0].unwrap_or(ProcessId::Store);
                self.push(Milestone { at, kind, process, term: None, event });
            }
        }
    }

    fn push(&mut self, milestone: Milestone) {
        let list = if milestone.kind.is_minor() { &mut self.minor } else { &mut self.list };
        if list.len() >= MAX_MILESTONES {
            list.drain(..MAX_MILESTONES / 8);
        }
        let previous = list.iter().rposition(|earlier| earlier.event <= milestone.event);
        list.insert(previous.map_or(0, |index| index + 1), milestone);
    }
}

fn major_kind(event: &Event, simulation: &dyn Simulation) -> Option<MilestoneKind> {
    match event.kind {
        EventKind::RoleChanged(role_state) => match role_state.role {
            Role::Candidate => Some(MilestoneKind::Election),
            Role::Leader => Some(MilestoneKind::Leader),
            Role::Follower => {
                let ended = simulation.facts().tenure_ended_at(event.process, event.at);
                ended.map(|_| MilestoneKind::SteppedDown)
            }
        },
        EventKind::Action { index } => Some(MilestoneKind::Action(index)),
        EventKind::Paused { random: true } => Some(MilestoneKind::Pause),
        EventKind::ClientResponse {
            response: response @ (Response::Rejected(reason) | Response::Unknown(reason)),
            ..
        } if !ELECTION_ONLY_REASONS.contains(&reason) && !simulation.facts().is_app_traffic(event) => {
            let is_unknown = matches!(response, Response::Unknown(_));
            Some(if is_unknown { MilestoneKind::UnknownOutcome } else { MilestoneKind::Rejection })
        }
        EventKind::WriteLost { id, .. } => simulation.facts().reaches_client(id).then_some(MilestoneKind::WriteLost),
        EventKind::Delivered { message } if is_store_rejection(message.kind) => Some(MilestoneKind::Rejection),
        EventKind::Delivered { .. } | EventKind::StoreApplied if caused_corruption(event, simulation) => {
            Some(MilestoneKind::Corruption)
        }
        _ => None,
    }
}

/// Whether `event` is the store's latest write, and that write was stale or overwrote another leader's work.
fn caused_corruption(event: &Event, simulation: &dyn Simulation) -> bool {
    let last = simulation.kernel().store.ledger.back();
    last.is_some_and(|row| {
        row.event == event.id && matches!(row.outcome, WriteOutcome::Stale | WriteOutcome::Overwrote)
    })
}
