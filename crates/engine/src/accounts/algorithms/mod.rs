//! The parts of an account that differ between protocols.

mod bully;
mod kafka;
mod lease;
mod ring;
mod zab;
mod zookeeper;

use super::blame::{Blame, Wait};
use super::failover::{Choice, Failover, Obstacle, PhaseKind};
use super::strategies::{Quorum, reader};
use crate::protocols::{paxos::Paxos, raft::Raft};
use crate::sim::facts::Step;
use crate::sim::journal::Reader;
use crate::sim::protocol::Protocol;
use crate::sim::{Micros, Node, NodeSet, ProcessId, Simulation, Value, field_by_id};

/// A protocol whose runs have accounts. The default suits nodes that time out and collect votes.
pub trait Explained: Protocol {
    fn accounts() -> Box<dyn Reader> {
        reader::<Quorum>(Rules { counts_votes: true, ..Rules::DEFAULT })
    }
}

impl Explained for Raft {}
impl Explained for Paxos {}

/// What a node has waited for, and since when.
type Waited = (PhaseKind, Micros);

#[derive(Clone, Copy, Debug)]
pub struct Rules {
    /// Whether each candidacy wins or loses by its own votes. Otherwise, the candidates share one election.
    pub counts_votes: bool,
    /// Whether a node is still passing a message on, where heartbeats and elections travel from node to node.
    pub is_relaying: Option<fn(Node) -> bool>,
    /// What kept this leader's heartbeats or renewals from a waiting process.
    pub explain_timeout: fn(Wait, ProcessId) -> Option<Blame>,
    /// Whether a node gives up on the shared election in the step, and starts it again.
    pub restarts: fn(&dyn Simulation, &Step) -> bool,
    /// The node that the step chooses, although it doesn't lead yet.
    pub chooses: fn(&dyn Simulation, &Step) -> Option<(ProcessId, Choice)>,
    /// Why this node has just won, unless its votes or `chooses` say so.
    pub choice: fn(&dyn Simulation, &Failover, ProcessId) -> Option<Choice>,
    /// The wait that a node ends in the step. It is given the nodes that haven't answered its latest request.
    pub wait: fn(&dyn Simulation, &Step, &Failover, NodeSet) -> Option<Waited>,
    /// Why no node can take over, although a quorum or the service is within reach.
    pub obstacle: fn(&dyn Simulation, &Failover) -> Option<Obstacle>,
}

impl Rules {
    pub const DEFAULT: Rules = Rules {
        counts_votes: false,
        is_relaying: None,
        explain_timeout: |wait, leader| wait.for_heartbeats(leader),
        restarts: |_, _| false,
        chooses: |_, _| None,
        choice: |_, _, _| None,
        wait: |_, _, _, _| None,
        obstacle: |_, _| None,
    };

    pub fn relays(&self) -> bool {
        self.is_relaying.is_some()
    }
}

/// A setting of the service, or else of the first node.
pub(super) fn setting(sim: &dyn Simulation, id: &str) -> Option<Value> {
    let process = sim.topology().servers().next().unwrap_or(ProcessId::Node(1));
    Some(sim.setting(process, field_by_id(sim.setting_fields(), id)?.key))
}

/// Whether the node that has just won was the previous leader too, under the same lease or session.
fn has_same_term(sim: &dyn Simulation) -> bool {
    matches!(sim.facts().tenures(), [.., old, new] if (old.process, old.term) == (new.process, new.term))
}

pub(super) fn is_on(sim: &dyn Simulation, id: &str) -> bool {
    setting(sim, id) == Some(Value::Bool(true))
}
