//! How Bully and its variants choose a coordinator, for the account of a failover.

use super::settings::BullySettings;
use crate::sim::facts::Step;
use crate::sim::facts::failovers::{
    Choice, Failover, FailoverRules, Obstacle, PhaseKind, Signal, Wait, higher_ids, highest_id,
};
use crate::sim::{NodeSet, ProcessId, Role, Simulation, Value, field_by_id};

pub(super) fn rules(settings: &BullySettings) -> FailoverRules {
    let mut rules = FailoverRules {
        signal: |sim, step| step.is_timer(sim, "coordinator").then_some(Signal::Restarted),
        wait,
        choice: |sim, _, node| Some(Choice::by_id(sim, node)),
        obstacle: |sim, failover| lack_of_quorum(sim).or_else(|| absent_winner(sim, failover)),
        ..FailoverRules::without_votes(settings.silence_timeout, &["silence"])
    };
    if settings.standby {
        rules.choice = |_, _, _| Some(Choice::Standby);
    } else if settings.zen_discovery {
        rules.choice = |_, _, _| Some(Choice::Discovered);
    }
    rules
}

/// `silent` omits challenges sent before the failover began, so this adds the unreachable nodes with higher IDs.
fn wait(sim: &dyn Simulation, step: &Step, _: &Failover, silent: NodeSet) -> Option<Wait> {
    let node = step.process.filter(|_| step.is_timer(sim, "answer"))?;
    let unreachable = higher_ids(sim, node) - sim.node(node).connected_nodes();
    Some((PhaseKind::Unanswered(silent | unreachable), step.timer_set_at))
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
    let key = field_by_id(sim.setting_fields(), "quorum")?.key;
    let Value::Count(quorum @ 2..) = sim.setting(ProcessId::Node(1), key) else { return None };
    Obstacle::lack_of_quorum(sim, quorum as usize)
}
