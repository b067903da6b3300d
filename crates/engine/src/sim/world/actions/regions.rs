//! Applies one action to all the nodes or links of a region.

use super::ActionResult;
use super::refusals::{ALREADY_DOWN, ALREADY_UP, NO_SUCH_TARGET, require};
use crate::sim::protocol::Protocol;
use crate::sim::world::World;
use crate::sim::{Fault, NodeSet, ProcessId, Reason, Target, links_between};

impl<P: Protocol> World<P> {
    /// Applies an action whose target is the region of `nodes`. It succeeds if it affects any of them. Returns `None`
    /// if the action doesn't apply to each node in turn.
    pub(super) fn execute_on_region(&mut self, fault: &Fault, nodes: NodeSet) -> Option<ActionResult> {
        let nodes = nodes & NodeSet::up_to(self.kernel.topology.nodes);
        match fault {
            Fault::CutLink { .. } | Fault::HealLink { .. } | Fault::ConfigureLink { .. } => None,
            Fault::Isolate(_) | Fault::Rejoin(_) => {
                self.set_region_isolated(nodes, matches!(fault, Fault::Isolate(_)));
                Some(Ok(()))
            }
            _ if fault.accepts_regions() => {
                let mut result = self.check_members_in(fault, nodes);
                for node in self.processes_in(nodes) {
                    self.kernel.set_rule(None);
                    result = result.or(self.execute_action(&fault.with_target(Target::Process(node)), Some(node)));
                }
                Some(result)
            }
            _ => None,
        }
    }

    /// Whether `fault` will stop or start a member of a service that is simulated as one server.
    fn check_members_in(&self, fault: &Fault, nodes: NodeSet) -> ActionResult {
        let region = self.kernel.labels.region_with(nodes).filter(|_| self.has_placed_server());
        let members =
            region.map(|region| region.members).filter(|members| !members.is_empty()).ok_or(NO_SUCH_TARGET)?;
        let down = members & self.kernel.member_faults.down;
        match fault {
            Fault::Restart(_) | Fault::Resume(..) => require(!down.is_empty(), ALREADY_UP),
            Fault::Drift(..) | Fault::SlowDisk(..) => Err(NO_SUCH_TARGET),
            _ => require(down != members, ALREADY_DOWN),
        }
    }

    /// The nodes of a region, and the servers of an ensemble that run there.
    pub(super) fn processes_in(&self, nodes: NodeSet) -> Vec<ProcessId> {
        let topology = self.kernel.topology;
        let region = self.kernel.labels.region_with(nodes).filter(|_| P::USES_SERVICE && topology.servers > 1);
        let is_inside = |&process: &ProcessId| {
            Target::Region(nodes).is_region_of(process) || region.is_some_and(|region| region.contains(process))
        };
        topology.processes().filter(is_inside).collect()
    }

    /// Cuts or restores the links that leave a region. Its own nodes stay connected to each other.
    fn set_region_isolated(&mut self, nodes: NodeSet, cut: bool) {
        let processes = self.processes_in(nodes);
        let is_inside = |process| processes.contains(&process);
        // Whether a node reaches a placed server depends on where the majority of its members is.
        let spared = (cut && self.has_placed_server()).then_some(ProcessId::Server(1));
        for &inside in &processes {
            for outside in self.kernel.topology.all().filter(|&other| !is_inside(other) && Some(other) != spared) {
                self.set_link_cut(inside, outside, cut);
                self.set_link_cut(outside, inside, cut);
            }
        }
        self.kernel.network.isolated.retain(|&(process, _)| cut || !is_inside(process));
        self.clear_groups_if_healed();
    }

    /// The directed links between two targets, either of which may be a region.
    pub(super) fn resolve_links(
        &self,
        from: Target,
        to: Target,
        both: bool,
    ) -> Result<Vec<(ProcessId, ProcessId)>, Reason> {
        let resolve = |target| match target {
            Target::Region(nodes) => Ok(self.processes_in(nodes)),
            _ => self.resolve(target).map(|process| vec![process]),
        };
        let (senders, receivers) = (resolve(from)?, resolve(to)?);
        Ok(match (&senders[..], &receivers[..]) {
            // Two roles may resolve to one process, whose link to itself is then meant.
            (&[from], &[to]) if from == to => vec![(from, to)],
            _ => links_between(&senders, &receivers, both),
        })
    }
}
