//! The client that sends a script's requests. It takes the store's place if there is no workload and no app.
//!
//! Only an action that names the client affects it, so that a script can still write to an isolated leader.

use super::ActionResult;
use super::refusals::{CLIENT_CUT_OFF, CLIENT_DOWN, require};
use crate::sim::protocol::Protocol;
use crate::sim::world::World;
use crate::sim::{Fault, NodeSet, ProcessId, Target};

const CLIENT: ProcessId = ProcessId::Store;

impl<P: Protocol> World<P> {
    pub(super) fn check_client_reaches(&self, process: ProcessId) -> ActionResult {
        let Some(cut_off) = self.kernel.client_cuts.filter(|_| self.kernel.is_store_unused()) else { return Ok(()) };
        require(self.kernel.is_up(CLIENT), CLIENT_DOWN)?;
        // It reaches a service only if it reaches a node.
        let needed = if process.is_node() { process.into() } else { NodeSet::up_to(self.kernel.topology.nodes) };
        require(!(needed - cut_off).is_empty(), CLIENT_CUT_OFF)
    }

    /// Brings the client's links up to date after `fault` has changed the network.
    pub(super) fn update_client_links(&mut self, fault: &Fault) {
        let named = if self.kernel.is_store_unused() { self.nodes_cut_from_client(fault) } else { None };
        if named.is_none() && self.kernel.client_cuts.is_none() {
            return;
        }
        let nodes = self.kernel.client_cuts.unwrap_or_default() | named.unwrap_or_default();
        let is_cut = |&node: &ProcessId| !self.kernel.network.is_intact(node, CLIENT);
        self.kernel.client_cuts = Some(nodes.nodes().filter(is_cut).collect());
    }

    /// `None` if `fault` doesn't name the client.
    fn nodes_cut_from_client(&self, fault: &Fault) -> Option<NodeSet> {
        let client = Target::Process(CLIENT);
        let separated: Vec<ProcessId> = match *fault {
            Fault::Isolate(target) if target == client => self.kernel.topology.nodes().collect(),
            Fault::CutLink { from, to, .. } if from == client || to == client => {
                self.resolve_links(from, to, true).ok()?.into_iter().map(|(sender, _)| sender).collect()
            }
            Fault::Partition(ref groups) if groups.iter().any(|group| group.contains(&client)) => {
                self.kernel.network.groups.iter().filter(|side| !side.contains(&CLIENT)).flatten().copied().collect()
            }
            _ if fault.target() == Some(client) => Vec::new(),
            _ => return None,
        };
        Some(separated.into_iter().filter(|process| process.is_node()).collect())
    }
}
