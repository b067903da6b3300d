//! Each node's actual position in the cluster, as opposed to the role that it believes it has.

use super::Facts;
use super::availability::leads_quorum;
use crate::sim::cluster::term_and_role::Role;
use crate::sim::{Node, NodeSet, ProcessId};

/// A node's position as an observer of the whole cluster sees it, from [`Node::standing`].
///
/// A node has the first of these that applies. In the last six, it considers itself leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Standing {
    /// It has crashed or hasn't started.
    Down,
    /// It follows a leader or waits for one, and may be paused. The service's servers and the store also count here.
    #[default]
    Follower,
    /// It is trying to become leader, and may be paused.
    Candidate,
    /// Another node has taken its place, and it doesn't know yet: the service [names](Facts::leader_on_record) another
    /// node or, failing that, it is [outranked](Facts::is_outranked) by a higher term or by losing all its followers.
    ReplacedLeader,
    /// It couldn't renew its lease, and has stopped working while it keeps trying. Chubby calls this jeopardy.
    SuspendedLeader,
    /// It is paused, and so is its work.
    PausedLeader,
    /// It can't reach a quorum, so it can't commit. Only algorithms whose nodes form quorums have this standing.
    LeaderWithoutQuorum,
    /// It still works, but can't reach a majority of the coordination service.
    LeaderWithoutService,
    /// None of the above. Bully and Ring can have several at once, each with its own followers.
    Leader,
}

/// # Rival leaders
impl Facts<'_> {
    pub(in crate::sim) fn standing(self, node: Node) -> Standing {
        match node.role() {
            _ if node.is_down() => Standing::Down,
            _ if !node.id().is_node() => Standing::Follower,
            Role::Follower => Standing::Follower,
            Role::Candidate => Standing::Candidate,
            Role::Leader => self.leader_standing(node),
        }
    }

    fn leader_standing(self, leader: Node) -> Standing {
        let id = leader.id();
        if self.leader_on_record().map_or_else(|| self.is_outranked(id), |recorded| recorded != id) {
            Standing::ReplacedLeader
        } else if !self.acting_leaders().contains(id) {
            Standing::SuspendedLeader
        } else if !leader.is_working() {
            Standing::PausedLeader
        } else if self.sim.has_node_quorums() && !leader.reaches_quorum() {
            Standing::LeaderWithoutQuorum
        } else if self.sim.has_service() && !leader.reaches_service() {
            Standing::LeaderWithoutService
        } else {
            Standing::Leader
        }
    }

    /// Whether `node` considers itself leader although a higher term has had a leader.
    ///
    /// Without terms, the earlier of two leaders is outranked if it has lost all its followers, or is still finishing a
    /// task from before the later one took over. A running leader with the higher ID needs no followers, because it will prevail.
    pub fn is_outranked(self, node: ProcessId) -> bool {
        let leader = self.sim.node(node);
        if !leader.is_leader() {
            return false;
        }
        if self.sim.has_terms() {
            // After a forced recovery, each side has its own voters, and their terms don't compare.
            let is_independent = || self.sim.members_of(node) != self.sim.members() && leads_quorum(self.sim, node);
            return self.kernel.leadership.highest_term > leader.term() && !is_independent();
        }
        let prevails_over =
            |rival| leader.is_up() && !self.sim.has_node_quorums() && self.sim.labels().ids.is_higher(node, rival);
        let work = leader.work();
        let mut later = self.tenures().iter().rev().take_while(|tenure| tenure.process != node);
        later.any(|tenure| {
            tenure.until.is_none() && self.followers_of(node).is_empty() && !prevails_over(tenure.process)
                || work.worker().started_at < tenure.from && work.has_open_write()
        })
    }

    /// Of several nodes that consider themselves leader, the one that has done so the longest.
    pub fn earliest_rival(self) -> Option<ProcessId> {
        self.open_tenures().next().filter(|_| self.has_rival_claims()).map(|tenure| tenure.process)
    }

    /// The other voters that can hear `leader` and consider it the leader of their term.
    pub fn followers_of(self, leader: ProcessId) -> NodeSet {
        let term = self.sim.node(leader).term();
        let follows = |node: Node| node.hears(leader) && node.known_leader() == Some(leader) && node.term() == term;
        self.sim.nodes_where(|node| node.id() != leader && self.kernel.members.may_vote(node.id()) && follows(node))
    }
}
