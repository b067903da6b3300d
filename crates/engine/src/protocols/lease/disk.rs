//! The lease record on the service's disk. Candidates have no durable state.

use super::eligibility::Lsn;
use crate::sim::{DataValue, DiskKind, Micros, NodeSet, ProcessId, Topology, ValidationError, protocol};

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Lease {
    /// Incremented on every write and used for compare-and-set.
    pub version: u64,
    /// The holder's node number, or 0 if the lease is free.
    pub holder: u8,
    /// Number of times that the lease has been acquired. Can serve as a fencing token.
    pub transitions: u64,
    /// How long the lease lasts without renewal. Set by the holder, not by the waiting candidates.
    pub duration: Micros,
    /// The incarnation of the holder that wrote the record, or 0 with `stable_identity`.
    pub identity: Micros,
    /// The node that holds the lease or held it last, or 0.
    pub last_holder: u8,
    /// In synchronous mode, the synchronous standby, or 0 if there is none. Stands for Patroni's `/sync` key.
    pub standby: Option<u8>,
    /// With `compare_wal`, the holder's WAL position. Stands for Patroni's `/status` key.
    pub position: Lsn,
    /// With `compare_wal`, the members that the holder knew of. Stands for Patroni's `/failsafe` key.
    pub members: NodeSet,
    /// With `compare_wal`, whether the last holder resigned. Stands for Patroni's `/failover` key.
    pub is_switchover: bool,
    /// The node that such a switchover names, if any.
    pub successor: Option<ProcessId>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    pub lease: Lease,
}

impl protocol::Disk for Disk {
    type Record = Lease;

    fn apply(&mut self, lease: &Lease) {
        self.lease = *lease;
    }

    /// Sets the lease service's initial disk from a scenario file. The only field is `transitions`, the number of times
    /// that the lease has been acquired.
    fn set_initial_field(
        &mut self,
        _: Topology,
        me: ProcessId,
        field: &str,
        value: &DataValue,
    ) -> Result<(), ValidationError> {
        match field {
            _ if me.is_node() => return Err(DiskKind::LeaseCandidate.unknown_field(field)),
            "transitions" => self.lease.transitions = value.as_number()?,
            _ => return Err(DiskKind::LeaseService.unknown_field(field)),
        }
        Ok(())
    }
}
