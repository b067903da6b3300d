//! Giving up leadership, or forgetting the leader, because an operator or the fenced store says so.

use super::read::ReadMode;
use super::role::Role;
use super::rules::reason;
use super::server::{Fx, Raft};
use super::timer::Timer;
use crate::sim::Note;
use crate::sim::cluster::term_and_role::FencingToken;

impl Raft {
    /// Steps down to follower without changing the term.
    pub(super) fn on_resign(&mut self, fx: &mut Fx<'_>) {
        if !self.is_leader() {
            return fx.ignore(reason::NOT_LEADER);
        }
        fx.note(Note::Resigned { term: self.current_term });
        self.become_follower(None, fx);
    }

    /// Makes a follower forget its leader, so that it no longer ignores other servers' vote requests.
    pub(super) fn on_forget_leader(&mut self, fx: &mut Fx<'_>) {
        if fx.settings.read_mode == ReadMode::Lease {
            // Lease reads rely on leader stickiness (etcd-io/raft, raft.go, MsgForgetLeader).
            return fx.ignore(reason::LEASE_NEEDS_STICKINESS);
        }
        let Role::Follower { leader } = &mut self.role else { return fx.ignore(reason::NOT_FOLLOWER) };
        if leader.take().is_none() {
            return fx.ignore(reason::NOTHING_TO_DO);
        }
        fx.cancel_timer(Timer::LeaderContact);
    }

    /// Handles a write that the store fenced off: the leader steps down if the store's `token` exceeds its term (F-2).
    pub(super) fn on_fenced(&mut self, token: FencingToken, fx: &mut Fx<'_>) {
        if !self.is_leader() || token.number <= self.current_term {
            return fx.ignore(reason::NOTHING_TO_DO);
        }
        fx.note(Note::Fenced { token: token.number });
        self.become_follower(None, fx);
    }
}
