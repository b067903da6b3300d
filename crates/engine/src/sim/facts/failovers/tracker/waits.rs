//! Records the waits that a protocol builds into a failover, such as for a reply that never comes.

use super::{FailoverTracker, News};
use crate::sim::facts::Step;
use crate::sim::facts::failovers::obstacle::takes_part;
use crate::sim::facts::failovers::{Failover, Phase, PhaseKind};
use crate::sim::{NodeSet, Note, ProcessId, Simulation};

impl FailoverTracker {
    /// Adds the wait that ends with this step, if there is one.
    pub(super) fn update_waits(&mut self, failover: &mut Failover, sim: &dyn Simulation, step: &Step, news: &News) {
        if news.begins {
            self.awaited.clear();
        }
        if step.has_election_delivery(sim) {
            self.last_election_delivery = sim.now();
        }
        self.update_backoff(failover, sim, step, news);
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

    /// Adds the time for which TCP has kept the old leader silent after a repair, once that silence ends or is noticed.
    fn update_backoff(&self, failover: &mut Failover, sim: &dyn Simulation, step: &Step, news: &News) {
        let (Some(leader), Some(process)) = (failover.previous, step.process) else { return };
        let peer = match step.notes[..] {
            [Note::Retransmitted { peer }] if failover.detection.is_none() && process == leader => peer,
            _ if news.detection.is_some()
                && news.detection == failover.detection
                && sim.network().is_backing_off(leader, process) =>
            {
                process
            }
            _ => return,
        };
        let repairs = self.log.repairing(sim, &|from, to| (from, to) == (leader, peer), sim.now());
        if let Some(repair) = repairs.all().last().filter(|_| sim.node(leader).is_up()) {
            failover.add_wait(Phase { kind: PhaseKind::Backoff, from: repair.mark.at, until: sim.now() });
        }
    }
}
