//! The election: send Election to all higher nodes, and announce victory if no OK arrives (B-2 to B-6, B-9).

use super::message::{Attempt, BullyMessage};
use super::process::{Bully, BullyTimer, Fx, State, rule};
use super::rule_switches::Switch;
use crate::sim::{NodeSet, ProcessId, Reason};

impl Bully {
    /// Sends Election to every higher node and waits the answer timeout (T) for an OK. The highest node announces
    /// itself at once (B-2). If a quorum is required, every node first sends Election to all of its peers.
    pub(super) fn start_election(&mut self, fx: &mut Fx<'_>) {
        self.attempt.number += 1;
        fx.cancel_timer(BullyTimer::Silence);
        self.cancel_coordinator_timers(fx);
        self.responders = NodeSet::default();
        self.discovery.is_in_use = fx.settings.zen_discovery;
        if fx.settings.zen_discovery {
            return self.start_pinging(fx);
        }
        if self.higher.is_empty() && !fx.settings.requires_quorum() {
            // A recovered highest node preempts a healthy lower coordinator (B-8).
            return self.announce(fx);
        }
        fx.because(rule(2));
        self.state = State::Electing;
        let lower = self.lower_nodes().filter(|_| fx.settings.requires_quorum());
        for peer in self.higher_nodes().chain(lower) {
            fx.send(peer, BullyMessage::Election { attempt: self.attempt });
        }
        fx.set_timer(BullyTimer::Answer, fx.settings.effective_answer_timeout());
    }

    /// Cancels the timeout for a Coordinator announcement and the timers that run only on a coordinator.
    pub(super) fn cancel_coordinator_timers(&self, fx: &mut Fx<'_>) {
        for timer in [BullyTimer::Coordinator, BullyTimer::Heartbeat, BullyTimer::Settling, BullyTimer::QuorumCheck] {
            fx.cancel_timer(timer);
        }
    }

    /// Handles an Election message: replies OK to a lower node and starts an election unless one is in progress (B-3).
    /// Ignores a higher node (B-4), or replies `Here` to it if a quorum is required (B-10).
    pub(super) fn on_election(&mut self, from: ProcessId, attempt: Attempt, fx: &mut Fx<'_>) {
        if self.higher.contains(from) && fx.settings.requires_quorum() {
            fx.because(rule(10));
            return fx.send(from, BullyMessage::Here { attempt: Some(attempt) });
        }
        if self.higher.contains(from) {
            fx.because(rule(4));
            return fx.ignore(Reason("asked_by_a_higher_node"));
        }
        fx.because(rule(3));
        self.peer_attempts[usize::from(from.number()) - 1] = Some(attempt);
        if !fx.settings.switches.contains(Switch::SkipOkReply) {
            fx.send(from, BullyMessage::Ok { attempt });
        }
        if self.incarnation_write.is_some() {
            return fx.ignore(Reason("still_starting"));
        }
        if self.is_electing() {
            fx.because(rule(9));
            return fx.ignore(Reason("election_runs"));
        }
        if self.state == State::Coordinator && (fx.is_running(BullyTimer::Settling) || fx.settings.requires_quorum()) {
            // This node has just won, or a quorum relies on it. Only the sender may have missed the announcement.
            fx.because(rule(9));
            return fx.send(from, BullyMessage::Coordinator { reply_to: Some(attempt) });
        }
        self.start_election(fx);
    }

    /// Handles an OK: a higher node is alive, so wait for its announcement or that of an even higher node (B-6).
    pub(super) fn on_ok(&mut self, from: ProcessId, attempt: Attempt, fx: &mut Fx<'_>) {
        if attempt != self.attempt && !fx.settings.switches.contains(Switch::SkipAttemptCheck) {
            fx.because(rule(9));
            return fx.ignore(Reason("answers_an_earlier_attempt"));
        }
        match self.state {
            State::Electing => {
                fx.because(rule(6));
                fx.cancel_timer(BullyTimer::Answer);
                fx.set_timer(BullyTimer::Coordinator, fx.settings.coordinator_timeout);
                self.state = State::Waiting { highest: from };
            }
            State::Waiting { highest } => {
                fx.because(rule(6));
                if fx.settings.ids.is_higher(from, highest) {
                    self.state = State::Waiting { highest: from };
                }
            }
            State::Follower { .. } | State::Coordinator => {
                fx.because(rule(9));
                fx.ignore(Reason("election_is_over"));
            }
        }
    }

    /// Becomes coordinator because no higher node replied OK within the answer timeout (B-5). If a required quorum is
    /// missing, restarts the election instead (B-10).
    pub(super) fn on_answer_timeout(&mut self, fx: &mut Fx<'_>) {
        if self.state != State::Electing {
            return;
        }
        if self.discovery.is_in_use {
            return self.choose_coordinator(fx);
        }
        if self.has_quorum(fx) {
            return self.announce(fx);
        }
        fx.because(rule(10));
        fx.ignore(Reason("too_few_answer"));
        self.start_election(fx);
    }

    /// Restarts the election (B-2) because a higher node replied OK but no Coordinator announcement followed (B-6).
    pub(super) fn on_coordinator_timeout(&mut self, fx: &mut Fx<'_>) {
        if !matches!(self.state, State::Waiting { .. }) || fx.settings.switches.contains(Switch::SkipElectionRestart) {
            return;
        }
        fx.because(rule(if self.discovery.is_in_use { 11 } else { 6 }));
        self.start_election(fx);
    }

    /// Becomes coordinator and notifies every lower node (B-5).
    pub(super) fn announce(&mut self, fx: &mut Fx<'_>) {
        let rule_number = if self.higher.is_empty() && self.attempt.number == 1 { 8 } else { 5 };
        fx.because(rule(rule_number));
        self.state = State::Coordinator;
        for peer in self.lower_nodes() {
            let reply_to = self.peer_attempts[usize::from(peer.number()) - 1];
            fx.send(peer, BullyMessage::Coordinator { reply_to });
        }
        fx.set_timer(BullyTimer::Heartbeat, fx.settings.heartbeat_interval);
        fx.set_timer(BullyTimer::Settling, fx.settings.answer_timeout);
        self.schedule_quorum_check(fx);
    }
}
