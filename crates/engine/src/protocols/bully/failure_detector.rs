//! Detects coordinator failure from missing heartbeats (B-1).

use super::message::BullyMessage;
use super::process::{Bully, BullyTimer, Fx, State, rule};
use crate::sim::Reason;

impl Bully {
    /// As coordinator, broadcasts a heartbeat and schedules the next. Heartbeats don't count as election messages.
    pub(super) fn send_heartbeats(&mut self, fx: &mut Fx<'_>) {
        if self.state != State::Coordinator {
            return;
        }
        match fx.settings.zen_discovery {
            true => fx.broadcast(&self.cluster_state(true)),
            false => fx.broadcast(&BullyMessage::Heartbeat),
        }
        fx.set_timer(BullyTimer::Heartbeat, fx.settings.heartbeat_interval);
    }

    /// Starts an election because the coordinator seems to have failed (B-1).
    pub(super) fn suspect_coordinator(&mut self, fx: &mut Fx<'_>) {
        if self.is_electing() {
            return fx.ignore(Reason("election_runs"));
        }
        if self.incarnation_write.is_some() {
            return fx.ignore(Reason("still_starting"));
        }
        fx.because(rule(1));
        self.start_election(fx);
    }

    pub(super) fn forget_coordinator(&mut self, fx: &mut Fx<'_>) {
        match &mut self.state {
            State::Follower { coordinator } if coordinator.is_some() => *coordinator = None,
            _ => fx.ignore(Reason("follows_nobody")),
        }
    }

    /// Restarts the running timers with their new durations after a settings change.
    pub(super) fn apply_settings(&mut self, fx: &mut Fx<'_>) {
        for (timer, duration) in [
            (BullyTimer::Answer, fx.settings.effective_answer_timeout()),
            (BullyTimer::Coordinator, fx.settings.coordinator_timeout),
            (BullyTimer::Heartbeat, fx.settings.heartbeat_interval),
            (BullyTimer::Silence, fx.settings.silence_timeout),
        ] {
            if fx.is_running(timer) {
                fx.set_timer(timer, duration);
            }
        }
        if self.state == State::Coordinator {
            self.schedule_quorum_check(fx);
        }
        // Neither kind of election can finish the other's, and only Zen discovery lets a node follow a lower one.
        let follows_lower =
            self.coordinator().is_some_and(|coordinator| fx.settings.ids.is_higher(self.me, coordinator));
        let has_switched = self.is_electing() && self.discovery.is_in_use != fx.settings.zen_discovery;
        if has_switched || follows_lower && self.discovery.is_in_use && !fx.settings.zen_discovery {
            fx.because(rule(1));
            self.start_election(fx);
        }
    }
}
