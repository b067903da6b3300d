//! Replays a counterexample's scenario up to a given step or time.

use conclave_engine::playback::headless::{run_fast, run_steps};
use conclave_engine::playback::{Recording, Scheduler};
use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::{Micros, Simulation};

/// Large enough that no event of a counterexample is evicted.
const HISTORY_CAPACITY: usize = 1 << 22;

/// A replay of a counterexample, in which disabled rules can be enabled between two simulation steps.
pub(super) struct Replay {
    pub sim: Box<dyn Simulation>,
    pub scheduler: Scheduler,
}

impl Replay {
    pub fn new(scenario: &Scenario) -> Option<Replay> {
        let sim = scenario.open_with_history(HISTORY_CAPACITY).ok()?;
        Some(Replay { sim, scheduler: Scheduler::new(&Recording::new(scenario.clone())) })
    }

    pub fn after_steps(mut self, steps: u64) -> Replay {
        run_steps(self.sim.as_mut(), &mut self.scheduler, steps);
        self
    }

    pub fn at_time(mut self, until: Micros) -> Replay {
        let until = until.max(self.sim.now());
        run_fast(self.sim.as_mut(), &mut self.scheduler, &[], until);
        self
    }
}
