//! How a Patroni primary chooses its synchronous standby, and when that goes on record (L-12; patroni/ha.py,
//! _process_multisync_replication).

use super::candidate::Candidate;
use super::databases::ConnectedReplica;
use super::disk::Lease;
use super::process::{Fx, Timer, rule};
use crate::sim::{MILLISECOND, Micros, NodeSet, Note, ProcessId};

/// The time from a promotion to the cycle that chooses a standby (docs/measured.md).
const PROMOTION_TIME: Micros = 1_300 * MILLISECOND;
/// How long Patroni waits before it checks that a new standby has caught up: a sleep of 2 s, and reloading PostgreSQL.
const CONFIRMATION_TIME: Micros = 2_200 * MILLISECOND;

/// A primary's choice of a synchronous standby.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct StandbyChoice {
    /// The standby's number, or 0.
    node: u8,
    /// Whether it is not yet known to have caught up. Commits already wait for it, but it must not be promoted.
    is_unconfirmed: bool,
    /// Whether this node has asked for the leader key as a replica, and has yet to learn the answer.
    is_promoting: bool,
    /// The local time before which the choice doesn't change.
    fixed_until: Micros,
}

impl StandbyChoice {
    /// The standby to put on record, or 0.
    pub(super) fn confirmed(self) -> u8 {
        if self.is_unconfirmed { 0 } else { self.node }
    }
}

impl Candidate {
    /// Decides which standby goes on record along with the leader key. A promotion clears the record, even if this node
    /// wrote it (`process_sync_replication_prepromote`).
    pub(super) fn inherit_standby(&mut self, lease: &Lease, fx: &Fx<'_>) {
        let is_promoting = fx.settings.compare_wal && lease.last_holder != 0 && !self.is_leader();
        let node = lease.standby.filter(|_| lease.last_holder == self.me && !is_promoting).unwrap_or(0);
        self.agent.standby = StandbyChoice { node, is_promoting, ..StandbyChoice::default() };
    }

    pub(super) fn recorded_standby(&self) -> Option<ProcessId> {
        self.observed?.0.standby.filter(|&standby| standby > 0).map(ProcessId::Node)
    }

    /// The replicas that this primary's commits wait for. It stops waiting for one only after the service has recorded
    /// that (`_process_multisync_replication`).
    pub(super) fn required_standbys(&self) -> NodeSet {
        let chosen = (self.agent.standby.node > 0).then_some(ProcessId::Node(self.agent.standby.node));
        chosen.into_iter().chain(self.recorded_standby()).collect()
    }

    /// Revisits the choice after a renewal. Returns whether the record must change.
    pub(super) fn update_standby(&mut self, lease: &Lease, fx: &mut Fx<'_>) -> bool {
        if !fx.settings.is_synchronous() {
            self.agent.standby = StandbyChoice::default();
            return false;
        }
        if std::mem::take(&mut self.agent.standby.is_promoting) {
            self.agent.standby.fixed_until = fx.now + PROMOTION_TIME;
        }
        let remaining = self.agent.standby.fixed_until.saturating_sub(fx.now);
        if remaining > 0 {
            fx.set_timer(Timer::Poll, remaining.min(fx.settings.timing().retry_period));
            return false;
        }
        let current = self.agent.standby;
        let Some(best) = self.best_connected_replica() else { return self.set_standby(0, false, fx) };
        let node = best.node.number();
        // The first record stands for a cluster that is already running.
        if node != current.node && lease.version > 1 {
            self.agent.standby.fixed_until = fx.now + CONFIRMATION_TIME;
            return self.set_standby(node, true, fx);
        }
        self.set_standby(node, !best.wal.is_streaming && node != current.confirmed(), fx)
    }

    /// Among the members with a replication connection, prefers one that may be promoted, then the current standby,
    /// then the least lag (postgresql/sync.py).
    fn best_connected_replica(&self) -> Option<ConnectedReplica> {
        let agent = &self.agent;
        let order = |one: &&ConnectedReplica| {
            (
                one.has_nofailover,
                one.node.number() != agent.standby.node,
                one.wal.lag(),
                !one.wal.is_streaming,
                one.node,
            )
        };
        agent.local.connections.iter().filter(|one| agent.members.contains(one.node)).min_by_key(order).copied()
    }

    /// Returns whether anything changed.
    fn set_standby(&mut self, node: u8, is_unconfirmed: bool, fx: &mut Fx<'_>) -> bool {
        let choice = StandbyChoice { node, is_unconfirmed, ..self.agent.standby };
        if std::mem::replace(&mut self.agent.standby, choice) == choice {
            return false;
        }
        fx.because(rule(12));
        if node == 0 {
            fx.note(if fx.settings.is_strict() { Note::NoReplicaLeft } else { Note::StandbyDropped });
        } else if !is_unconfirmed {
            fx.note(Note::StandbyChosen { standby: ProcessId::Node(node) });
        }
        true
    }
}
