//! Failure detection between a leader and its learners: pings, timeouts and broken connections (Z-23).

use super::message::Packet;
use super::process::{Fx, Zab, rule};
use super::role::{Progress, ServerRole, ZabPhase};
use super::rule_switches::Switch;
use super::timer::Timer;
use crate::sim::{Note, ProcessId, Reason};

impl Zab {
    // Leader side.

    pub(super) fn extend_learner_deadline(&mut self, from: u8, fx: &Fx<'_>) {
        let ServerRole::Leading(leading) = &mut self.role else { return };
        if let Some(learner) = leading.learners.get_mut(&from)
            && learner.progress == Progress::Synced
        {
            learner.deadline = leading.ticks + fx.settings.sync_limit;
        }
    }

    /// The leader pings its followers and observers. On every full tick, it also checks that it still has a quorum
    /// (Z-23).
    pub(super) fn on_half_tick(&mut self, fx: &mut Fx<'_>) {
        let ServerRole::Leading(leading) = &mut self.role else { return };
        fx.set_timer(Timer::HalfTick, fx.settings.tick_time / 2);
        leading.mid_tick = !leading.mid_tick;
        if !leading.mid_tick {
            fx.because(rule(23));
            leading.ticks += 1;
            self.disconnect_lagging_learners(fx);
            let ServerRole::Leading(leading) = &self.role else { return };
            // Learners that are still synchronizing count too, as in ZooKeeper.
            let has_quorum =
                fx.settings.is_quorum(self.voter_sets(), leading.servers_with(Progress::Connected, self.me));
            if !has_quorum && !fx.settings.switches.contains(Switch::SkipQuorumCheck) {
                return self.step_down(Reason("too_few_followers_in_sync"), fx);
            }
        }
        let ServerRole::Leading(leading) = &self.role else { return };
        for (&server, learner) in &leading.learners {
            if learner.progress >= Progress::Synchronizing {
                self.send(server, learner.connection, Packet::Ping, fx);
            }
        }
    }

    /// Disconnects followers and observers that have been silent, or have left a proposal unacknowledged, too long.
    fn disconnect_lagging_learners(&mut self, fx: &mut Fx<'_>) {
        let limit = fx.settings.sync_limit;
        loop {
            let ServerRole::Leading(leading) = &mut self.role else { return };
            let ticks = leading.ticks;
            let lagging = leading.learners.iter().find(|(_, learner)| {
                ticks > learner.deadline || learner.oldest_unacked.is_some_and(|(_, since)| ticks > since + limit)
            });
            let Some((&server, _)) = lagging else { return };
            fx.note(Note::FollowerDropped { follower: ProcessId::Node(server) });
            self.disconnect_learner(server, fx);
        }
    }

    pub(super) fn disconnect_learner(&mut self, server: u8, fx: &mut Fx<'_>) {
        let ServerRole::Leading(leading) = &mut self.role else { return };
        let Some(learner) = leading.learners.remove(&server) else { return };
        self.send(server, learner.connection, Packet::Closed, fx);
    }

    /// Removes a follower or observer whose connection broke or was closed. The next quorum check excludes it.
    pub(super) fn on_learner_lost(&mut self, server: u8, fx: &mut Fx<'_>) {
        let ServerRole::Leading(leading) = &mut self.role else { return };
        fx.because(rule(23));
        leading.learners.remove(&server);
    }

    /// Steps down because no quorum completed discovery (Z-12) or synchronization (Z-19) in time.
    pub(super) fn on_init_timeout(&mut self, fx: &mut Fx<'_>) {
        let ServerRole::Leading(leading) = &self.role else { return };
        fx.because(rule(if leading.phase == ZabPhase::Discovery { 12 } else { 19 }));
        self.step_down(Reason("no_quorum_in_time"), fx);
    }

    /// Leaves LEADING, in any phase, and starts a new election.
    pub(super) fn step_down(&mut self, reason: Reason, fx: &mut Fx<'_>) {
        let ServerRole::Leading(leading) = &self.role else { return };
        fx.note(Note::LeadershipAbandoned { epoch: leading.epoch.into(), phase: leading.phase as u64 });
        fx.ignore(reason);
        self.start_looking(fx);
    }

    // Follower side.

    pub(super) fn reset_leader_timeout(&mut self, fx: &mut Fx<'_>) {
        let ServerRole::Following(following) = &self.role else { return };
        // The sync timeout applies from NEWLEADER on, even though the follower isn't serving yet.
        let timeout = if following.got_new_leader { fx.settings.sync_timeout() } else { fx.settings.init_timeout() };
        fx.set_timer(Timer::Silence, timeout);
    }

    pub(super) fn on_ping(&mut self, fx: &mut Fx<'_>) {
        let ServerRole::Following(following) = &self.role else { return };
        self.send(following.leader, following.connection, Packet::Pong, fx);
    }

    /// Starts a new election because this server's leader timed out or closed the connection.
    pub(super) fn on_leader_lost(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(23));
        self.abandon_leader(fx);
    }

    /// Starts a new election when the link to the leader breaks. During discovery, retries as if refused instead.
    pub(super) fn on_leader_link_down(&mut self, fx: &mut Fx<'_>) {
        let ServerRole::Following(following) = &self.role else { return };
        fx.because(rule(23));
        if following.phase == ZabPhase::Discovery {
            return self.on_refused(fx);
        }
        self.abandon_leader(fx);
    }

    /// Leaves FOLLOWING and starts a new election.
    pub(super) fn abandon_leader(&mut self, fx: &mut Fx<'_>) {
        let ServerRole::Following(following) = &self.role else { return };
        fx.note(Note::LeaderLost { leader: ProcessId::Node(following.leader) });
        self.start_looking(fx);
    }
}
