//! Which slow disks and links a commit has to wait for.

use super::{Facts, Writability};
use crate::sim::journal::Effect;
use crate::sim::{MILLISECOND, Micros, NodeSet, ProcessId};

/// A disk or link is slow if a fault makes it take longer than this.
const SLOW: Micros = 100 * MILLISECOND;
/// A link is also slow if it loses this many packets in a million, because they have to be sent again.
const HEAVY_LOSS: u32 = 250_000;

impl Facts<'_> {
    /// The nodes with a slow disk or a slow link to the leader, if a write can commit but not without them.
    pub fn slow_acknowledgers(self, fact: Writability) -> NodeSet {
        let leader = fact.leader.filter(|_| fact.can_commit());
        let Some((leader, path)) = leader.and_then(|it| Some((it, self.sim.write_path(it)?))) else {
            return NodeSet::default();
        };
        let slow: NodeSet = path.acknowledgers.nodes().filter(|&node| self.is_slow(leader, node)).collect();
        let without = Writability::judge(self.sim, leader, path.rule, path.acknowledgers - slow);
        let awaited = if without.can_commit() { NodeSet::default() } else { without.absent };
        slow & if path.needs_own_disk { awaited | leader.into() } else { awaited }
    }

    fn is_slow(self, leader: ProcessId, node: ProcessId) -> bool {
        let runtime = &self.kernel.runtimes[self.kernel.topology.slot(node)];
        // A database's own disk isn't simulated.
        let has_slow_disk = self.sim.replication().is_none()
            && (runtime.disk.latency.is_some_and(|(least, _)| least > SLOW)
                || runtime.disk_free_at > self.sim.now() + SLOW);
        let is_slow_link = |(from, to)| {
            let mut impairments = self.sim.journal().impairments(from, to).iter();
            from != to && self.kernel.network.loss_rate(from, to) >= HEAVY_LOSS
                || impairments.any(|it| it.effect == Effect::Delayed && it.delay > SLOW && it.until > self.sim.now())
        };
        has_slow_disk || [(leader, node), (node, leader)].into_iter().any(is_slow_link)
    }
}
