//! CheckQuorum: a leader steps down if it doesn't hear from a quorum (R-21, thesis 6.2, etcd), and the leader
//! lease of hashicorp/raft, which does the same with its own timeout (R-21b).

use super::role::{Progress, Role};
use super::rules::{self, reason};
use super::server::{Fx, Raft};
use super::timer::Timer;
use crate::sim::{MILLISECOND, Micros, NodeSet, Note};

/// The shortest time between two checks of the leader lease (hashicorp/raft, raft.go, minCheckInterval).
const MIN_LEASE_CHECK_INTERVAL: Micros = 10 * MILLISECOND;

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
        if fx.settings.leader_lease_timeout > 0 {
            return self.check_leader_lease(fx);
        }
        let Role::Leader(leader) = &mut self.role else { return fx.ignore(reason::NO_LONGER_LEADER) };
        fx.because(rules::CHECK_QUORUM);
        let active = std::mem::take(&mut leader.recently_active);
        self.step_down_unless_quorum(active, fx.settings.minimum_election_timeout(), fx);
    }

    /// R-21b: the leader steps down unless a quorum has replied within the lease. It checks again when the oldest of
    /// those replies expires (hashicorp/raft, raft.go, checkLeaderLease).
    fn check_leader_lease(&mut self, fx: &mut Fx<'_>) {
        let Role::Leader(leader) = &self.role else { return fx.ignore(reason::NO_LONGER_LEADER) };
        fx.because(rules::LEADER_LEASE);
        let lease = fx.settings.leader_lease_timeout;
        let remaining = |progress: &Progress| (progress.last_contact + lease).saturating_sub(fx.now);
        let active = leader.nodes_where(|progress| remaining(progress) > 0);
        let next_check = leader.progress.iter().map(remaining).filter(|&time| time > 0).min().unwrap_or(lease);
        self.step_down_unless_quorum(active, next_check.max(MIN_LEASE_CHECK_INTERVAL), fx);
    }

    fn step_down_unless_quorum(&mut self, mut active: NodeSet, next_check: Micros, fx: &mut Fx<'_>) {
        active.insert(self.me);
        if self.is_quorum(active, 0) {
            fx.set_timer(Timer::QuorumCheck, next_check);
            return fx.ignore(reason::QUORUM_ACTIVE);
        }
        let members = self.members();
        fx.note(Note::QuorumLost { heard: (active & members.voters).len() as u64, quorum: members.quorum() as u64 });
        self.become_follower(None, fx);
    }
}
