//! Detecting a failed leader, and deferring to an election that is already in progress (P-12).

use super::message::{NackReason, PaxosMessage};
use super::process::{Fx, Paxos, PaxosTimer, Phase, rule};
use super::settings::Mode;
use super::{Ballot, Slot};
use crate::sim::{Micros, ProcessId, Reason};

impl Paxos {
    /// Starts the leader timeout, which lasts `timeout` plus random jitter.
    pub(super) fn start_leader_timer(&mut self, timeout: Micros, fx: &mut Fx<'_>) {
        let jitter = fx.random_between(0, fx.settings.jitter);
        fx.set_timer(PaxosTimer::LeaderTimeout, timeout + jitter);
    }

    /// Follows the leader of `ballot` and restarts the leader timeout.
    pub(super) fn follow(&mut self, ballot: Ballot, fx: &mut Fx<'_>) {
        self.phase = Phase::Follower { leader: Some(ballot) };
        self.failed_attempts = 0;
        self.cancel_election_timers(fx);
        self.start_leader_timer(fx.settings.leader_timeout, fx);
    }

    /// P-12: postpones this node's own election by `deferral_timeout`, because another node is running one with
    /// `ballot`.
    pub(super) fn defer_to(&mut self, ballot: Ballot, fx: &mut Fx<'_>) {
        if self.phase == (Phase::Follower { leader: Some(ballot) }) {
            return;
        }
        self.phase = Phase::Follower { leader: None };
        self.cancel_election_timers(fx);
        self.start_leader_timer(fx.settings.deferral_timeout, fx);
    }

    pub(super) fn on_leader_timeout(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(12));
        if self.uses_probes(fx) {
            return self.start_probe(fx);
        }
        if self.is_leased_to_other(self.me, fx) {
            // This node's own acceptor would reject the Prepare until the old leader's lease expires.
            fx.ignore(Reason("lease_granted"));
            return self.back_off(fx);
        }
        self.start_round(fx);
    }

    pub(super) fn start_election_now(&mut self, fx: &mut Fx<'_>) {
        let reason = match self.phase {
            Phase::Leading(_) => "already_leads",
            _ if fx.settings.mode == Mode::SingleDecree && !self.chosen.is_empty() => "already_chosen",
            _ if self.is_leased_to_other(self.me, fx) => "lease_granted",
            _ => return self.start_round(fx),
        };
        fx.ignore(Reason(reason));
    }

    /// Rejects a heartbeat whose ballot is lower than the promised one (P-11). Otherwise follows its sender, learns the
    /// log slots up to `chosen`, and replies with the heartbeat's sequence number `seq`.
    pub(super) fn on_heartbeat(&mut self, from: ProcessId, ballot: Ballot, seq: u64, chosen: Slot, fx: &mut Fx<'_>) {
        self.observe_ballot(ballot);
        if ballot < self.promised {
            fx.because(rule(11));
            fx.ignore(Reason("promised_a_higher_ballot"));
            return self.send_nack(from, ballot, NackReason::Preempted, fx);
        }
        fx.because(rule(12));
        if ballot > self.promised {
            self.promise(ballot, fx);
        }
        self.yield_to(ballot, fx);
        self.follow(ballot, fx);
        self.last_heartbeat = self.last_heartbeat.max((ballot, seq));
        self.grant_lease(from, fx);
        self.learn_up_to(chosen, ballot, fx);
        let reply = PaxosMessage::HeartbeatReply { ballot, seq, chosen: self.chosen_up_to() };
        self.send_when_durable(from, reply, fx);
    }

    /// Applies settings that changed during the run.
    pub(super) fn on_settings_changed(&mut self, fx: &mut Fx<'_>) {
        let mode = fx.settings.mode;
        self.mode = mode;
        let is_wrong_mode = match self.phase {
            Phase::Leading(_) => mode == Mode::SingleDecree,
            Phase::Accepting { .. } => mode == Mode::Multi,
            _ => false,
        };
        if is_wrong_mode {
            self.step_down(fx);
        }
        if !fx.settings.uses_leases() {
            fx.cancel_timer(PaxosTimer::GrantedLease);
            fx.cancel_timer(PaxosTimer::Lease);
            self.lease_holder = None;
        }
        if fx.is_running(PaxosTimer::Heartbeat) {
            fx.set_timer(PaxosTimer::Heartbeat, fx.settings.heartbeat);
        }
        match self.phase {
            Phase::Follower { .. } if mode == Mode::Multi => self.start_leader_timer(fx.settings.leader_timeout, fx),
            Phase::Probing { .. } | Phase::Waiting if mode == Mode::Multi => {}
            _ => fx.cancel_timer(PaxosTimer::LeaderTimeout),
        }
    }
}
