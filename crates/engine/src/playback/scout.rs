//! Examines a stretch of a run on a copy, without moving playback.

use super::player::{Moment, Player};
use super::recording::UserAction;
use super::scheduler::Scheduler;
use super::slices::Allowance;
use crate::sim::{Changes, Micros, Simulation};

/// A copy of a run that only moves forward.
pub struct Scout {
    simulation: Box<dyn Simulation>,
    scheduler: Scheduler,
    actions: Vec<UserAction>,
}

impl Player {
    /// A copy of the run at `moment`, or as shortly before it as is possible without replaying.
    pub fn scout(&mut self, moment: Moment) -> Scout {
        let is_early = |simulation: &dyn Simulation, steps| Moment { at: simulation.now(), steps } <= moment;
        let checkpoint = self.checkpoints.latest_matching(0, |it| is_early(it.simulation.as_ref(), it.scheduler.steps));
        let is_nearest = checkpoint.scheduler.steps <= self.scheduler.steps && self.moment() <= moment;
        let history = self.simulation.history().clone();
        let (simulation, scheduler) = if is_nearest {
            let mut simulation = self.simulation.checkpoint();
            *simulation.history_mut() = history;
            (simulation, self.scheduler.clone())
        } else {
            self.copy_checkpoint(history, is_early)
        };
        Scout { simulation, scheduler, actions: self.recording.actions.clone() }
    }
}

impl Scout {
    pub fn sim(&self) -> &dyn Simulation {
        self.simulation.as_ref()
    }

    pub fn moment(&self) -> Moment {
        Moment { at: self.simulation.now(), steps: self.scheduler.steps }
    }

    /// Takes the next step, unless the moment after it would be later than `end`.
    pub fn step_within(&mut self, end: Moment, allowance: &mut Allowance) -> Option<Changes> {
        let next = self.scheduler.peek(self.sim(), &self.actions);
        let next = next.filter(|&(at, _)| Moment { at, steps: self.scheduler.steps + 1 } <= end)?;
        let events = self.simulation.event_count();
        let changes = self.scheduler.execute(self.simulation.as_mut(), &self.actions, next);
        allowance.spend(self.simulation.event_count() - events);
        Some(changes)
    }

    /// Advances the clock. No step may be due before `at`.
    pub fn wait_until(&mut self, at: Micros) {
        self.simulation.advance_to(at);
    }

    /// Whether the latest step, which made `changes`, was one like a heartbeat in a cluster that waits for nothing.
    pub fn is_steady(&self, changes: Changes) -> bool {
        let kernel = self.simulation.kernel();
        !changes.role_states && !changes.verdicts && kernel.facts.is_steady(kernel, self.simulation.message_kinds())
    }
}
