//! Accepting or challenging a claim to be coordinator (B-7). Coordinator messages and heartbeats are both claims.

use super::message::{Attempt, BullyMessage};
use super::process::{Bully, BullyTimer, Fx, State, rule};
use super::rule_switches::Switch;
use super::settings::Acceptance;
use crate::sim::{ProcessId, Reason};

impl Bully {
    /// Handles a Coordinator announcement: by default, follows a sender with a higher ID, or else starts an election
    /// (B-7). `reply_to` is the election attempt of this node that the announcement answers, if any.
    pub(super) fn on_coordinator(&mut self, from: ProcessId, reply_to: Option<Attempt>, fx: &mut Fx<'_>) {
        let stale = self.is_electing() && reply_to.is_some_and(|attempt| attempt != self.attempt);
        if stale && !fx.settings.switches.contains(Switch::SkipAttemptCheck) {
            fx.because(rule(9));
            return fx.ignore(Reason("announced_to_an_earlier_attempt"));
        }
        fx.because(rule(7));
        if fx.settings.acceptance == Acceptance::NotBelowCurrent {
            if fx.settings.ids.is_higher(self.coordinator().unwrap_or(self.me), from) {
                return fx.ignore(Reason("below_the_present_coordinator"));
            }
            return self.accept(from, fx);
        }
        if self.higher.contains(from) || fx.settings.switches.contains(Switch::AcceptAnyClaim) {
            return self.accept(from, fx);
        }
        self.challenge(fx);
    }

    /// Handles a heartbeat as a repeated claim to be coordinator. It never ends an election in progress, because it may
    /// predate that election.
    pub(super) fn on_heartbeat(&mut self, from: ProcessId, fx: &mut Fx<'_>) {
        self.on_heartbeat_claim(from, fx);
        if fx.settings.requires_quorum() && self.coordinator() == Some(from) {
            fx.send(from, BullyMessage::Here { attempt: None });
        }
    }

    fn on_heartbeat_claim(&mut self, from: ProcessId, fx: &mut Fx<'_>) {
        if self.state == (State::Follower { coordinator: Some(from) }) {
            return fx.set_timer(BullyTimer::Silence, fx.settings.silence_timeout);
        }
        if self.is_electing() {
            fx.because(rule(9));
            return fx.ignore(Reason("election_runs"));
        }
        fx.because(rule(7));
        if fx.settings.switches.contains(Switch::AcceptAnyClaim) {
            return self.accept(from, fx);
        }
        if self.coordinator().is_some_and(|current| fx.settings.ids.is_higher(current, from) && current != self.me) {
            return fx.ignore(Reason("follows_a_higher_one"));
        }
        if self.higher.contains(from) {
            return self.accept(from, fx);
        }
        self.challenge(fx);
    }

    pub(super) fn accept(&mut self, coordinator: ProcessId, fx: &mut Fx<'_>) {
        self.state = State::Follower { coordinator: Some(coordinator) };
        fx.cancel_timer(BullyTimer::Answer);
        self.cancel_coordinator_timers(fx);
        fx.set_timer(BullyTimer::Silence, fx.settings.silence_timeout);
    }

    /// Starts an election because a node with a lower ID claims to be coordinator, unless one is in progress or has
    /// just ended.
    fn challenge(&mut self, fx: &mut Fx<'_>) {
        if self.incarnation_write.is_some() {
            return fx.ignore(Reason("still_starting"));
        }
        if self.is_electing() {
            return fx.ignore(Reason("election_runs"));
        }
        if fx.is_running(BullyTimer::Settling) {
            return fx.ignore(Reason("announcement_under_way"));
        }
        self.start_election(fx);
    }
}
