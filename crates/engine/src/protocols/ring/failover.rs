//! How the ring chooses a leader, for the account of a failover.

use super::process::RingTimer;
use super::settings::{Direction, RingSettings};
use crate::sim::facts::Step;
use crate::sim::facts::failovers::{Choice, Failover, FailoverRules, Obstacle, PhaseKind, Signal, Wait, highest_id};
use crate::sim::protocol::Timer;
use crate::sim::{NodeSet, ProcessId, Role, Simulation};

pub(super) fn rules(settings: &RingSettings) -> FailoverRules {
    FailoverRules {
        is_ring: true,
        is_active: |node| node.timer_due_at(RingTimer::Ack.number()).is_some(),
        signal: |sim, step| step.is_timer(sim, "election").then_some(Signal::Restarted),
        wait,
        choice: |sim, _, node| Some(Choice::by_id(sim, node)),
        obstacle: if settings.direction == Direction::Ascending {
            |sim, failover| obstacle(sim, failover, 1)
        } else {
            |sim, failover| obstacle(sim, failover, usize::from(sim.topology().nodes) - 1)
        },
        ..FailoverRules::without_votes(settings.leader_timeout.0, &["patience"])
    }
}

/// The nodes on the old leader's side also wait for answers, but to its heartbeats.
fn wait(sim: &dyn Simulation, step: &Step, failover: &Failover, silent: NodeSet) -> Option<Wait> {
    let node = sim.node(step.process.filter(|_| step.is_timer(sim, "answer"))?);
    let is_electing = node.role() == Role::Candidate || node.known_leader() != failover.previous;
    is_electing.then_some((PhaseKind::Unanswered(silent), step.timer_set_at))
}

/// A node's successor is `stride` slots ahead. Until an election has failed, a lower ID may still complete its round.
fn obstacle(sim: &dyn Simulation, failover: &Failover, stride: usize) -> Option<Obstacle> {
    failover.attempts.first()?;
    let topology = sim.topology();
    let count = usize::from(topology.nodes);
    let candidates = sim.nodes_where(|node| node.is_up() && node.role() == Role::Candidate);
    let highest = highest_id(sim, candidates)?;
    let successor = |&from: &ProcessId| {
        let mut ring = (1..count).map(|steps| topology.process_at((topology.slot(from) + steps * stride) % count));
        ring.find(|&node| sim.node(node).hears(from))
    };
    let mut round = std::iter::successors(Some(successor(&highest)?), successor).take(count);
    round.all(|node| node != highest).then_some(Obstacle::Bypassed(highest))
}
