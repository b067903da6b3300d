//! How Bully and its variants choose a coordinator.

use super::{Explained, Rules, Waited, is_on, setting};
use crate::accounts::failover::{Choice, Failover, Obstacle, PhaseKind, higher_ids, highest_id};
use crate::accounts::strategies::{Ranking, reader};
use crate::sim::facts::Step;
use crate::sim::journal::Reader;
use crate::sim::{NodeSet, ProcessId, Role, Simulation, Value};

impl Explained for crate::protocols::bully::Bully {
    fn accounts() -> Box<dyn Reader> {
        reader::<Ranking>(Rules {
            restarts: |sim, step| step.is_timer(sim, "coordinator"),
            wait,
            choice,
            obstacle: |sim, failover| lack_of_quorum(sim).or_else(|| absent_winner(sim, failover)),
            ..Rules::DEFAULT
        })
    }
}

fn choice(sim: &dyn Simulation, _: &Failover, node: ProcessId) -> Option<Choice> {
    if is_on(sim, "standby") {
        return Some(Choice::Standby);
    }
    Some(if is_on(sim, "zen_discovery") { Choice::Discovered } else { Choice::by_id(sim, node) })
}

/// `silent` omits challenges sent before the failover began. A challenge times out only if no higher ID has answered it.
fn wait(sim: &dyn Simulation, step: &Step, _: &Failover, silent: NodeSet) -> Option<Waited> {
    let node = step.process.filter(|_| step.is_timer(sim, "answer"))?;
    let pinged = if is_on(sim, "zen_discovery") { sim.node(node).connected_nodes() } else { NodeSet::default() };
    Some((PhaseKind::Unanswered(silent | (higher_ids(sim, node) - pinged)), step.timer_set.at))
}

/// After an OK, a candidate waits for that node's Coordinator message. The lower candidates defer to it in turn.
fn absent_winner(sim: &dyn Simulation, failover: &Failover) -> Option<Obstacle> {
    let candidates = sim.nodes_where(|node| node.is_up() && node.role() == Role::Candidate);
    let highest = highest_id(sim, candidates)?;
    let winner = *sim.inspect(highest).waits_for.first().filter(|&&node| Some(node) != failover.previous)?;
    let reached = sim.node(highest).connected_nodes();
    (!reached.contains(winner) && (candidates - reached).is_empty())
        .then(|| Obstacle::AbsentWinner { winner, waiting: highest.into() })
}

fn lack_of_quorum(sim: &dyn Simulation) -> Option<Obstacle> {
    let Value::Count(quorum @ 2..) = setting(sim, "quorum")? else { return None };
    Obstacle::lack_of_quorum(sim, quorum as usize)
}
