//! The state of a replicated database whose primary is elected through a coordination service.

use super::Simulation;
use super::facts::Periods;
use super::{Micros, NodeSet, ProcessId};
use std::borrow::Cow;

/// A position in the write-ahead log (WAL).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct WalPosition {
    /// Every promotion starts a new timeline. The first primary's is 1.
    pub timeline: u32,
    /// Bytes from where the run began.
    pub lsn: i64,
}

/// What a node's database is doing, whatever its agent believes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DatabaseStatus {
    pub node: ProcessId,
    /// Whether it runs as a primary, even if it is paused, is being demoted, or its commits block.
    pub is_writable: bool,
    pub acknowledges_writes: bool,
    /// The replicas that its commits wait for.
    pub required_standbys: NodeSet,
    pub streams_from: Option<ProcessId>,
    /// Whether it can't follow the latest primary until it is rewound.
    pub is_diverged: bool,
    /// Whether it holds acknowledged writes that the latest primary lacks, even while it is down.
    pub has_lost_writes: bool,
}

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
    /// The bytes of its WAL that aren't in the latest primary's history.
    pub diverged_bytes: u64,
    pub priority: u64,
    pub is_synchronous: bool,
    pub exclusion: Option<Exclusion>,
    /// The nodes that it would yield to if they answered and had more WAL.
    pub rivals: NodeSet,
}

impl DatabaseReplica {
    pub(crate) fn may_compete(&self) -> bool {
        self.priority > 0 && self.exclusion != Some(Exclusion::NoData)
    }

    pub fn is_diverged(&self) -> bool {
        self.diverged_bytes > 0
    }

    /// Its WAL position relative to the primary's. Patroni compares positions without regard to timelines.
    pub fn position(&self) -> i64 {
        self.diverged_bytes as i64 - self.lag as i64
    }

    /// Its lag, judging by its position alone.
    pub(crate) fn apparent_lag(&self) -> u64 {
        self.lag.saturating_sub(self.diverged_bytes)
    }

    /// Of two replicas, the one with the higher rank is promoted.
    pub fn rank(&self) -> (i64, u64) {
        (self.position(), self.priority)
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
    /// The same for the writes that the previous primary had from earlier primaries.
    pub earlier_unreplicated: Micros,
    /// Whether the previous primary acknowledged writes after `at` while its agent was stopping it.
    pub wrote_during_demotion: bool,
    /// Whether the previous primary shut down cleanly, and sent the winner the last of its WAL.
    pub has_final_wal: bool,
    /// Whether a switchover named the winner.
    pub was_named: bool,
}

impl Promotion {
    /// A better replica than the winner, and why it wasn't promoted: `nofailover`, `unregistered` or `unreachable`.
    pub fn passed_over(&self) -> Option<(ProcessId, &'static str)> {
        let winner = Some(self.winner).filter(|winner| !winner.is_synchronous)?;
        let is_unregistered = |other: &DatabaseReplica| self.unregistered.contains(other.node);
        let is_better = |other: &&DatabaseReplica| {
            other.lag < winner.lag && other.position() > winner.position()
                || is_unregistered(other) && other.rank() > winner.rank()
        };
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
        self.lost_bytes > 0 || self.unreplicated > 0 || self.earlier_unreplicated > 0
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Replication<'a> {
    /// The node that holds the leader key, or held it last.
    pub primary: Option<ProcessId>,
    pub is_synchronous: bool,
    /// Whether commits block when there is no standby.
    pub is_strict: bool,
    /// Whether failsafe mode is enabled.
    pub has_failsafe: bool,
    /// Whether the primary can't reach the service, and keeps running because all replicas answer it.
    pub is_in_failsafe: bool,
    /// The replicas that stay out of the race, because they recently answered a primary's failsafe check.
    pub deferring: NodeSet,
    /// Whether the primary was promoted because its own leader key had not yet expired.
    pub has_kept_key: bool,
    /// Every node, including the primary.
    pub replicas: Vec<DatabaseReplica>,
    /// Every node as it would be without the current faults.
    pub healthy_replicas: Vec<DatabaseReplica>,
    /// Every node's database.
    pub databases: Vec<DatabaseStatus>,
    /// The standby that isn't streaming, and that the primary's commits wait for.
    pub awaited_standby: Option<ProcessId>,
    /// When commits waited for such a standby or, in strict mode, for any replica.
    pub blocked_commits: &'a Periods,
    pub promotions: Cow<'a, [Promotion]>,
}

impl Replication<'_> {
    pub fn standby(&self) -> Option<ProcessId> {
        self.replicas.iter().find(|replica| replica.is_synchronous).map(|replica| replica.node)
    }

    /// The standby on record, and the replicas that the primary's commits wait for before they go on record.
    pub fn awaited_replicas(&self) -> NodeSet {
        let primary = self.databases.iter().find(|database| Some(database.node) == self.primary);
        primary.map_or_else(NodeSet::default, |it| it.required_standbys).nodes().chain(self.standby()).collect()
    }

    /// The eligible replicas among `available` that share the highest rank when healthy. Any of them may be promoted.
    pub fn successors(&self, available: NodeSet) -> Vec<ProcessId> {
        let eligible =
            || self.healthy_replicas.iter().filter(|one| one.exclusion.is_none() && available.contains(one.node));
        let best = eligible().map(DatabaseReplica::rank).max();
        eligible().filter(|replica| Some(replica.rank()) == best).map(|replica| replica.node).collect()
    }
}

impl Replication<'_> {
    /// The running replicas that reach the service.
    pub(crate) fn connected(&self, sim: &dyn Simulation) -> impl Iterator<Item = &DatabaseReplica> {
        self.replicas.iter().filter(|it| sim.node(it.node).is_up() && sim.node(it.node).reaches_service())
    }

    /// A replica yields to a better one that answers it, even if that one can't reach the service.
    pub(crate) fn better_rival(&self, sim: &dyn Simulation, replica: &DatabaseReplica) -> Option<ProcessId> {
        let reached = sim.node(replica.node).connected_nodes() & replica.rivals;
        let beats = |other: &&DatabaseReplica| {
            other.position() > replica.position() || Some(other.node) != self.primary && other.rank() > replica.rank()
        };
        self.replicas.iter().filter(|it| reached.contains(it.node) && it.may_compete()).find(beats).map(|it| it.node)
    }

    pub(crate) fn can_promote(&self, sim: &dyn Simulation) -> bool {
        self.connected(sim).any(|it| it.exclusion.is_none() && self.better_rival(sim, it).is_none())
    }
}
