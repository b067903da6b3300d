//! How a protocol says what its leader needs to confirm a write. `facts::writability` draws the conclusion.

use super::protocol::{Protocol, ProtocolSettings, Transport};
use super::{FlightState, Kernel, MessageRef, NodeSet, ProcessId, WorldView};

/// Who must acknowledge a write before the leader confirms it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CommitRule {
    /// A quorum of the voters.
    Majority,
    /// Every one of the `awaited` replicas, while the ISR has at least the `minimum` size. The leader has asked to
    /// remove the `lagging` ones.
    InSync { isr: NodeSet, awaited: NodeSet, lagging: NodeSet, minimum: usize },
    /// Every one of these synchronous standbys.
    Standbys(NodeSet),
    /// Any replica, in Patroni's strict mode while none streams.
    AnyReplica,
    /// No other node, as with asynchronous replication or `acks=1`.
    Alone,
    /// The leader refuses writes while it transfers its leadership to this node.
    Handover(ProcessId),
}

/// The state of a node that accepts writes as leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct WritePath {
    pub rule: CommitRule,
    /// The nodes that would acknowledge a write from this leader, including the leader itself.
    pub acknowledgers: NodeSet,
    /// The acknowledgers that haven't contacted the leader or caught up yet. Until they have, they can't end an outage.
    pub joining: NodeSet,
    /// Whether a write waits for the leader's own disk, even if enough other nodes have stored it.
    pub needs_own_disk: bool,
}

impl<P: Protocol> WorldView<'_, P> {
    /// The running `leader`, and the running nodes that `accept` its writes and can exchange the two `kinds` of message
    /// with it: the one that carries a write, and the one that acknowledges it.
    pub(crate) fn acknowledgers(&self, leader: ProcessId, kinds: [u8; 2], accepts: impl Fn(&P) -> bool) -> NodeSet {
        let carries = |from, to, kind| {
            self.kernel.carries(from, to, kind, self.settings[self.topology.slot(from)].transport(from, to))
        };
        let acknowledges = |&node: &ProcessId| {
            self.kernel.is_up(node)
                && self.process(node).is_some_and(&accepts)
                && carries(leader, node, kinds[0])
                && carries(node, leader, kinds[1])
        };
        self.topology.nodes().filter(acknowledges).chain([leader]).collect()
    }
}

impl Kernel {
    /// Whether a message of this kind gets through in the end, however late.
    fn carries(&self, from: ProcessId, to: ProcessId, kind: u8, transport: Transport) -> bool {
        let is_lost = if self.network.config.is_tcp() {
            self.network.is_tcp_dead(from, to)
        } else if transport == Transport::Connection {
            self.network.is_cut(from, to)
        } else {
            self.network.drops_everything(from, to)
        };
        !is_lost && self.standing_drop(from, to, Some(kind)).is_none()
    }

    pub(crate) fn has_message_in_flight(&self, from: ProcessId, to: ProcessId) -> bool {
        self.flights.iter().any(|flight| {
            matches!(flight.message, MessageRef { from: a, to: b, .. } if (a, b) == (from, to))
                && flight.state == FlightState::InFlight
        })
    }

    /// The path of a leader that needs a majority. A follower joins it when the leader's first message arrives.
    pub(crate) fn majority_path(&self, leader: ProcessId, acknowledgers: NodeSet) -> WritePath {
        let state = |node| self.role_states[self.topology.slot(node)];
        let is_joining = |&node: &ProcessId| {
            !state(node).follows(leader, state(leader).term) && self.has_message_in_flight(leader, node)
        };
        let joining = (acknowledgers - leader.into()).nodes().filter(is_joining).collect();
        WritePath { rule: CommitRule::Majority, acknowledgers, joining, needs_own_disk: false }
    }
}
