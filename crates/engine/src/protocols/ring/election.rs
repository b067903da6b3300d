//! The ring election: each node forwards, replaces or discards the id that it receives (C-1 to C-5).

use super::message::RingMessage;
use super::process::{Fx, Ring, RingTimer, State, rule};
use super::rule_switches::Switch;
use crate::sim::{ProcessId, Reason};

impl Ring {
    /// Starts an election because the leader seems to have failed (C-1).
    pub(super) fn suspect_leader(&mut self, fx: &mut Fx<'_>) {
        if self.state == State::Participant {
            return fx.ignore(Reason("election_runs"));
        }
        fx.because(rule(1));
        self.send_own_id(fx);
    }

    /// Starts a new election after the current one timed out without a result (C-9).
    pub(super) fn restart_election(&mut self, fx: &mut Fx<'_>) {
        if fx.settings.switches.contains(Switch::SkipElectionRestart) {
            return;
        }
        fx.because(rule(9));
        self.send_own_id(fx);
    }

    fn send_own_id(&mut self, fx: &mut Fx<'_>) {
        self.become_participant(fx);
        self.forward(RingMessage::Election { candidate: self.me, hops: 1 }, fx);
    }

    pub(super) fn on_election(&mut self, candidate: ProcessId, hops: u8, fx: &mut Fx<'_>) {
        // The candidate was alive when it sent its id. Stop skipping it so that the id can get back to it.
        self.mark_alive(candidate);
        let is_participant = self.state == State::Participant;
        if candidate == self.me {
            fx.because(rule(5));
            return if is_participant { self.become_leader(fx) } else { fx.ignore(Reason("takes_no_part")) };
        }
        if hops >= self.node_count && !fx.settings.switches.contains(Switch::SkipHopLimit) {
            fx.because(rule(9));
            return fx.ignore(Reason("went_all_round"));
        }
        let is_higher = fx.settings.ids.is_higher(candidate, self.me);
        if is_higher || fx.settings.switches.contains(Switch::SkipIdReplacement) && !is_participant {
            fx.because(rule(2));
            self.become_participant(fx);
            return self.forward(RingMessage::Election { candidate, hops }.next_hop(), fx);
        }
        if !is_participant {
            fx.because(rule(3));
            return self.send_own_id(fx);
        }
        fx.because(rule(4));
        if fx.settings.switches.contains(Switch::ForwardLowerIds) {
            return self.forward(RingMessage::Election { candidate, hops }.next_hop(), fx);
        }
        fx.ignore(Reason("higher_id_on_its_way"));
    }

    /// Joins the election, which makes the node forget its leader or step down.
    fn become_participant(&mut self, fx: &mut Fx<'_>) {
        self.state = State::Participant;
        fx.cancel_timer(RingTimer::LeaderTimeout);
        fx.cancel_timer(RingTimer::Heartbeat);
        fx.set_timer(RingTimer::Election, fx.settings.election_timeout);
    }

    /// Takes over once the node's own id has circled the ring, which proves that it is the highest (C-5).
    pub(super) fn become_leader(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(5));
        self.state = State::Leader;
        fx.cancel_timer(RingTimer::Election);
        fx.set_timer(RingTimer::Heartbeat, fx.settings.heartbeat_interval);
        self.forward(RingMessage::Elected { leader: self.me, hops: 1 }, fx);
    }
}
