//! Periodic copies of the simulation, so that rewinding does not have to replay from the start.

use super::recording::UserAction;
use super::scheduler::Scheduler;
use crate::sim::{Action, EventId, Micros, Simulation};

const MAX_CHECKPOINTS: usize = 64;

const INTERVAL_STEPS: u64 = 4_096;

/// A checkpoint copies every log, so the interval grows to this many steps for each client request so far. Copying then
/// takes a fixed share of the time, however long the run is.
const STEPS_PER_REQUEST: u64 = 2;

/// A snapshot of a run, taken at the start or immediately after a step, from which playback can resume after a rewind.
pub struct Checkpoint {
    pub simulation: Box<dyn Simulation>,
    pub scheduler: Scheduler,
    pub digest: u64,
    pub actions: Vec<Action>,
}

impl Checkpoint {
    pub(crate) fn capture(simulation: &mut dyn Simulation, scheduler: &Scheduler) -> Checkpoint {
        Checkpoint {
            digest: simulation.history().digest(),
            actions: simulation.history().actions.clone(),
            simulation: simulation.checkpoint(),
            scheduler: scheduler.clone(),
        }
    }

    pub fn at(&self) -> Micros {
        self.simulation.now()
    }

    /// Number of simulation events that had occurred when this checkpoint was taken.
    pub fn events(&self) -> EventId {
        self.simulation.event_count()
    }

    /// Whether the checkpoint precedes `action`, which is at position `index` in the recording.
    fn is_before(&self, action: &UserAction, index: usize) -> bool {
        let steps_now = self.simulation.kernel().steps_this_instant;
        self.scheduler.next_action <= index
            && (self.at() < action.at || self.at() == action.at && steps_now <= action.after_steps)
    }
}

/// Checkpoints in chronological order. The first is the start of the run and is never evicted.
pub struct Checkpoints {
    list: Vec<Checkpoint>,
}

impl Checkpoints {
    pub fn new(start: Checkpoint) -> Checkpoints {
        Checkpoints { list: vec![start] }
    }

    pub fn count(&self) -> usize {
        self.list.len()
    }

    /// Whether a new checkpoint should be taken at this step count.
    pub(crate) fn is_due(&self, simulation: &dyn Simulation, steps: u64) -> bool {
        let interval = || (STEPS_PER_REQUEST * u64::from(simulation.clients().count())).max(1);
        steps.is_multiple_of(INTERVAL_STEPS)
            && self.list.last().is_none_or(|latest| latest.scheduler.steps + interval() <= steps)
    }

    pub fn push(&mut self, checkpoint: Checkpoint) {
        self.list.push(checkpoint);
        if self.list.len() > MAX_CHECKPOINTS {
            self.thin();
        }
    }

    /// Evicts the checkpoint that leaves the smallest gap relative to its age. This keeps the cost of a rewind roughly
    /// proportional to its distance, however long the run is.
    fn thin(&mut self) {
        let steps_at = |index: usize| self.list[index].scheduler.steps;
        let latest = self.list.len() - 1;
        let relative_gap = |&index: &usize| {
            let gap = steps_at(index + 1) - steps_at(index - 1);
            gap.saturating_mul(1_024) / (steps_at(latest) - steps_at(index) + INTERVAL_STEPS)
        };
        if let Some(index) = (1..latest).min_by_key(relative_gap) {
            self.list.remove(index);
        }
    }

    /// Picks the checkpoint to rewind to: finds the latest one that satisfies `predicate`, then goes back at least
    /// `min_replay` more events so that replaying refills the event log. Falls back to the start of the run.
    pub(crate) fn latest_matching(
        &mut self,
        min_replay: EventId,
        predicate: impl Fn(&Checkpoint) -> bool,
    ) -> &mut Checkpoint {
        let latest = self.list.iter().rposition(predicate).unwrap_or(0);
        let events = self.list[latest].events();
        let index =
            self.list[..=latest].iter().rposition(|checkpoint| checkpoint.events() + min_replay <= events).unwrap_or(0);
        &mut self.list[index]
    }

    /// Discards the checkpoints that do not precede `action`, which is at position `index` in the recording.
    pub(crate) fn discard_since(&mut self, action: &UserAction, index: usize) {
        self.list.retain(|checkpoint| checkpoint.scheduler.steps == 0 || checkpoint.is_before(action, index));
    }

    pub(crate) fn discard_after(&mut self, steps: u64) {
        self.list.retain(|checkpoint| checkpoint.scheduler.steps <= steps);
    }
}
