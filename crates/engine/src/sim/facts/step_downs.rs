//! Why a running leader stopped leading.

use super::step::Step;
use crate::sim::cluster::term_and_role::Term;
use crate::sim::{CoordinationState, EventId, EventKind, Micros, Note, ProcessId, Reason, Simulation};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StepDown {
    pub node: ProcessId,
    pub at: Micros,
    /// The first event of the step in which it happened.
    pub step: EventId,
    pub cause: StepDownCause,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StepDownCause {
    HigherTerm {
        from: ProcessId,
        term: Term,
    },
    /// Another node's message of this kind, without a higher term.
    Message {
        from: ProcessId,
        kind: u8,
    },
    /// It heard from too few nodes, counting itself.
    LostQuorum {
        heard: u64,
        quorum: u64,
    },
    /// The store rejected its fencing token.
    Fenced,
    /// It is no longer a voter.
    Removed,
    /// An operator told it to.
    Ordered,
    /// The service appointed this leader, or none.
    Replaced(Option<ProcessId>),
    /// It lost its connection to a ZooKeeper server that had already ended its session.
    SessionEnded,
    /// The protocol's own reason, such as an expired lease or session.
    Stated(Reason),
    /// The protocol gave no reason, as with a timer in custom code.
    Unstated,
}

impl StepDown {
    /// Explains why `node`, the leader of `term`, stepped down in `step`.
    pub(super) fn new(sim: &dyn Simulation, step: &Step, node: ProcessId, term: Option<Term>) -> StepDown {
        let kernel = sim.kernel();
        StepDown { node, at: kernel.now, step: kernel.step_event(), cause: find_cause(sim, step, node, term) }
    }
}

/// Whether `server` has ended the session of `client`, which at first sees only that its connection is closed.
fn has_ended_session(sim: &dyn Simulation, server: ProcessId, client: ProcessId) -> bool {
    match (sim.inspect(server).coordination, sim.inspect(client).coordination) {
        (Some(CoordinationState::Queue { sessions, .. }), Some(CoordinationState::Session { id: Some(id), .. })) => {
            !sessions.contains(&id)
        }
        _ => false,
    }
}

fn find_cause(sim: &dyn Simulation, step: &Step, node: ProcessId, own_term: Option<Term>) -> StepDownCause {
    if matches!(step.trigger, Some(EventKind::Delivered { message }) if message.from == ProcessId::Store) {
        return StepDownCause::Fenced;
    }
    if step.is_command(sim) {
        return StepDownCause::Ordered;
    }
    for note in &step.notes {
        match (*note, step.reason) {
            (Note::QuorumLost { heard, quorum } | Note::TooFewPresent { present: heard, quorum }, _) => {
                return StepDownCause::LostQuorum { heard, quorum };
            }
            (Note::Disconnected { server }, _) if step.delivery.is_some() && has_ended_session(sim, server, node) => {
                return StepDownCause::SessionEnded;
            }
            (Note::RemovedItself { .. }, _) => return StepDownCause::Removed,
            (Note::LeadershipAbandoned { .. }, Some(reason)) => return StepDownCause::Stated(reason),
            _ => {}
        }
    }
    let stated = step.reason.map(StepDownCause::Stated);
    let Some(flight) = &step.delivery else { return stated.unwrap_or(StepDownCause::Unstated) };
    let (from, kind) = (flight.message.from, flight.message.kind);
    let state = sim.kernel().role_states[sim.kernel().topology.slot(node)];
    match flight.term.max(state.term) {
        _ if !from.is_node() => stated.unwrap_or(StepDownCause::Replaced(state.leader)),
        Some(term) if own_term.is_some_and(|own| term > own) => StepDownCause::HigherTerm { from, term },
        // Without terms, a reason says what became of the message, not of the leader.
        _ => stated.filter(|_| own_term.is_some()).unwrap_or(StepDownCause::Message { from, kind }),
    }
}
