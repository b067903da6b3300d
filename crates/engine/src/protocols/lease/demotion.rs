//! How a holder steps down and releases its lease, and how Patroni stops its primary (L-5, L-6, L-17; patroni/ha.py,
//! demote).

use super::candidate::{Candidate, SERVICE};
use super::disk::Lease;
use super::message::Message;
use super::process::{Fx, Timer, rule};
use crate::sim::{MILLISECOND, Micros, NodeSet, Note, ProcessId, Reason, SECOND};

/// How long Patroni takes to stop PostgreSQL (docs/measured.md).
const STOP_TIME: Micros = 200 * MILLISECOND;
/// How long Patroni gives the replicas to catch up after the shutdown checkpoint of a switchover (`on_shutdown`).
const CATCH_UP_TIME: Micros = SECOND;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum Demotion {
    /// The agent has given up the lease, but PostgreSQL still accepts writes.
    Forced,
    /// PostgreSQL has disconnected its clients, and the agent has yet to release the lease. The shutdown hangs if a
    /// connected replica doesn't confirm the last of the WAL.
    Switchover { hangs: bool, successor: Option<ProcessId> },
}

impl Candidate {
    /// Whether this node's database runs as a primary.
    pub(super) fn is_writable(&self) -> bool {
        self.is_leader() || self.agent.demotion == Some(Demotion::Forced)
    }

    pub(super) fn step_down(&mut self, reason: Reason, fx: &mut Fx<'_>) {
        if self.leader_term.take().is_none() {
            return;
        }
        (self.in_jeopardy, self.suspends_work, self.deadline_running) = (false, false, false);
        self.agent.is_in_failsafe = false;
        self.agent.stopped_cleanly = reason != Reason("another_holds_it");
        self.cancel_survey(fx);
        fx.cancel_timer(Timer::Deadline);
        fx.note(Note::LeaseLost);
        fx.ignore(reason);
        if reason != Reason("ordered_to") {
            // A Kubernetes controller manager that loses its lease exits and restarts with a new identity.
            self.reset_identity(fx);
            if fx.settings.compare_wal {
                self.agent.demotion = Some(Demotion::Forced);
                fx.set_timer(Timer::Demotion, STOP_TIME);
            }
        }
    }

    /// Steps down and, if `release` is set, clears the record so that others don't have to wait for expiry (L-6).
    pub(super) fn resign(&mut self, fx: &mut Fx<'_>) {
        if !self.is_leader() {
            return fx.ignore(Reason("holds_no_lease"));
        }
        fx.because(rule(6));
        self.step_down(Reason("ordered_to"), fx);
        self.hand_over(None, fx);
    }

    /// Resigns at an operator's request, which may name a `successor`. Patroni first needs a candidate
    /// (patroni/api.py, is_failover_possible).
    pub(super) fn switch_over(&mut self, successor: Option<ProcessId>, fx: &mut Fx<'_>) {
        if !fx.settings.compare_wal || !self.is_leader() {
            return self.resign(fx);
        }
        if let Some(reason) = self.switchover_refusal(successor, fx) {
            fx.because(rule(17));
            return fx.ignore(reason);
        }
        fx.because(rule(6));
        self.step_down(Reason("ordered_to"), fx);
        self.start_request(fx);
        self.resigning = true;
        let hangs = self.agent.local.has_silent_replica;
        self.agent.demotion = Some(Demotion::Switchover { hangs, successor });
        fx.cancel_timer(Timer::Poll);
        fx.set_timer(Timer::Demotion, STOP_TIME + CATCH_UP_TIME);
    }

    fn switchover_refusal(&self, successor: Option<ProcessId>, fx: &Fx<'_>) -> Option<Reason> {
        if successor == Some(fx.me) {
            return Some(Reason("is_already_primary"));
        }
        if fx.settings.is_synchronous() && successor.is_some() && successor != self.recorded_standby() {
            return Some(Reason("successor_is_not_standby"));
        }
        if !(self.switchover_candidates(successor, fx) & self.agent.local.promotable).is_empty() {
            return None;
        }
        Some(Reason(if successor.is_some() { "successor_is_unfit" } else { "no_switchover_candidate" }))
    }

    fn switchover_candidates(&self, successor: Option<ProcessId>, fx: &Fx<'_>) -> NodeSet {
        if fx.settings.is_synchronous() {
            return self.recorded_standby().into_iter().collect();
        }
        let others = self.agent.members - fx.me.into();
        successor.map_or(others, |node| others & node.into())
    }

    pub(super) fn on_database_stopped(&mut self, fx: &mut Fx<'_>) {
        if let Some(Demotion::Switchover { hangs: true, successor }) = self.agent.demotion {
            return self.check_catch_up(self.switchover_candidates(successor, fx), fx);
        }
        self.finish_demotion(fx);
    }

    pub(super) fn finish_demotion(&mut self, fx: &mut Fx<'_>) {
        if let Some(Demotion::Switchover { successor, .. }) = self.agent.demotion.take()
            && self.observed.is_some_and(|(lease, _)| self.is_own(&lease))
        {
            self.hand_over(successor, fx);
        } else {
            self.poll(fx);
        }
    }

    fn hand_over(&mut self, successor: Option<ProcessId>, fx: &mut Fx<'_>) {
        self.agent.successor = successor;
        // Back off until every other candidate has seen the free lease, to avoid reacquiring it immediately.
        let backoff = 2 * fx.settings.max_poll_interval();
        match self.observed {
            Some((lease, _)) if fx.settings.release && self.is_own(&lease) => {
                fx.set_timer(Timer::Poll, backoff);
                self.release(lease, fx);
            }
            _ => {
                // The last request may still succeed. A new request id makes its response stale.
                self.start_request(fx);
                self.resigning = true;
                fx.set_timer(Timer::Poll, fx.settings.free_after() + backoff);
            }
        }
    }

    pub(super) fn release(&mut self, lease: Lease, fx: &mut Fx<'_>) {
        let wal = self.agent.local.wal;
        fx.because(rule(if wal.is_empty { 15 } else { 6 }));
        let position = if wal.is_empty { lease.position } else { wal.position() };
        self.resigning = true;
        self.start_request(fx);
        let is_switchover = fx.settings.compare_wal && !wal.is_empty;
        let successor = self.agent.successor.filter(|_| is_switchover);
        let cleared = Lease { version: lease.version + 1, holder: 0, position, is_switchover, successor, ..lease };
        fx.send(SERVICE, Message::Put { request_id: self.request_id, lease: cleared });
    }
}
