//! Models the etcd server's single loop for ticks, sends and disk writes, in which a slow disk delays messages (R-6c;
//! server/etcdserver/raft.go, start).

use super::message::Message;
use super::role::Role;
use super::server::{Fx, Raft};
use crate::sim::ProcessId;
use crate::sim::protocol::WriteId;

impl Raft {
    /// Sends a message, first waiting for the disk if the settings model etcd (R-6c). A leader waits for the disk
    /// writes of earlier events. Any other server also waits for those of the current event.
    pub(super) fn send(&self, to: ProcessId, message: Message, fx: &mut Fx<'_>) {
        match self.is_leader() {
            true if fx.settings.etcd_server => fx.send_after(fx.last_write_before(), to, message),
            false if fx.settings.etcd_rules => fx.send_after(fx.last_write(), to, message),
            _ => fx.send(to, message),
        }
    }

    pub(super) fn send_to_voters(&self, message: &Message, fx: &mut Fx<'_>) {
        for peer in self.voting_peers(fx) {
            self.send(peer, message.clone(), fx);
        }
    }

    /// Whether an etcd leader's latest heartbeat is still waiting for a disk write. etcd's event loop counts no ticks
    /// during that wait.
    pub(super) fn is_blocked_on_disk(&self, fx: &Fx<'_>) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        let WriteId(last_write) = fx.last_write();
        let last_durable = last_write.saturating_sub(self.unsaved_writes.len() as u32);
        fx.settings.etcd_server && leader.blocking_write.0 > last_durable
    }
}
