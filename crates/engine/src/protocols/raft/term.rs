//! Terms (R-1, Raft 5.1), stepping down to follower, and the election timer.

use super::disk::Record;
use super::role::Role;
use super::rule_switches::Switch;
use super::rules::{self, reason};
use super::server::{Fx, Raft, UnsavedWrite};
use super::timer::Timer;
use crate::sim::protocol::WriteId;
use crate::sim::{Micros, ProcessId, Response, SECOND};

/// The longest election timeout that etcd accepts (server/embed/config.go, maxElectionMs).
const ETCD_MAX_ELECTION_TIMEOUT: Micros = 50 * SECOND;

impl Raft {
    /// adopts a higher term, becomes a follower and persists the term.
    pub(super) fn advance_term(&mut self, term: u64, fx: &mut Fx<'_>) {
        fx.because(rules::HIGHER_TERM);
        self.set_term(term, fx);
        self.persist_vote(fx);
    }

    /// adopts a higher term, clears the vote and becomes a follower, all in memory. The caller persists the term
    /// together with the vote, once the vote is decided.
    pub(super) fn set_term(&mut self, term: u64, fx: &mut Fx<'_>) {
        self.current_term = term;
        self.voted_for = None;
        self.become_follower(None, fx);
        if fx.settings.switches.contains(Switch::AlwaysResetTimer) {
            self.restart_election_timer(fx);
        }
    }

    /// Becomes a follower in the current term. A leader also fails its pending client requests.
    pub(super) fn become_follower(&mut self, leader: Option<ProcessId>, fx: &mut Fx<'_>) {
        let old_role = std::mem::replace(&mut self.role, Role::Follower { leader });
        fx.cancel_timer(Timer::LeaderContact);
        if let Role::Leader(leader) = old_role {
            fx.cancel_timer(Timer::Heartbeat);
            fx.cancel_timer(Timer::QuorumCheck);
            fx.cancel_timer(Timer::Transfer);
            for write in leader.pending_writes {
                fx.respond(write.id, Response::Unknown(reason::LOST_LEADERSHIP));
            }
            for read in leader.pending_reads.iter().filter(|read| read.origin == self.me) {
                fx.respond(read.id, Response::Rejected(reason::LOST_LEADERSHIP));
            }
            self.restart_election_timer(fx);
        } else if fx.settings.reset_on_step_down {
            self.restart_election_timer(fx);
        }
    }

    /// Restarts the election timer with a new random timeout (Raft 5.2). R-4 lists when this is allowed.
    pub(super) fn restart_election_timer(&mut self, fx: &mut Fx<'_>) {
        self.election_timer_reset_at = fx.now;
        if !self.can_campaign() {
            return;
        }
        let timeout = self.randomize_timeout(fx);
        fx.set_timer(Timer::Election, fx.settings.align_to_tick(timeout, fx.now));
    }

    /// Restarts the election timer. With etcd's rules, reuses the last random timeout instead of picking a new one.
    pub(super) fn extend_election_timer(&mut self, fx: &mut Fx<'_>) {
        if self.randomized_timeout == 0 || !self.can_campaign() {
            return self.restart_election_timer(fx);
        }
        self.election_timer_reset_at = fx.now;
        fx.set_timer(Timer::Election, fx.settings.align_to_tick(self.randomized_timeout, fx.now));
    }

    /// Starts the election timer of a server that has just become a voter. In etcd-io/raft and raft-rs, non-voters
    /// count ticks too, so part of the timeout may already have passed (raft-rs, src/raft.rs, tick_election).
    pub(super) fn start_election_timer_as_voter(&mut self, fx: &mut Fx<'_>) {
        if !fx.settings.etcd_rules {
            return self.restart_election_timer(fx);
        }
        let (timeout, reset_at) = (self.randomize_timeout(fx), self.election_timer_reset_at);
        let remaining = (reset_at + fx.settings.align_to_tick(timeout, reset_at)).saturating_sub(fx.now);
        fx.set_timer(Timer::Election, remaining.max(fx.settings.align_to_tick(fx.settings.tick, fx.now)));
    }

    /// Starts the election timer at boot. An etcd server with peers skips all but two ticks of the minimum timeout
    /// (server/etcdserver/server.go, adjustTicks).
    pub(super) fn start_first_election_timer(&mut self, fx: &mut Fx<'_>) {
        if !self.can_campaign() {
            return;
        }
        let timeout = self.randomize_timeout(fx);
        let (min_timeout, tick) = (fx.settings.minimum_election_timeout(), fx.settings.tick);
        let skips_ticks = fx.settings.etcd_server && fx.topology.nodes > 1 && min_timeout <= ETCD_MAX_ELECTION_TIMEOUT;
        let skipped_ticks = min_timeout.div_ceil(tick.max(1)).saturating_sub(2);
        let remaining = if skips_ticks { timeout.saturating_sub(skipped_ticks * tick).max(tick) } else { timeout };
        fx.set_timer(Timer::Election, fx.settings.align_to_tick(remaining, fx.now));
    }

    /// A hashicorp/raft follower checks every one to two heartbeat timeouts whether it has heard from the leader within
    /// the last one (raft.go, runFollower). Returns the time until the first check that fails if the leader is silent
    /// from now on. The checks before it would change nothing, so they need no timer.
    fn time_to_failed_check(&mut self, fx: &mut Fx<'_>) -> Micros {
        let timeout = fx.settings.heartbeat_timeout;
        let mut remaining = self.next_leader_check.saturating_sub(fx.now).min(3 * timeout);
        if remaining < timeout {
            remaining += fx.random_between(timeout, 2 * timeout);
        }
        self.next_leader_check = fx.now + remaining;
        remaining
    }

    fn randomize_timeout(&mut self, fx: &mut Fx<'_>) -> Micros {
        if fx.settings.heartbeat_timeout > 0 && matches!(self.role, Role::Follower { .. }) {
            self.randomized_timeout = 0;
            return self.time_to_failed_check(fx);
        }
        let (low, high) = fx.settings.timeout_override.unwrap_or(fx.settings.election_timeout);
        let timeout = match fx.settings.tick {
            0 => fx.random_between(low, high),
            tick => {
                // Use whole ticks, and never go below the configured minimum.
                let min_ticks = low.div_ceil(tick).max(1);
                fx.random_between(min_ticks, (high / tick).max(min_ticks)) * tick
            }
        };
        self.randomized_timeout = if fx.settings.etcd_rules { timeout } else { 0 };
        timeout
    }

    /// Persists the term and vote. Pass the returned write ID to `send_after` to wait until both are durable.
    pub(super) fn persist_vote(&mut self, fx: &mut Fx<'_>) -> WriteId {
        self.unsaved_writes.push_back(UnsavedWrite::Vote { term: self.current_term });
        fx.persist(Record::Vote { term: self.current_term, vote: self.voted_for })
    }
}
