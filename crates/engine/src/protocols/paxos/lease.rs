//! Leader leases: acceptors promise nothing to other proposers meanwhile, so the leader can serve reads locally (P-13).

use super::Ballot;
use super::process::{Fx, Paxos, PaxosTimer, Phase, rule};
use super::rule_switches::Switch;
use crate::sim::{Note, ProcessId, RequestId, Response};

impl Paxos {
    /// After a restart, withholds promises for one lease duration, since any lease granted earlier is forgotten.
    pub(super) fn wait_out_old_leases(&mut self, fx: &mut Fx<'_>) {
        let may_have_granted = self.promised > Ballot::default();
        if fx.settings.uses_leases() && may_have_granted && !fx.settings.switches.contains(Switch::ForgetLease) {
            fx.set_timer(PaxosTimer::GrantedLease, fx.settings.lease_duration);
        }
    }

    pub(super) fn is_leased_to_other(&self, to: ProcessId, fx: &Fx<'_>) -> bool {
        fx.is_running(PaxosTimer::GrantedLease) && self.lease_holder != Some(to)
    }

    /// Grants the leader a lease that starts now, on this node's clock.
    pub(super) fn grant_lease(&mut self, to: ProcessId, fx: &mut Fx<'_>) {
        if fx.settings.uses_leases() {
            self.lease_holder = Some(to);
            fx.set_timer(PaxosTimer::GrantedLease, fx.settings.lease_duration);
        }
    }

    /// Counts a node's reply to the heartbeat with sequence number `seq`. A quorum of replies renews the lease and
    /// confirms this node's leadership as of the time that the heartbeat was sent.
    pub(super) fn count_heartbeat_ack(&mut self, from: ProcessId, seq: u64, fx: &mut Fx<'_>) {
        let Phase::Leading(leader) = &mut self.phase else { return };
        let Some(index) = leader.pending_heartbeats.iter().position(|sent| sent.seq == seq) else { return };
        leader.pending_heartbeats[index].acks.insert(from);
        let acks = leader.pending_heartbeats[index].acks;
        if !self.is_quorum(acks, fx) {
            return;
        }
        let Phase::Leading(leader) = &mut self.phase else { return };
        let mut start = leader.pending_heartbeats[index].sent_at;
        leader.pending_heartbeats.drain(..=index);
        leader.confirmed_seq = seq;
        if fx.settings.switches.contains(Switch::StartLeaseOnReply) {
            start = fx.now;
            if leader.lease_start.is_some() && leader.lease_end <= fx.now {
                fx.note(Note::ReadLeaseRenewedLate);
            }
        }
        if fx.settings.uses_leases() {
            // Measure from the send time, because the followers started their timers later.
            let end = start + fx.settings.usable_lease();
            leader.lease_start = Some(start);
            leader.lease_end = end;
            fx.set_timer(PaxosTimer::Lease, end.saturating_sub(fx.now));
        }
        self.serve_reads(fx);
        let Phase::Leading(leader) = &self.phase else { return };
        if leader.pending_reads.iter().any(|&(_, needed_seq)| needed_seq > leader.heartbeat_seq) {
            self.send_heartbeat(fx);
        }
    }

    /// Serves a read immediately under a lease, or else once a quorum acknowledges a new heartbeat.
    pub(super) fn read_for_client(&mut self, id: RequestId, fx: &mut Fx<'_>) {
        let Phase::Leading(leader) = &mut self.phase else { return };
        leader.pending_reads.push((id, leader.heartbeat_seq + 1));
        self.serve_reads(fx);
        // Only the first waiting read triggers a heartbeat. Later reads share the next one.
        if matches!(&self.phase, Phase::Leading(leader) if leader.pending_reads.len() == 1) {
            self.send_heartbeat(fx);
        }
    }

    pub(super) fn serve_reads(&mut self, fx: &mut Fx<'_>) {
        let as_of = self.chosen_up_to();
        let Phase::Leading(leader) = &mut self.phase else { return };
        // Until all inherited slots are chosen, the log may lack an acknowledged write.
        if leader.pending_reads.is_empty() || as_of < leader.last_inherited_slot {
            return;
        }
        let has_lease = leader.has_valid_lease(fx);
        let confirmed_seq = leader.confirmed_seq;
        leader.pending_reads.retain(|&(id, seq)| {
            let served = has_lease || seq <= confirmed_seq;
            if served {
                fx.because(rule(13));
                fx.respond(id, Response::Read { as_of });
            }
            !served
        });
    }
}

impl super::leader::Leader {
    /// Whether the lease is valid on this node's clock. Lowering `lease_duration` also shortens the current lease.
    fn has_valid_lease(&self, fx: &Fx<'_>) -> bool {
        let configured_end = |start| start + fx.settings.usable_lease();
        fx.settings.uses_leases()
            && fx.now < self.lease_end
            && self.lease_start.is_some_and(|start| fx.now < configured_end(start))
    }
}
