//! Chooses the next step of a run: a simulation event, a script entry or a recorded user action. Ties are broken in
//! that order, except that an entry runs immediately after the event that satisfies its condition.

use super::recording::{Recording, UserAction};
use crate::scenarios::ScriptRunner;
use crate::sim::{Changes, Initiator, Micros, Simulation};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NextStep {
    /// The next step processes the earliest event in the simulation's queue.
    Event,
    /// The next step runs the entry with this index in the scenario's script.
    Script(usize),
    /// The next step replays a recorded user action.
    User,
}

/// Tracks a run's progress through its script and recorded user actions.
#[derive(Clone, Debug)]
pub struct Scheduler {
    script_runner: ScriptRunner,
    /// Index of the next user action to replay.
    pub next_action: usize,
    /// Number of steps executed, counting events, script entries and user actions.
    pub steps: u64,
}

impl Scheduler {
    pub fn new(recording: &Recording) -> Scheduler {
        let scenario = &recording.scenario;
        Scheduler { script_runner: ScriptRunner::new(&scenario.script, scenario.seed), next_action: 0, steps: 0 }
    }

    /// Resets to the start of the script and the recorded user actions, for a new run with `seed`.
    pub(crate) fn restart(&mut self, seed: u64) {
        self.script_runner.restart(seed);
        (self.next_action, self.steps) = (0, 0);
    }

    /// The next step and its time, or `None` if the run has no steps left.
    pub(crate) fn peek(&self, simulation: &dyn Simulation, actions: &[UserAction]) -> Option<(Micros, NextStep)> {
        let automatic = self.peek_automatic(simulation);
        let Some(action) = actions.get(self.next_action) else { return automatic };
        let user = Some((action.at.max(simulation.now()), NextStep::User));
        let Some((at, _)) = automatic else { return user };
        let steps_now = if at == simulation.now() { simulation.kernel().steps_this_instant } else { 0 };
        if action.at < at || action.at == at && action.after_steps <= steps_now { user } else { automatic }
    }

    fn peek_automatic(&self, simulation: &dyn Simulation) -> Option<(Micros, NextStep)> {
        let now = simulation.now();
        if let Some(entry) = self.script_runner.triggered_entry(simulation) {
            return Some((now, NextStep::Script(entry)));
        }
        let event = simulation.next_event_at();
        match (event, self.script_runner.next_due()) {
            (Some(at), due) if due.is_none_or(|due| at <= due) => Some((at, NextStep::Event)),
            (_, Some(due)) => self.script_runner.due_entry().map(|entry| (due.max(now), NextStep::Script(entry))),
            _ => None,
        }
    }

    /// Executes the run's next step (a simulation event, script entry or user action) and advances the clock to its
    /// time. The step and its time come from `peek`.
    pub(crate) fn execute(
        &mut self,
        simulation: &mut dyn Simulation,
        actions: &[UserAction],
        (at, next): (Micros, NextStep),
    ) -> Changes {
        self.steps += 1;
        match next {
            NextStep::Event => {
                let changes = simulation.step();
                self.script_runner.observe(&changes, simulation.now());
                changes
            }
            NextStep::Script(entry) => {
                simulation.advance_to(at);
                self.script_runner.run(entry, simulation)
            }
            NextStep::User => {
                simulation.advance_to(at);
                self.next_action += 1;
                let changes = simulation.inject(Initiator::User, &actions[self.next_action - 1].fault);
                self.script_runner.observe(&changes, simulation.now());
                changes
            }
        }
    }

    /// Advances the step count and action index past a user action that the caller applied to the simulation itself,
    /// and passes `changes` to the script, whose entries may be waiting for them.
    pub(crate) fn record_action(&mut self, changes: &Changes, now: Micros) {
        self.steps += 1;
        self.next_action += 1;
        self.script_runner.observe(changes, now);
    }

    /// Whether a script entry or a recorded user action is due at a known time.
    pub(crate) fn has_scheduled_action(&self, actions: &[UserAction]) -> bool {
        self.next_action < actions.len() || self.script_runner.next_due().is_some()
    }

    /// The time up to which the simulation can run without a script entry or user action coming due, capped at `until`.
    /// `None` if the script is waiting for a condition.
    pub(crate) fn free_run_until(&self, actions: &[UserAction], until: Micros) -> Option<Micros> {
        let user = actions.get(self.next_action).map_or(until, |action| action.at.saturating_sub(1));
        let script = self.script_runner.next_due().map_or(until, |due| due.saturating_sub(1));
        self.script_runner.is_time_driven().then_some(until.min(user).min(script))
    }
}
