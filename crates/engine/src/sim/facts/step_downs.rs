//! Why a running leader stopped leading.

use super::step::{Step, has_purpose};
use super::{Candidacies, Candidacy, Motive};
use crate::sim::cluster::term_and_role::Term;
use crate::sim::network::message::Purpose;
use crate::sim::{CoordinationState, EventId, EventKind, Micros, Note, ProcessId, Reason, Simulation};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StepDown {
    pub node: ProcessId,
    pub at: Micros,
    /// The first event of the step in which it happened.
    pub step: EventId,
    pub cause: StepDownCause,
    /// The node whose election deposed the leader, and why it started that election.
    pub challenger: Option<(ProcessId, Motive)>,
    /// The number of tenures that had begun.
    pub tenures: usize,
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
    pub(super) fn new(
        sim: &dyn Simulation,
        step: &Step,
        node: ProcessId,
        term: Option<Term>,
        candidacies: &Candidacies,
    ) -> StepDown {
        let kernel = sim.kernel();
        let tenures = &kernel.leadership.tenures;
        let cause = find_cause(sim, step, node, term);
        let recent = || candidacies.recent().iter();
        let challenge = match cause {
            StepDownCause::HigherTerm { from, term } => {
                let rivals = || recent().filter(|one| one.term == Some(term) && !one.is_pre_vote());
                rivals().find(|one| one.node == from).or_else(|| rivals().next())
            }
            // A rival's heartbeat says nothing about the election that it won.
            StepDownCause::Message { from, kind } if has_purpose(sim, kind, Purpose::Election) => {
                let sent = step.delivery.map_or(0, |flight| flight.sent_event);
                let earlier = &candidacies.recent()[..recent().take_while(|one| one.step <= sent).count()];
                let since = sim.facts().tenure_ended_at(node, kernel.now).map_or(0, |tenure| tenure.from);
                instigator(earlier, from, since)
            }
            _ => None,
        };
        let challenger = challenge.and_then(|one| Some((one.node, one.motive?)));
        StepDown { node, at: kernel.now, step: kernel.step_event(), cause, challenger, tenures: tenures.len() }
    }
}

/// Follows an election that passed from node to node back from `node` to where it began, but not beyond `since`.
fn instigator(candidacies: &[Candidacy], mut node: ProcessId, since: Micros) -> Option<&Candidacy> {
    let mut earliest = None;
    for one in candidacies.iter().rev().take_while(|one| one.from >= since) {
        if one.node == node {
            earliest = Some(one);
            let Some(Motive::Prompted(sender)) = one.motive else { break };
            node = sender;
        }
    }
    earliest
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
