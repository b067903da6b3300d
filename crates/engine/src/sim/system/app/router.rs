//! Where the app sends its requests.

use super::config::Routing;
use super::transit::is_blocked;
use crate::sim::{Kernel, Micros, NodeSet, ProcessId};

#[derive(Clone, Debug)]
pub(crate) struct Router {
    pub routing: Routing,
    /// The nodes that get requests. Only a proxy can have none, or several.
    pub targets: NodeSet,
    /// By slot, when a node last became a target.
    target_since: Vec<Micros>,
    /// Counts the choices among several nodes, which take turns.
    turn: usize,
    /// When a producer last got metadata from a broker.
    refreshed_at: Micros,
}

/// The app takes the store's place in the network.
pub(in crate::sim) fn reaches(kernel: &Kernel, node: ProcessId) -> bool {
    !is_blocked(kernel, ProcessId::Store, node) && !is_blocked(kernel, node, ProcessId::Store)
}

/// Whether a node's machine neither accepts nor refuses the app's connections.
pub(super) fn is_silent(kernel: &Kernel, node: ProcessId) -> bool {
    is_powered_off(kernel, node) || !reaches(kernel, node)
}

pub(super) fn is_powered_off(kernel: &Kernel, node: ProcessId) -> bool {
    kernel.runtimes[kernel.topology.slot(node)].is_powered_off
}

impl Router {
    pub(super) fn new(routing: Routing, nodes: u8) -> Router {
        Router { routing, targets: NodeSet::default(), target_since: vec![0; nodes.into()], turn: 0, refreshed_at: 0 }
    }

    pub(super) fn route_to(&mut self, kernel: &Kernel, node: ProcessId) {
        if !self.targets.contains(node) {
            self.targets = NodeSet::default();
            self.add_target(kernel, node);
        }
    }

    pub(super) fn add_target(&mut self, kernel: &Kernel, node: ProcessId) {
        self.targets.insert(node);
        self.target_since[kernel.topology.slot(node)] = kernel.now;
    }

    /// When `node` last became a target.
    pub(super) fn target_since(&self, node: ProcessId) -> Micros {
        self.target_since[usize::from(node.number()) - 1]
    }

    pub(super) fn pick(&mut self) -> Option<ProcessId> {
        self.take_turn(self.targets)
    }

    fn take_turn(&mut self, nodes: NodeSet) -> Option<ProcessId> {
        self.turn += usize::from(nodes.len() > 1);
        nodes.nodes().nth(self.turn.checked_rem(nodes.len())?)
    }

    /// Looks for the leader after an attempt has failed at `node`. `hint` is the leader that the node named.
    pub(super) fn on_failure(&mut self, kernel: &Kernel, node: ProcessId, sent_at: Micros, hint: Option<ProcessId>) {
        if !self.targets.contains(node) || sent_at < self.target_since(node) {
            return;
        }
        let nodes = kernel.topology.nodes();
        let next = match self.routing {
            Routing::Proxy => None,
            Routing::Redirects => hint.or_else(|| self.take_turn(nodes.filter(|&other| other != node).collect())),
            Routing::Metadata => self.ask_broker(kernel),
        };
        if let Some(next) = next {
            self.route_to(kernel, next);
        }
    }

    /// Asks for the leader if a producer's metadata has reached `max_age`.
    pub(super) fn refresh_old_metadata(&mut self, kernel: &Kernel, max_age: Micros) {
        if max_age > 0
            && kernel.now >= self.refreshed_at + max_age
            && let Some(leader) = self.ask_broker(kernel)
        {
            self.route_to(kernel, leader);
        }
    }

    /// The leader according to one of the brokers that the app reaches.
    fn ask_broker(&mut self, kernel: &Kernel) -> Option<ProcessId> {
        let brokers = kernel.topology.nodes().filter(|&broker| kernel.is_up(broker) && reaches(kernel, broker));
        let broker = self.take_turn(brokers.collect())?;
        self.refreshed_at = kernel.now;
        kernel.role_states[kernel.topology.slot(broker)].leader
    }
}
