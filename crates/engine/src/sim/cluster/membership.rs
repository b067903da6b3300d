//! Cluster membership: voters and learners. In most protocols, every node is a voter permanently.

use super::node_set::NodeSet;
use super::process_id::{ProcessId, Topology};

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Members {
    pub voters: NodeSet,
    /// The previous voters during joint consensus. Empty otherwise.
    pub outgoing_voters: NodeSet,
    /// Nodes that replicate the log but don't count toward a quorum.
    pub learners: NodeSet,
}

impl Members {
    /// A membership in which every node is a voter.
    pub(crate) const fn all_voters(topology: Topology) -> Members {
        let empty = NodeSet::up_to(0);
        Members { voters: NodeSet::up_to(topology.nodes), outgoing_voters: empty, learners: empty }
    }

    pub fn may_vote(self, node: ProcessId) -> bool {
        (self.voters | self.outgoing_voters).contains(node)
    }

    pub fn all_nodes(self) -> NodeSet {
        self.voters | self.outgoing_voters | self.learners
    }

    /// Whether `nodes` include a majority of the voters and, during joint consensus, of the outgoing voters.
    pub fn is_majority(self, nodes: NodeSet) -> bool {
        nodes.is_majority_of(self.voters)
            && (self.outgoing_voters.is_empty() || nodes.is_majority_of(self.outgoing_voters))
    }

    /// The size of a majority of `voters`.
    pub fn quorum(self) -> usize {
        self.voters.len() / 2 + 1
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum MembershipChange {
    Add,
    AddLearner,
    /// Promotes a learner (a node that replicates the log but doesn't vote) to a voting member.
    Promote,
    Remove,
    /// Replaces the set of voters.
    Replace,
    /// Replaces the set of voters without a quorum of the current ones, which may be permanently lost.
    ForceReplace,
}
