//! Why a client of the recipe loses its session, and who is next.

use super::{Explained, Rules, Waited, has_same_term};
use crate::accounts::blame::{Blame, Wait};
use crate::accounts::failover::{Choice, Failover, PhaseKind};
use crate::accounts::strategies::{Service, reader};
use crate::sim::facts::Step;
use crate::sim::journal::Reader;
use crate::sim::{CoordinationState, NodeSet, Note, ProcessId, Simulation};

impl Explained for crate::protocols::zookeeper::Process {
    fn accounts() -> Box<dyn Reader> {
        reader::<Service>(Rules { explain_timeout, wait, choice, ..Rules::DEFAULT })
    }
}

/// A client relies on the one server that it is connected to, and that server on the rest of the ensemble.
fn explain_timeout(wait: Wait, leader: ProcessId) -> Option<Blame> {
    let step = &wait.sim.kernel().facts.step;
    let closed =
        step.notes.iter().find_map(|&it| if let Note::Disconnected { server } = it { Some(server) } else { None });
    let own = closed.map_or_else(|| wait.for_heartbeats(leader), |server| wait.for_replies(server));
    let server = closed.unwrap_or(wait.waiter);
    let peers = wait.sim.topology().servers().filter(|&peer| peer != server);
    let ensemble: Vec<Blame> = peers.filter_map(|peer| Wait { waiter: server, ..wait }.for_heartbeats(peer)).collect();
    let has_timed_out = closed.is_none() || step.timer().is_some();
    own.clone().filter(|_| has_timed_out).or_else(|| Blame::along([own, Blame::together(&ensemble)]))
}

fn wait(sim: &dyn Simulation, step: &Step, failover: &Failover, _: NodeSet) -> Option<Waited> {
    let turn = failover.leading_attempt().filter(|attempt| Some(attempt.node) == step.process)?;
    let kind = sim.message_kinds().get(usize::from(step.delivery?.message.kind))?;
    (kind.id == "event").then_some((PhaseKind::Notification, turn.began.at))
}

fn choice(sim: &dyn Simulation, _: &Failover, node: ProcessId) -> Option<Choice> {
    if has_same_term(sim) {
        return Some(Choice::KeptSession);
    }
    let CoordinationState::Session { sequence, .. } = sim.inspect(node).coordination? else { return None };
    sequence.map(Choice::FirstInQueue)
}
