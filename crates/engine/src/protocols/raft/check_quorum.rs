//! CheckQuorum: a leader steps down if it doesn't hear from a quorum (R-21, thesis 6.2, etcd).

use super::role::Role;
use super::rules::{self, reason};
use super::server::{Fx, Raft};
use super::timer::Timer;

impl Raft {
    /// R-21 (CheckQuorum): the leader steps down unless a quorum has replied since the last check. Runs once per
    /// minimum election timeout. As in etcd, a leader that steps down keeps its term.
    pub(super) fn on_quorum_check(&mut self, fx: &mut Fx<'_>) {
        if self.is_blocked_on_disk(fx) {
            // The blocked loop sent no heartbeats and counted no ticks, so skip this check.
            fx.because(rules::ETCD_LOOP);
            fx.set_timer(Timer::QuorumCheck, fx.settings.minimum_election_timeout());
            return fx.ignore(reason::DISK_BUSY);
        }
        let Role::Leader(leader) = &mut self.role else { return fx.ignore(reason::NO_LONGER_LEADER) };
        fx.because(rules::CHECK_QUORUM);
        let mut active = std::mem::take(&mut leader.recently_active);
        active.insert(self.me);
        if self.is_quorum(active, 0) {
            fx.set_timer(Timer::QuorumCheck, fx.settings.minimum_election_timeout());
            return fx.ignore(reason::QUORUM_ACTIVE);
        }
        let members = self.members();
        fx.note("quorum_lost", [(active & members.voters).len() as u64, members.quorum() as u64, 0]);
        self.become_follower(None, fx);
    }
}
