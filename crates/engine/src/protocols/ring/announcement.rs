//! Announces the leader around the ring: once with `Elected` (C-6), then periodically with `Alive` (C-8).

use super::message::RingMessage;
use super::process::{Fx, Ring, RingTimer, State, rule};
use super::rule_switches::Switch;
use crate::sim::{ProcessId, Reason};

impl Ring {
    /// Handles the announcement that `leader` won: follows that node and forwards the message, which stops when it gets
    /// back to the winner (C-6). `hops` counts the sends so far.
    pub(super) fn on_elected(&mut self, leader: ProcessId, hops: u8, fx: &mut Fx<'_>) {
        fx.because(rule(6));
        if leader == self.me || hops >= self.node_count {
            return fx.ignore(Reason("went_all_round"));
        }
        if self.state == State::Participant && fx.settings.ids.is_higher(self.me, leader) {
            fx.because(rule(4));
            return fx.ignore(Reason("higher_id_on_its_way"));
        }
        self.follow(leader, fx);
        self.forward(RingMessage::Elected { leader, hops }.next_hop(), fx);
    }

    /// Sends the leader's heartbeat around the ring, including to skipped nodes in case they have recovered (C-8).
    pub(super) fn send_heartbeat(&mut self, fx: &mut Fx<'_>) {
        if self.state != State::Leader {
            return;
        }
        fx.because(rule(8));
        self.forward_including_skipped(RingMessage::Alive { leader: self.me, hops: 1 }, fx);
        fx.set_timer(RingTimer::Heartbeat, fx.settings.heartbeat_interval);
    }

    pub(super) fn on_alive(&mut self, leader: ProcessId, hops: u8, fx: &mut Fx<'_>) {
        fx.because(rule(8));
        if leader == self.me || hops >= self.node_count {
            return fx.ignore(Reason("went_all_round"));
        }
        if self.state == State::Participant {
            return fx.ignore(Reason("election_runs"));
        }
        if self.leader().is_some_and(|current| fx.settings.ids.is_higher(current, leader)) {
            return fx.ignore(Reason("follows_a_higher_one"));
        }
        self.follow(leader, fx);
        self.forward_including_skipped(RingMessage::Alive { leader, hops }.next_hop(), fx);
    }

    fn forward_including_skipped(&mut self, message: RingMessage, fx: &mut Fx<'_>) {
        if !fx.settings.switches.contains(Switch::NeverRetrySkipped) {
            for skipped in self.successors().take_while(|&node| self.is_skipped(node)) {
                fx.send(skipped, message);
            }
        }
        self.forward(message, fx);
    }

    fn follow(&mut self, leader: ProcessId, fx: &mut Fx<'_>) {
        self.state = State::Follower { leader: Some(leader) };
        fx.cancel_timer(RingTimer::Election);
        fx.cancel_timer(RingTimer::Heartbeat);
        self.reset_leader_timeout(fx);
    }

    pub(super) fn reset_leader_timeout(&mut self, fx: &mut Fx<'_>) {
        let (low, high) = fx.settings.leader_timeout;
        let timeout = fx.random_between(low, high);
        fx.set_timer(RingTimer::LeaderTimeout, timeout);
    }
}
