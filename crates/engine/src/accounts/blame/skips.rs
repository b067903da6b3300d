//! Why an election by ID went ahead without a node that was running and connected.

use super::{Blame, Wait};
use crate::accounts::failover::higher_ids;
use crate::sim::facts::Step;
use crate::sim::{Micros, ProcessId, Simulation};

/// For each node, what kept its answer away when another node last gave up waiting for it.
#[derive(Clone, Debug, Default)]
pub struct Skips(Vec<Skip>);

#[derive(Clone, Debug)]
struct Skip {
    node: ProcessId,
    waiter: ProcessId,
    at: Micros,
    blame: Blame,
}

impl Skips {
    /// A ring node skips its neighbor. A Bully node that wins skips every higher ID.
    pub fn record(&mut self, sim: &dyn Simulation, step: &Step, winner: Option<ProcessId>) {
        if step.is_action() {
            self.0.retain(|it| sim.node(it.waiter).connected_nodes().contains(it.node));
        }
        let Some(waiter) = step.process else { return };
        let skipped = match step.skipped() {
            Some(neighbor) => neighbor.into(),
            None if winner.is_some() && step.is_timer(sim, "answer") => higher_ids(sim, waiter),
            None => return,
        };
        // Under packet loss, heartbeats skip nodes all the time, and for the same reason until the next action.
        let is_routine = winner.is_none() && !step.has_election_traffic(sim.message_kinds());
        let wait = Wait::new(sim, waiter, step.timer_set.at);
        for node in skipped.nodes() {
            if is_routine && self.0.iter().any(|it| it.node == node && it.at > sim.facts().last_fault_at()) {
                continue;
            }
            self.0.retain(|it| it.node != node);
            if sim.node(waiter).connected_nodes().contains(node)
                && let Some(blame) =
                    if step.skipped().is_some() { wait.for_replies(node) } else { wait.for_votes(node) }
            {
                self.0.push(Skip { node, waiter, at: sim.now(), blame });
            }
        }
    }

    pub fn of(&self, node: ProcessId) -> Option<&Blame> {
        self.0.iter().find(|it| it.node == node).map(|it| &it.blame)
    }
}
