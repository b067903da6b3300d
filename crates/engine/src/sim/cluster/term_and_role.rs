//! Terms, fencing tokens and a node's view of its role.

use super::process_id::ProcessId;
use std::fmt;

/// A Raft term, Paxos ballot, Zab epoch or ZooKeeper czxid. Ordered by `number`, then `node`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Term {
    /// The Raft term, Paxos ballot round or Zab epoch. Terms are ordered by this number first.
    pub number: u64,
    /// The node ID that makes a ballot unique, or 0 if `number` is unique by itself.
    pub node: u8,
}

impl Term {
    pub const fn new(number: u64) -> Term {
        Term { number, node: 0 }
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.node {
            0 => write!(f, "{}", self.number),
            node => write!(f, "{}·N{node}", self.number),
        }
    }
}

/// A token that the store compares to reject writes from stale leaders.
pub type FencingToken = Term;

/// The role that a node believes it has. `RoleState::label_id` gives the protocol's own name for it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum Role {
    #[default]
    Follower,
    Candidate,
    Leader,
}

/// A process's view of leadership, which it reports after every event.
#[derive(Clone, Copy, Eq, Debug, Default)]
pub struct RoleState {
    pub role: Role,
    /// Catalog ID of the protocol's name for the role, such as `"pre_candidate"` or `"looking"`.
    pub label_id: &'static str,
    /// The current term, or `None` if it is unknown or the protocol has no terms.
    pub term: Option<Term>,
    /// The process that this one considers the leader, which may be itself.
    pub leader: Option<ProcessId>,
    /// The fencing token, if this process is the leader and may write.
    pub token: Option<FencingToken>,
}

impl RoleState {
    /// Whether a node in this state accepts another node, `leader`, as the leader of `term`.
    pub(crate) fn follows(&self, leader: ProcessId, term: Option<Term>) -> bool {
        self.leader == Some(leader) && self.term == term && self.role != Role::Leader
    }
}

impl PartialEq for RoleState {
    /// Compares all fields. This runs after every event, so it compares label pointers first to avoid a string
    /// comparison.
    fn eq(&self, other: &RoleState) -> bool {
        (std::ptr::eq(self.label_id, other.label_id) || self.label_id == other.label_id)
            && self.role == other.role
            && self.term == other.term
            && self.leader == other.leader
            && self.token == other.token
    }
}
