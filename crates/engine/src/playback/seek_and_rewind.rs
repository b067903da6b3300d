//! Seeks and rewinds by restoring a checkpoint and replaying from it.

use super::checkpoints::Checkpoint;
use super::player::Player;
use super::scheduler::{NextStep, Scheduler};
use crate::sim::{Changes, END_OF_TIME, EventId, History, Micros, Simulation};

/// Number of past events that the log must hold after a rewind, if the run has that many.
const MIN_LOG_EVENTS: EventId = 4_096;

/// A forward seek restores a checkpoint instead of replaying if that skips more than this many events.
const MIN_JUMP_EVENTS: EventId = 16 * MIN_LOG_EVENTS;

impl Player {
    /// Seeks to time `to`, after all steps due by then.
    pub fn seek(&mut self, to: Micros) -> Changes {
        let to = to.min(END_OF_TIME);
        self.approach(to);
        self.play_to(to, |_| false);
        Changes::all()
    }

    /// Restores a checkpoint before the time `to`, unless playing on from here is nearly as fast.
    pub(super) fn approach(&mut self, to: Micros) {
        let checkpoint_events = self.checkpoints.latest_matching(0, |checkpoint| checkpoint.at() <= to).events();
        if to < self.now() || checkpoint_events > self.simulation.event_count() + MIN_JUMP_EVENTS {
            self.restore_checkpoint(|checkpoint, _| checkpoint.now() <= to);
        }
    }

    /// Restores the exact state before the last step.
    pub fn step_back(&mut self) -> Changes {
        let current = self.moment();
        let step_origin = self.step_origin;
        let last_step_at = self.simulation.kernel().last_step_at;
        // If the clock has advanced since the last event, first go back to just after that event.
        let steps = if current.at > last_step_at { current.steps } else { current.steps.saturating_sub(1) };
        if current.at == 0 && current.steps == 0 {
            return Changes::default();
        }
        self.seek_step(steps);
        if let Some(origin) = step_origin.filter(|origin| origin.steps == steps) {
            self.simulation.advance_to(origin.at);
        }
        Changes::all()
    }

    /// Seeks to the moment immediately after `event`.
    pub fn seek_event(&mut self, event: EventId) -> Changes {
        if self.simulation.event_count() > event {
            self.restore_checkpoint(|checkpoint, _| checkpoint.event_count() <= event);
        }
        if self.simulation.event_count() <= event {
            self.play_to(END_OF_TIME, |player| player.simulation.event_count() > event);
        }
        Changes::all()
    }

    /// Seeks to the moment at which exactly `steps` steps have been executed.
    pub(super) fn seek_step(&mut self, steps: u64) {
        self.restore_checkpoint(|_, checkpoint_steps| checkpoint_steps <= steps);
        if self.scheduler.steps < steps {
            self.play_to(END_OF_TIME, |player| player.scheduler.steps == steps);
        }
    }

    /// Seeks to where a user action belongs in the run: time `at`, after `after_steps` steps at that instant.
    pub(super) fn seek_action_position(&mut self, at: Micros, after_steps: u32) {
        if (self.now(), self.simulation.kernel().steps_this_instant) > (at, after_steps) {
            self.restore_checkpoint(|checkpoint, _| {
                (checkpoint.now(), checkpoint.kernel().steps_this_instant) <= (at, after_steps)
            });
        }
        loop {
            let actions = &self.recording.actions;
            let arrived = self.now() == at && self.simulation.kernel().steps_this_instant >= after_steps;
            let next = self.scheduler.peek(self.simulation.as_ref(), actions);
            if !next.is_some_and(|(due, next)| due <= at && (!arrived || next == NextStep::User)) {
                break;
            }
            self.play_to(at, |_| true);
        }
        self.simulation.advance_to(at);
    }

    /// Restores the latest checkpoint whose simulation and step count satisfy `predicate`, and rewinds the event
    /// history to it.
    pub(super) fn restore_checkpoint(&mut self, predicate: impl Fn(&dyn Simulation, u64) -> bool) {
        let history = std::mem::take(self.simulation.history_mut());
        (self.simulation, self.scheduler) = self.copy_checkpoint(history, predicate);
        self.step_origin = None;
    }

    /// A copy of the checkpoint that `restore_checkpoint` would restore, with `history` rewound to it.
    pub(super) fn copy_checkpoint(
        &mut self,
        mut history: History,
        predicate: impl Fn(&dyn Simulation, u64) -> bool,
    ) -> (Box<dyn Simulation>, Scheduler) {
        let first_retained = history.first();
        let matches = |checkpoint: &Checkpoint| predicate(checkpoint.simulation.as_ref(), checkpoint.scheduler.steps);
        let events = self.checkpoints.latest_matching(0, matches).events();
        let has_enough_history = first_retained == 0 || events >= first_retained.saturating_add(MIN_LOG_EVENTS);
        let checkpoint = self.checkpoints.latest_matching(if has_enough_history { 0 } else { MIN_LOG_EVENTS }, matches);
        // The history cannot have gaps, so a jump past its end clears it.
        let end = if checkpoint.events() > history.end() { 0 } else { checkpoint.events() };
        history.rewind(end, 0, checkpoint.digest);
        history.actions.clone_from(&checkpoint.actions);
        let mut simulation = checkpoint.simulation.checkpoint();
        *simulation.history_mut() = history;
        (simulation, checkpoint.scheduler.clone())
    }
}
