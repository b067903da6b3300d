//! Records the waits that a protocol builds into a failover, such as for a reply that never comes.

use super::{FailoverTracker, News};
use crate::sim::facts::Step;
use crate::sim::facts::failovers::obstacle::takes_part;
use crate::sim::facts::failovers::{Failover, Phase, PhaseKind};
use crate::sim::{NodeSet, ProcessId, Simulation};

impl FailoverTracker {
    /// Adds the wait that ends with this step, if there is one.
    pub(super) fn update_waits(&mut self, failover: &mut Failover, sim: &dyn Simulation, step: &Step, news: &News) {
        if news.begins {
            self.awaited.clear();
        }
        if step.has_election_delivery(sim) {
            self.last_election_delivery = sim.now();
        }
        let Some(node @ ProcessId::Node(_)) = step.process else { return };
        self.awaited.resize(sim.topology().nodes.into(), NodeSet::default());
        let awaited = &mut self.awaited[sim.topology().slot(node)];
        if let Some((kind, from)) = (sim.failover_rules().wait)(sim, step, failover, *awaited)
            && kind != PhaseKind::Unanswered(NodeSet::default())
            && (failover.detection.is_some() || news.winner.is_some())
            && takes_part(sim, node)
        {
            failover.add_wait(Phase { kind, from, until: sim.now() });
        }
        let sender: NodeSet =
            step.delivery.iter().map(|flight| flight.message.from).filter(|it| it.is_node()).collect();
        let receivers: NodeSet = step.sent.iter().map(|&(.., to)| to).filter(|to| to.is_node()).collect();
        let asked = receivers - sender;
        *awaited = if asked.is_empty() { *awaited - sender } else { asked };
    }
}
