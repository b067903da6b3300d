//! Seeking in slices, and with limits on work and memory for opening untrusted recordings such as share links.
//!
//! Reaching the start of an animated SVG, a sequence diagram or a transcript may take twice as many steps as a seek.

use super::player::{Moment, Player};
use super::recording::Recording;
use super::slices::{Allowance, Progress, percent};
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

    /// The position in `recording`. That of an event is unknown until the run has got there.
    pub fn moment(self, recording: &Recording) -> Option<Moment> {
        match self.destination(recording) {
            Destination::Moment(moment) => Some(moment),
            Destination::Event(_) => None,
        }
    }

    fn destination(self, recording: &Recording) -> Destination {
        let Moment { at, steps } = match self {
            SeekTarget::At(at) => Moment { at, steps: u64::MAX },
            SeekTarget::End => Moment { at: last_action_time(recording) + END_MARGIN, steps: u64::MAX },
            SeekTarget::Moment(moment) => moment,
            SeekTarget::Event(event) => return Destination::Event(event),
        };
        Destination::Moment(Moment { at: at.min(END_OF_TIME), steps })
    }
}

/// A seek that has begun. [`Player::continue_seek`] carries it out.
#[derive(Clone, Copy, Debug)]
pub struct Seek {
    destination: Destination,
    /// The time or the event from which it replays.
    start: u64,
    /// The step count at which it gives up, if there is one.
    step_limit: Option<u64>,
}

impl Seek {
    pub fn target(self) -> SeekTarget {
        match self.destination {
            Destination::Moment(moment) => SeekTarget::Moment(moment),
            Destination::Event(event) => SeekTarget::Event(event),
        }
    }
}

#[derive(Clone, Copy, Debug)]
enum Destination {
    Moment(Moment),
    Event(EventId),
}

impl Player {
    /// Seeks to `target`. Returns false and stays where it stopped if the run exceeds the step or memory limit.
    pub fn seek_bounded(&mut self, target: SeekTarget) -> bool {
        let seek = self.begin_bounded_seek(target);
        self.continue_seek(seek, &mut { Allowance::UNLIMITED }) == Progress::Break(true)
    }

    /// Begins a seek that gives up if the run exceeds the step or memory limit.
    pub fn begin_bounded_seek(&mut self, target: SeekTarget) -> Seek {
        let step_limit = self.scheduler.steps.saturating_add(step_budget(&self.recording));
        Seek { step_limit: Some(step_limit), ..self.rewind_for(target) }
    }

    /// Begins a seek without limits.
    pub fn begin_seek(&mut self, target: SeekTarget) -> Seek {
        if let SeekTarget::At(at) = target {
            self.approach(at);
        }
        self.rewind_for(target)
    }

    /// Begins to simulate the run again up to the current moment, for accounts that were registered after its first
    /// action.
    pub fn begin_replay(&mut self) -> Seek {
        let current = self.moment();
        self.checkpoints.discard_after(0);
        self.restore_checkpoint(|_, steps| steps == 0);
        self.rewind_for(SeekTarget::Moment(current))
    }

    /// Replays toward the seek's target until the `allowance` is spent. The result says whether the player got there.
    pub fn continue_seek(&mut self, seek: Seek, allowance: &mut Allowance) -> Progress<bool> {
        loop {
            let events = self.simulation.event_count();
            let next = self.scheduler.peek(self.simulation.as_ref(), &self.recording.actions);
            let next = match (seek.destination, next) {
                (Destination::Event(event), _) if events > event => return Progress::Break(true),
                (Destination::Event(_), Some(next)) if next.0 <= END_OF_TIME => next,
                (Destination::Event(_), _) => {
                    self.wait_until(END_OF_TIME);
                    return Progress::Break(false);
                }
                (Destination::Moment(moment), Some(next)) if moment.includes(next.0, self.scheduler.steps) => next,
                (Destination::Moment(moment), _) => {
                    // Do not advance the clock past a pending step.
                    self.wait_until(next.map_or(moment.at, |(due, _)| due.min(moment.at)).max(self.now()));
                    return Progress::Break(true);
                }
            };
            if seek.step_limit.is_some_and(|limit| self.scheduler.steps >= limit || is_overloaded(self.sim())) {
                return Progress::Break(false);
            }
            if allowance.is_spent() {
                return Progress::Continue(match seek.destination {
                    Destination::Moment(moment) => percent(seek.start, self.now(), moment.at),
                    Destination::Event(event) => percent(seek.start, events, event),
                });
            }
            self.execute(next);
            allowance.spend(self.simulation.event_count() - events);
        }
    }

    /// Restores a checkpoint if the player is beyond `target`.
    fn rewind_for(&mut self, target: SeekTarget) -> Seek {
        let destination = target.destination(&self.recording);
        let start = match destination {
            Destination::Event(event) => {
                if self.simulation.event_count() > event {
                    self.restore_checkpoint(|checkpoint, _| checkpoint.event_count() <= event);
                }
                self.simulation.event_count()
            }
            Destination::Moment(moment) => {
                if self.moment() > moment {
                    self.restore_checkpoint(|simulation, steps| Moment { at: simulation.now(), steps } <= moment);
                }
                self.now()
            }
        };
        Seek { destination, start, step_limit: None }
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
