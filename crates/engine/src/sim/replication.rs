//! The state of a replicated database whose primary is elected through a coordination service.

use super::facts::Periods;
use super::{Micros, NodeSet, ProcessId};
use std::borrow::Cow;
use std::cmp::Reverse;

/// Why a replica can't be promoted, whatever the other replicas do.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Exclusion {
    NoFailover,
    NotSynchronous,
    /// Its lag exceeds the limit.
    Lag,
    /// Its disk was wiped, and it hasn't been cloned from a primary since.
    NoData,
    /// In failsafe mode, it had no member key when the primary last renewed the leader key.
    NotInFailsafeList,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DatabaseReplica {
    pub node: ProcessId,
    /// The bytes of acknowledged writes that it lacks.
    pub lag: u64,
    pub priority: u64,
    pub is_synchronous: bool,
    pub exclusion: Option<Exclusion>,
    /// The nodes that it would yield to if they answered and had more WAL.
    pub rivals: NodeSet,
}

impl DatabaseReplica {
    /// Of two replicas, the one with the higher rank is promoted.
    pub fn rank(&self) -> (Reverse<u64>, u64) {
        (Reverse(self.lag), self.priority)
    }
}

/// A replica's takeover from another primary.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Promotion {
    pub at: Micros,
    pub winner: DatabaseReplica,
    pub previous: ProcessId,
    /// The other replicas at that time.
    pub others: Vec<DatabaseReplica>,
    /// The replicas that told the winner their position.
    pub answered: NodeSet,
    /// The nodes that the winner didn't ask, because their member keys had expired.
    pub unregistered: NodeSet,
    /// The part of the winner's `lag` setting that it never received.
    pub lost_bytes: u64,
    /// For how long the previous primary acknowledged writes that didn't reach the winner, before or after `at`.
    pub unreplicated: Micros,
}

impl Promotion {
    /// A better replica than the winner, and why it wasn't promoted: `nofailover`, `unregistered` or `unreachable`.
    pub fn passed_over(&self) -> Option<(ProcessId, &'static str)> {
        let winner = Some(self.winner).filter(|winner| !winner.is_synchronous)?;
        let is_unregistered = |other: &DatabaseReplica| self.unregistered.contains(other.node);
        let is_better =
            |other: &&DatabaseReplica| other.lag < winner.lag || is_unregistered(other) && other.rank() > winner.rank();
        let others = self.others.iter().filter(|other| other.exclusion != Some(Exclusion::NoData));
        let other = others.filter(is_better).min_by_key(|other| other.lag)?;
        let reason = match other.exclusion {
            Some(Exclusion::NoFailover) => "nofailover",
            _ if is_unregistered(other) => "unregistered",
            _ => "unreachable",
        };
        Some((other.node, reason))
    }

    pub fn loses_writes(&self) -> bool {
        self.lost_bytes > 0 || self.unreplicated > 0
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Replication<'a> {
    /// The node that holds the leader key, or held it last.
    pub primary: Option<ProcessId>,
    pub is_synchronous: bool,
    /// Whether failsafe mode is enabled.
    pub has_failsafe: bool,
    /// Whether the primary can't reach the service, and keeps running because all replicas answer it.
    pub is_in_failsafe: bool,
    /// Every node, including the primary.
    pub replicas: Vec<DatabaseReplica>,
    /// Every node as it would be without the current faults.
    pub healthy_replicas: Vec<DatabaseReplica>,
    /// The standby that isn't streaming, and that the primary's commits wait for.
    pub awaited_standby: Option<ProcessId>,
    /// When there was such a standby.
    pub blocked_commits: &'a Periods,
    pub promotions: Cow<'a, [Promotion]>,
}

impl Replication<'_> {
    pub fn standby(&self) -> Option<ProcessId> {
        self.replicas.iter().find(|replica| replica.is_synchronous).map(|replica| replica.node)
    }

    /// The eligible replicas among `available` that share the highest rank when healthy. Any of them may be promoted.
    pub fn successors(&self, available: NodeSet) -> Vec<ProcessId> {
        let eligible =
            || self.healthy_replicas.iter().filter(|one| one.exclusion.is_none() && available.contains(one.node));
        let best = eligible().map(DatabaseReplica::rank).max();
        eligible().filter(|replica| Some(replica.rank()) == best).map(|replica| replica.node).collect()
    }
}
