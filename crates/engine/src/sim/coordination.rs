//! What a coordination service has on record, and what its clients know of that.

use super::ProcessId;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum CoordinationState {
    /// The lease, as the service stores it or as a candidate last read it.
    Lease { holder: Option<ProcessId>, transitions: u64, version: u64 },
    /// A Kafka partition, as the controller or a broker knows it. `elr` lists the eligible leader replicas. An offline
    /// partition that tracks them also records its `last_leader`.
    Partition {
        leader: Option<ProcessId>,
        epoch: u64,
        in_sync: Vec<ProcessId>,
        elr: Vec<ProcessId>,
        last_leader: Option<ProcessId>,
        version: u64,
    },
    /// A ZooKeeper server's data. `owners` has the client of each znode, lowest sequence number first.
    Queue { zxid: u64, owners: Vec<ProcessId>, first_czxid: u64, sessions: Vec<u64> },
    /// A ZooKeeper client's session, and the sequence number of its znode.
    Session { id: Option<u64>, sequence: Option<u64> },
}

impl CoordinationState {
    /// A number that grows with every change to a lease or a partition.
    pub fn version(&self) -> Option<u64> {
        match self {
            CoordinationState::Lease { version, .. } | CoordinationState::Partition { version, .. } => Some(*version),
            CoordinationState::Queue { .. } | CoordinationState::Session { .. } => None,
        }
    }

    /// The last transaction that a ZooKeeper server has applied.
    pub fn zxid(&self) -> Option<u64> {
        if let CoordinationState::Queue { zxid, .. } = self { Some(*zxid) } else { None }
    }
}
