//! Reads a run's progress.

use crate::sim::{Event, EventId, Micros, Simulation};

/// The step or action that the simulation handled last. A step handles one message, timer or disk write.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LastStep {
    /// When it happened. The clock may have moved on since.
    pub at: Micros,
    /// The event that began it. All later events in the history belong to it.
    pub first_event: EventId,
}

/// # Progress
impl dyn Simulation {
    /// The seed from which the run draws all its randomness.
    pub fn seed(&self) -> u64 {
        self.kernel().seed
    }

    /// The number of steps so far, without injected actions. Use it to bound the work spent on a run.
    pub fn step_count(&self) -> u64 {
        self.kernel().steps
    }

    /// The number of steps and scripted actions at the current time, which orders a user's action among them.
    pub fn steps_this_instant(&self) -> u32 {
        self.kernel().steps_this_instant
    }

    /// The step or action that the simulation handled last.
    pub fn last_step(&self) -> LastStep {
        let kernel = self.kernel();
        LastStep { at: kernel.last_step_at, first_event: kernel.step_event() }
    }

    /// The last step's retained events, newest first.
    pub fn last_step_events(&self) -> impl Iterator<Item = &Event> {
        let first = self.kernel().step_event();
        self.history().events().rev().take_while(move |event| event.id >= first)
    }
}
