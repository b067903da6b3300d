//! A cluster's regions, and the names and IDs that people give to its processes. Names never affect a run's events.

use super::node_ids::NodeIds;
use super::node_set::NodeSet;
use super::process_id::{ProcessId, Topology};

/// The most members that regions can give a service that is simulated as one server.
pub const MAX_SERVICE_MEMBERS: u8 = 9;

/// A named group of nodes that can fail together, such as a data center.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Region {
    pub name: String,
    /// Identifies the region in actions, so at most one region has no nodes.
    pub nodes: NodeSet,
    /// The numbers of the coordination service's members that run here.
    pub members: NodeSet,
}

impl Region {
    pub fn servers(&self) -> impl Iterator<Item = ProcessId> + use<> {
        self.members.nodes().map(|member| ProcessId::Server(member.number()))
    }

    pub fn contains(&self, process: ProcessId) -> bool {
        if process.is_node() { self.nodes.contains(process) } else { self.members.contains(process) }
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ClusterLabels {
    /// The names of the nodes, starting with node 1. Any further nodes keep their default names, such as N4.
    pub nodes: Vec<String>,
    pub ids: NodeIds,
    pub store: Option<String>,
    /// The name of the coordination service.
    pub service: Option<String>,
    /// A node is in at most one region.
    pub regions: Vec<Region>,
}

impl ClusterLabels {
    /// The name that was given to a process. The servers of an ensemble are numbered after their service: `zk-2`.
    pub fn name(&self, process: ProcessId, topology: Topology) -> Option<String> {
        match process {
            ProcessId::Node(number) => self.nodes.get(usize::from(number).wrapping_sub(1)).cloned(),
            ProcessId::Server(number) if topology.servers > 1 => Some(format!("{}-{number}", self.service.as_ref()?)),
            ProcessId::Server(_) => self.service.clone(),
            ProcessId::Store => self.store.clone(),
        }
    }

    /// The region that consists of exactly these nodes.
    pub fn region_with(&self, nodes: NodeSet) -> Option<&Region> {
        self.regions.iter().find(|region| region.nodes == nodes)
    }

    /// The index of the region that contains `process`, or else the number of regions.
    pub fn site_of(&self, process: ProcessId) -> usize {
        self.regions.iter().take_while(|region| !region.contains(process)).count()
    }

    /// The number of the service's members, including any that are in no region. 0 if no region contains one.
    pub fn service_size(&self, topology: Topology) -> u8 {
        let placed = self.regions.iter().fold(0, |bits, region| bits | region.members.bits());
        if placed == 0 || topology.servers == 0 { 0 } else { topology.servers.max(placed.ilog2() as u8 + 1) }
    }

    /// Takes the service's members out of their regions, and forgets any region that is then empty.
    pub fn unplace_service(&mut self) {
        self.regions.iter_mut().for_each(|region| region.members = NodeSet::default());
        self.regions.retain(|region| !region.nodes.is_empty());
    }

    /// Forgets the nodes after the first `count`, and any region that loses its last node. New nodes get IDs if the
    /// others have them.
    pub fn resize(&mut self, count: u8) {
        self.ids.resize(count);
        self.nodes.truncate(count.into());
        self.regions.retain_mut(|region| {
            let had_nodes = !region.nodes.is_empty();
            region.nodes = region.nodes & NodeSet::up_to(count);
            !region.nodes.is_empty() || !had_nodes
        });
    }
}
