//! Seeking with limits on work and memory, for opening untrusted recordings such as share links.
//!
//! Reaching the start of an animated SVG, a sequence diagram or a transcript may take twice as many steps as a seek.

use super::player::{Moment, Player};
use super::recording::Recording;
use crate::scenarios::Trigger;
use crate::sim::{END_OF_TIME, EventId, MILLISECOND, Micros, Simulation};

/// The position at which to open a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SeekTarget {
    /// Seeks to this simulated time, after running every simulation step that is due by then.
    At(Micros),
    /// Seeks to the point immediately after the simulation event with this ID.
    Event(EventId),
    /// Seeks to an exact position, given as a simulated time and the number of steps executed.
    Moment(Moment),
    /// Seeks to shortly after the last user action or fixed-time script entry, so that its effect is visible.
    End,
}

/// Step limit for one seek, about five seconds on a slow machine.
const MAX_STEPS: u64 = 1_000_000;
/// A script of n entries divides the replay step limit by 1 + n / this value, since every step may check all of the
/// entries.
const SCRIPT_COST_DIVISOR: u64 = 64;
/// Limit on messages in flight and on queued events, to fit in the memory of a small machine.
const MAX_PENDING: usize = 200_000;
/// How long `SeekTarget::End` plays past the last action to show its effect.
const END_MARGIN: Micros = 400 * MILLISECOND;

impl SeekTarget {
    pub const START: SeekTarget = SeekTarget::At(0);
}

impl Player {
    /// Seeks to `target`. Returns false and stays where it stopped if the run exceeds the step or memory limit.
    pub fn seek_bounded(&mut self, target: SeekTarget) -> bool {
        let step_limit = self.scheduler.steps.saturating_add(step_budget(&self.recording));
        match target {
            SeekTarget::At(at) => self.seek_moment_bounded(Moment { at, steps: u64::MAX }, step_limit),
            SeekTarget::Moment(moment) => self.seek_moment_bounded(moment, step_limit),
            SeekTarget::End => {
                let at = last_action_time(&self.recording) + END_MARGIN;
                self.seek_moment_bounded(Moment { at, steps: u64::MAX }, step_limit)
            }
            SeekTarget::Event(event) => {
                if self.simulation.event_count() > event {
                    self.restore_checkpoint(|checkpoint, _| checkpoint.event_count() <= event);
                }
                let has_happened = |player: &Player| player.simulation.event_count() > event;
                if !has_happened(self) {
                    self.play_to(END_OF_TIME, |player| has_happened(player) || player.exceeds_limits(step_limit));
                }
                has_happened(self)
            }
        }
    }

    fn seek_moment_bounded(&mut self, Moment { at, steps }: Moment, step_limit: u64) -> bool {
        let at = at.min(END_OF_TIME);
        let target = Moment { at, steps };
        let is_beyond_target = |current: Moment| current > target;
        if is_beyond_target(self.moment()) {
            self.restore_checkpoint(|simulation, steps| !is_beyond_target(Moment { at: simulation.now(), steps }));
        }
        while let Some((due, _)) = self.scheduler.peek(self.simulation.as_ref(), &self.recording.actions)
            && target.includes(due, self.scheduler.steps)
        {
            if self.exceeds_limits(step_limit) {
                return false;
            }
            self.play_to(at, |_| true);
        }
        // Do not advance the clock past a pending step.
        let next = self.scheduler.peek(self.simulation.as_ref(), &self.recording.actions);
        let until = next.map_or(at, |(due, _)| due.min(at)).max(self.now());
        self.simulation.advance_to(until);
        self.furthest = self.furthest.max(self.moment());
        true
    }

    fn exceeds_limits(&self, step_limit: u64) -> bool {
        self.scheduler.steps >= step_limit || is_overloaded(self.sim())
    }
}

/// The number of steps after which replaying `recording` is abandoned.
pub fn step_budget(recording: &Recording) -> u64 {
    MAX_STEPS / (1 + recording.scenario.script.len() as u64 / SCRIPT_COST_DIVISOR)
}

/// Whether the simulation has too many messages in flight or queued events to continue.
pub fn is_overloaded(sim: &dyn Simulation) -> bool {
    let kernel = sim.kernel();
    kernel.flights.len() > MAX_PENDING || kernel.queue.len() > MAX_PENDING
}

/// The simulated time of the last action in `recording` that has a fixed time, whether a user or the script made it.
pub fn last_action_time(recording: &Recording) -> Micros {
    let scripted = recording.scenario.script.iter().map(|entry| match entry.trigger {
        Trigger::At(_, high) => high,
        _ => 0,
    });
    recording.actions.iter().map(|action| action.at).chain(scripted).max().unwrap_or(0)
}
