//! The keys with which Patroni's agents register in the service (L-14; patroni/dcs/etcd3.py, touch_member).

use super::disk::Lease;
use super::process::Fx;
use crate::sim::{MILLISECOND, Micros, NodeSet, ProcessId};

/// etcd looks for expired leases only this often (server/lease/lessor.go, runLoop). A replica renews its key in step
/// with the primary's cycle, so the primary learns of the expiry one cycle later.
const REVOCATION_DELAY: Micros = 500 * MILLISECOND;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct MemberKeys {
    /// By slot, the service's local time at which a node's key expires.
    expires_at: Vec<Micros>,
}

impl MemberKeys {
    /// Gives the members on record a full TTL, as a restarted etcd does. A new cluster starts with every node.
    pub(super) fn restore(lease: &Lease, fx: &Fx<'_>) -> MemberKeys {
        let mut keys = MemberKeys { expires_at: vec![0; fx.topology.nodes.into()] };
        for node in fx.topology.nodes().filter(|&node| lease.members.is_empty() || lease.members.contains(node)) {
            keys.renew(node, fx);
        }
        keys
    }

    pub(super) fn renew(&mut self, node: ProcessId, fx: &Fx<'_>) {
        if fx.settings.compare_wal {
            self.expires_at[fx.topology.slot(node)] = fx.now + fx.settings.timing().lease_duration + REVOCATION_DELAY;
        }
    }

    /// The nodes that have a key. Keys expire only with `compare_wal`.
    pub(super) fn members(&self, fx: &Fx<'_>) -> NodeSet {
        if !fx.settings.compare_wal {
            return NodeSet::up_to(fx.topology.nodes);
        }
        fx.topology.nodes().filter(|&node| fx.now < self.expires_at[fx.topology.slot(node)]).collect()
    }
}
