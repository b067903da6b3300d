//! How much WAL a node has, and whether it may be promoted (L-10 to L-15).

use super::disk::Lease;
use super::settings::{LeaseSettings, PATRONI_DEFAULT_MAX_LAG};
use crate::sim::{DatabaseReplica, Exclusion, NodeSet, ProcessId};

/// A position in the WAL, in bytes from where the run began. A lagging replica starts below 0.
pub(super) type Lsn = i64;

/// One database's WAL at an instant.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Wal {
    /// The end of the latest primary's acknowledged writes.
    pub head: Lsn,
    /// The position of this database's primary when they were last in contact.
    pub sent: Lsn,
    /// How much of the WAL up to `sent` hasn't arrived, because of the `lag` setting.
    pub in_transit: u64,
    /// See `DatabaseReplica::diverged_bytes`.
    pub diverged_bytes: u64,
    pub is_streaming: bool,
    /// Whether the data directory is empty.
    pub is_empty: bool,
}

impl Wal {
    pub(super) fn position(&self) -> Lsn {
        self.sent.saturating_sub_unsigned(self.in_transit)
    }

    pub(super) fn lag(&self) -> u64 {
        (self.head - self.position().saturating_sub_unsigned(self.diverged_bytes)).max(0).unsigned_abs()
    }
}

impl LeaseSettings {
    /// The standing of `node`, which has these settings, while the service has the record `lease`.
    pub(super) fn replica(&self, node: ProcessId, lease: &Lease, wal: &Wal) -> DatabaseReplica {
        let healthy = self.healthy_replica(node, lease);
        if !self.compare_wal {
            return healthy;
        }
        // The limit applies to the position that the primary last published (patroni/ha.py, is_lagging).
        let known_lag = (lease.position - wal.sent).max(0).unsigned_abs() + wal.in_transit;
        let is_unlisted = self.failsafe_mode && !lease.members.is_empty() && !lease.members.contains(node);
        let exclusion = match healthy.exclusion {
            _ if wal.is_empty && lease.last_holder != 0 => Some(Exclusion::NoData),
            Some(Exclusion::NoFailover | Exclusion::NotSynchronous) => healthy.exclusion,
            _ if self.exceeds_max_lag(known_lag) => Some(Exclusion::Lag),
            _ => is_unlisted.then_some(Exclusion::NotInFailsafeList),
        };
        DatabaseReplica { lag: wal.lag(), diverged_bytes: wal.diverged_bytes, exclusion, ..healthy }
    }

    /// The standing that `node` has if it is a member and has been streaming all along.
    pub(super) fn healthy_replica(&self, node: ProcessId, lease: &Lease) -> DatabaseReplica {
        let is_synchronous = self.compare_wal && lease.standby == Some(node.number());
        let is_current = is_synchronous || self.compare_wal && lease.last_holder == node.number();
        let lag = if is_current { 0 } else { self.lag_bytes };
        let priority = self.priority();
        let exclusion = if priority == 0 {
            Some(Exclusion::NoFailover)
        } else if self.is_synchronous() && lease.standby.is_some() && !is_current {
            Some(Exclusion::NotSynchronous)
        } else {
            self.exceeds_max_lag(lag).then_some(Exclusion::Lag)
        };
        DatabaseReplica {
            node,
            lag,
            diverged_bytes: 0,
            priority,
            is_synchronous,
            exclusion,
            rivals: NodeSet::default(),
        }
    }

    pub(super) fn priority(&self) -> u64 {
        if self.nofailover { 0 } else { self.failover_priority }
    }

    pub(super) fn exceeds_max_lag(&self, lag: u64) -> bool {
        match self.maximum_lag_on_failover {
            PATRONI_DEFAULT_MAX_LAG => self.max_lag_bytes > 0 && lag > self.max_lag_bytes,
            limit => lag > limit,
        }
    }
}
