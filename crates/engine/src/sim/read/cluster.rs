//! Reads who is in the cluster and how it is set up.

use super::Node;
use crate::sim::{
    ClusterLabels, CoordinationState, Members, NodeSet, ProcessId, Region, RegionState, ServiceQuorum, SettingScope,
    Settings, Simulation, Target, Topology, Value,
};
use std::sync::Arc;

/// # The cluster
impl dyn Simulation {
    /// The current state of a node. It also accepts a server of the coordination service, or the store.
    ///
    /// The process must exist. For an ID that may come from another run, use [`find_node`](#method.find_node).
    pub fn node(&self, id: ProcessId) -> Node<'_> {
        Node::new(self, id)
    }

    /// Like [`node`](#method.node), but `None` if the run has no such process.
    pub fn find_node(&self, id: ProcessId) -> Option<Node<'_>> {
        self.topology().contains(id).then(|| self.node(id))
    }

    /// The nodes that compete for leadership, from N1 up, including crashed ones.
    pub fn nodes(&self) -> impl Iterator<Item = Node<'_>> {
        self.topology().nodes().map(|id| self.node(id))
    }

    /// The IDs of the nodes that pass a test, as in `sim.nodes_where(Node::is_down)`.
    pub fn nodes_where<'a>(&'a self, test: impl Fn(Node<'a>) -> bool) -> NodeSet {
        self.nodes().filter(|&node| test(node)).map(Node::id).collect()
    }

    /// The node with the highest term among those that consider themselves leader. The lowest number breaks a tie.
    /// It may be paused or cut off, which [`Node::standing`] tells.
    pub fn leader(&self) -> Option<ProcessId> {
        self.resolve(Target::Leader)
    }

    /// The process that fits `target` now. `None` for a region, or if no node has that role.
    pub fn resolve(&self, target: Target) -> Option<ProcessId> {
        self.kernel().resolve(target)
    }

    /// Which processes exist. This never changes during a run.
    pub fn topology(&self) -> Topology {
        self.kernel().topology
    }

    /// The voters and learners according to the latest leader or, before the first election, to the nodes that have
    /// started. For one node's own view, see [`Simulation::members_of`].
    pub fn members(&self) -> Members {
        self.kernel().members
    }

    /// The scenario's names, IDs and regions.
    pub fn labels(&self) -> &Arc<ClusterLabels> {
        &self.kernel().labels
    }

    /// Whether the algorithm or its coordination service numbers its leaders. Bully and Ring don't.
    pub fn has_terms(&self) -> bool {
        self.kernel().has_terms()
    }

    /// Whether any node or member of the service is stopped, or any link is cut.
    pub fn is_degraded(&self) -> bool {
        self.kernel().is_degraded()
    }

    /// The current condition of one of the regions in [`ClusterLabels::regions`].
    pub fn region(&self, region: &Region) -> RegionState {
        self.kernel().region_state(region)
    }

    /// The rules that were disabled at any point in the run. Bit `i` stands for entry `i` of [`Simulation::switches`].
    pub fn disabled_rules(&self) -> u64 {
        self.kernel().disabled_rules
    }

    /// The current value of the setting that [`Fault::ChangeSetting`](crate::sim::Fault) would change.
    pub fn setting_in(&self, scope: SettingScope, key: u8) -> Value {
        let kernel = self.kernel();
        match scope {
            SettingScope::Network => kernel.network.config.value(key),
            SettingScope::Pauses => kernel.pauses.value(key),
            SettingScope::Workload => kernel.workload.value(key),
            SettingScope::Store => kernel.store.config.value(key),
            SettingScope::Node(process) => self.setting(process, key),
            SettingScope::Protocol => self.setting(ProcessId::Node(1), key),
        }
    }
}

/// # The coordination service
impl dyn Simulation {
    /// Whether a ZooKeeper ensemble, a lease service or a Kafka controller picks the leader.
    pub fn has_service(&self) -> bool {
        self.topology().servers > 0
    }

    /// The lease, partition or znode queue, according to the most up-to-date server. `None` without a service.
    pub fn service_record(&self) -> Option<CoordinationState> {
        let servers = self.topology().servers();
        let records = servers.map(|server| (self.inspect(server).coordination, !self.node(server).is_down()));
        // A live server wins a tie, because a crashed server's disk lacks its in-memory state.
        records.max_by_key(|(record, is_live)| (record.as_ref().and_then(CoordinationState::zxid), *is_live))?.0
    }

    /// How many of the service's members can work together. `None` unless the scenario places them in regions.
    pub fn service_quorum(&self) -> Option<ServiceQuorum> {
        let quorum = self.kernel().service_quorum()?;
        // A fault that hits the one simulated server stops all of its members.
        let is_stopped = self.topology().servers == 1 && !self.node(ProcessId::Server(1)).is_up();
        Some(if is_stopped && quorum.has_majority() { ServiceQuorum { available: 0, ..quorum } } else { quorum })
    }
}
