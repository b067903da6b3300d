//! A broker's controlled shutdown. The broker rejoins after one session timeout, as in a rolling restart.

use super::broker::Broker;
use super::disk::Record;
use super::process::{Fx, Timer, rule};
use crate::sim::{Note, Reason};

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum Lifecycle {
    Running,
    /// The broker keeps working, and asks for a controlled shutdown in every heartbeat.
    ShuttingDown,
    /// The broker neither sends nor handles messages.
    Stopped,
}

impl Broker {
    pub(super) fn request_shutdown(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(11));
        if self.lifecycle != Lifecycle::Running {
            return fx.ignore(Reason("is_shutting_down"));
        }
        self.lifecycle = Lifecycle::ShuttingDown;
        fx.note(Note::ShutdownRequested);
        self.send_heartbeat(fx);
    }

    /// Completes a controlled shutdown once the controller has fenced this broker and taken away its leadership.
    pub(super) fn stop_if_released(&mut self, fx: &mut Fx<'_>) {
        if self.lifecycle != Lifecycle::ShuttingDown || !self.is_fenced(self.me) || self.leader_state.is_some() {
            return;
        }
        fx.because(rule(11));
        fx.note(Note::ShutDown);
        self.lifecycle = Lifecycle::Stopped;
        self.write_checkpoint(fx);
        if self.partition.tracks_elr() {
            self.disk.clean_shutdown = Some(self.incarnation);
            self.checkpoint_writes.push(fx.persist(Record::CleanShutdown(self.incarnation)));
        }
        fx.cancel_timer(Timer::Fetch);
        fx.set_timer(Timer::Heartbeat, fx.settings.session_timeout);
    }

    /// Sends the next heartbeat. A stopped broker first starts again, as a new incarnation.
    pub(super) fn on_heartbeat_timer(&mut self, fx: &mut Fx<'_>) {
        if self.lifecycle == Lifecycle::Stopped {
            fx.note(Note::StartedAgain);
            self.lifecycle = Lifecycle::Running;
            self.incarnation = fx.now;
            self.fetch(fx);
        }
        self.send_heartbeat(fx);
        // Write the checkpoint now if the next heartbeat would be too late for it.
        if fx.now + fx.settings.heartbeat_interval > self.checkpoint_at + fx.settings.checkpoint_interval {
            self.write_checkpoint(fx);
        }
    }
}
