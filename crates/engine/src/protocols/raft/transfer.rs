//! Leadership transfer (R-24, R-25, thesis 3.10).

use super::message::Message;
use super::role::{Role, progress_index};
use super::rule_switches::Switch;
use super::rules::{self, reason};
use super::server::{Fx, Raft};
use super::timer::Timer;
use crate::sim::{Note, ProcessId};

/// What a leader does once it has sent TimeoutNow, which may still arrive after the transfer is aborted (R-24b).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum AfterTimeoutNow {
    /// Uses its lease again as soon as the transfer is aborted.
    KeepLease,
    /// Distrusts its lease until it commits a new entry (TiKV, components/raftstore/src/store/peer.rs).
    SuspectLease,
    /// Becomes a follower immediately (CockroachDB, pkg/raft/raft.go, transferLeader).
    StepDown,
}

impl AfterTimeoutNow {
    pub(super) const IDS: &'static [&'static str] = &["keep_lease", "suspect_lease", "step_down"];
    pub(super) const ALL: [AfterTimeoutNow; 3] =
        [AfterTimeoutNow::KeepLease, AfterTimeoutNow::SuspectLease, AfterTimeoutNow::StepDown];
}

impl Raft {
    /// starts a leadership transfer. The leader stops accepting writes, brings the target up to date and sends it
    /// TimeoutNow.
    pub(super) fn start_transfer(&mut self, target: Option<ProcessId>, fx: &mut Fx<'_>) {
        fx.because(rules::TRANSFER);
        let target = target.or_else(|| self.best_transfer_target(fx));
        let (me, members) = (self.me, self.members());
        let Role::Leader(leader) = &mut self.role else { return fx.ignore(reason::NOT_LEADER) };
        let Some(target) = target.filter(|&target| target.is_node() && members.may_vote(target)) else {
            return fx.ignore(reason::NOT_A_VOTER);
        };
        if target == me {
            leader.transfer_target = None;
            fx.cancel_timer(Timer::Transfer);
            return fx.ignore(reason::ALREADY_LEADER);
        }
        if leader.transfer_target == Some(target) {
            // a repeated request doesn't extend the deadline.
            return fx.ignore(reason::DUPLICATE_TRANSFER);
        }
        leader.transfer_target = Some(target);
        fx.set_timer(Timer::Transfer, fx.settings.minimum_election_timeout());
        if fx.settings.etcd_rules && fx.settings.check_quorum && fx.settings.leader_lease_timeout == 0 {
            // The libraries use one tick counter for both timeouts (raft-rs, src/raft.rs, handle_transfer_leader).
            fx.set_timer(Timer::QuorumCheck, fx.settings.minimum_election_timeout());
        }
        fx.note(Note::TransferStarted { target });
        if !self.maybe_send_timeout_now(target, fx) {
            self.send_append(target, fx);
        }
    }

    /// Sends TimeoutNow if `to` is the transfer target and has caught up. Returns whether it was sent.
    pub(super) fn maybe_send_timeout_now(&mut self, to: ProcessId, fx: &mut Fx<'_>) -> bool {
        let Role::Leader(leader) = &mut self.role else { return false };
        if leader.transfer_target != Some(to) || leader.progress[progress_index(to)].match_index < self.log.last_index()
        {
            return false;
        }
        if fx.settings.after_timeout_now == AfterTimeoutNow::SuspectLease {
            leader.lease_commit_index = self.log.last_index() + 1;
        }
        fx.because(rules::TRANSFER);
        self.send(to, Message::TimeoutNow { term: self.current_term }, fx);
        if fx.settings.after_timeout_now == AfterTimeoutNow::StepDown {
            fx.because(rules::LEASE_AFTER_TRANSFER);
            self.on_resign(fx);
        }
        true
    }

    /// The voter with the highest match index. Ties go to the most recent reply, then to the lowest node number.
    fn best_transfer_target(&self, fx: &Fx<'_>) -> Option<ProcessId> {
        let Role::Leader(leader) = &self.role else { return None };
        let rank = |peer: &ProcessId| {
            let progress = leader.progress[progress_index(*peer)];
            (progress.match_index, u8::MAX - progress.missed_heartbeats, u8::MAX - peer.number())
        };
        self.voting_peers(fx).max_by_key(rank)
    }

    /// aborts a transfer that has not completed within an election timeout.
    pub(super) fn on_transfer_timeout(&mut self, fx: &mut Fx<'_>) {
        fx.because(rules::TRANSFER_TIMEOUT);
        let Role::Leader(leader) = &mut self.role else { return fx.ignore(reason::NO_LONGER_LEADER) };
        if let Some(target) = leader.transfer_target.take() {
            fx.note(Note::TransferFailed { target });
        }
    }

    /// starts an election immediately, bypassing PreVote and leader stickiness.
    pub(super) fn on_timeout_now(&mut self, term: u64, fx: &mut Fx<'_>) {
        if term > self.current_term {
            self.advance_term(term, fx);
        }
        fx.because(rules::TRANSFER);
        if term < self.current_term {
            return fx.ignore(reason::STALE_TERM);
        }
        if !matches!(self.role, Role::Follower { .. }) {
            return fx.ignore(reason::NOT_FOLLOWER);
        }
        if !self.can_campaign() {
            return fx.ignore(reason::NOT_A_VOTER);
        }
        if self.postpone_election_for_install(fx) {
            return;
        }
        self.campaign(!fx.settings.switches.contains(Switch::OmitTransferFlag), fx);
    }
}
