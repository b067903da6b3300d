//! The lease service: stores one record and updates it by compare-and-set.

use super::disk::{Disk, Lease};
use super::member_keys::MemberKeys;
use super::message::{Message, WATCH_ID};
use super::process::{Fx, Timer, rule};
use super::rule_switches::Switch;
use crate::sim::protocol::{Disk as _, WriteId};
use crate::sim::{Micros, Note, ProcessId, Reason};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Service {
    /// In-memory copy of the disk, including writes that are not durable yet.
    pub(super) disk: Disk,
    /// The latest disk write. Responses wait until it is durable.
    pub(super) last_write: WriteId,
    /// Local time until which an expired lease can't be acquired. Not persisted, as in Consul.
    lock_delay_until: Micros,
    keys: MemberKeys,
}

impl Service {
    /// Starts the lease service from its disk. A held lease gets its full duration again, since the time of the last
    /// renewal is unknown (Consul, agent/consul/session_ttl.go, initializeSessionTimers).
    pub(super) fn boot(disk: &Disk, fx: &mut Fx<'_>) -> Service {
        let keys = MemberKeys::restore(&disk.lease, fx);
        let service = Service { disk: disk.clone(), last_write: WriteId(0), lock_delay_until: 0, keys };
        service.reset_expiry_timer(fx);
        service
    }

    pub(super) fn on_message(&mut self, from: ProcessId, message: Message, fx: &mut Fx<'_>) {
        self.keys.renew(from, fx);
        match message {
            Message::Get { request_id } => {
                let (lease, members) = (self.disk.lease, self.keys.members(fx));
                fx.send_after(self.last_write, from, Message::Record { request_id, lease, members })
            }
            Message::Put { request_id, lease } => self.put(from, request_id, lease, fx),
            _ => fx.ignore(Reason("not_asked_for")),
        }
    }

    /// Handles a candidate's request to write the lease record. The write is a compare-and-set: of two writers that
    /// read the same version, only the first succeeds (L-3).
    fn put(&mut self, from: ProcessId, request_id: u64, lease: Lease, fx: &mut Fx<'_>) {
        fx.because(rule(3));
        let (current, members) = (self.disk.lease, self.keys.members(fx));
        if lease.version != current.version + 1 && !fx.settings.switches.contains(Switch::SkipVersionCheck) {
            fx.ignore(Reason("version_has_moved"));
            return fx.send_after(self.last_write, from, Message::Conflict { request_id, lease: current, members });
        }
        if current.holder == 0 && fx.now < self.lock_delay_until {
            fx.because(rule(7));
            fx.ignore(Reason("lock_delay"));
            return fx.send_after(self.last_write, from, Message::Conflict { request_id, lease: current, members });
        }
        self.write(lease, fx);
        fx.send_after(self.last_write, from, Message::Done { request_id, lease, members });
        if current.holder != lease.holder {
            self.notify_watchers(Some(from), fx);
        }
    }

    fn write(&mut self, lease: Lease, fx: &mut Fx<'_>) {
        self.disk.apply(&lease);
        self.last_write = fx.persist(lease);
        self.reset_expiry_timer(fx);
    }

    /// With `server_side_expiry`, restarts the timer that expires the lease, so its duration counts from the last
    /// renewal received (L-9).
    fn reset_expiry_timer(&self, fx: &mut Fx<'_>) {
        let lease = self.disk.lease;
        if fx.settings.server_side_expiry && lease.holder != 0 {
            fx.set_timer(Timer::Expiry, lease.duration);
        } else {
            fx.cancel_timer(Timer::Expiry);
        }
    }

    /// With `server_side_expiry`, pushes the record to candidates, which models their blocking reads (L-9).
    fn notify_watchers(&self, except: Option<ProcessId>, fx: &mut Fx<'_>) {
        if fx.settings.server_side_expiry {
            let (lease, members) = (self.disk.lease, self.keys.members(fx));
            for node in fx.topology.nodes().filter(|&node| Some(node) != except) {
                fx.send_after(self.last_write, node, Message::Record { request_id: WATCH_ID, lease, members });
            }
        }
    }

    /// Frees a lease that went unrenewed for its whole duration and starts the lock delay.
    pub(super) fn expire(&mut self, fx: &mut Fx<'_>) {
        let lease = self.disk.lease;
        fx.because(rule(9));
        fx.note(Note::LeaseExpired { holder: ProcessId::Node(lease.holder) });
        self.lock_delay_until = fx.now + fx.settings.lock_delay;
        self.write(Lease { version: lease.version + 1, holder: 0, ..lease }, fx);
        self.notify_watchers(None, fx);
    }
}
