//! Decides when a run ends for grading. Every action is followed by a settling time, however it was scheduled.

use conclave_engine::playback::{Recording, last_action_time};
use conclave_engine::scenarios::{Condition, Trigger};
use conclave_engine::sim::{HOUR, Initiator, Micros, SECOND, Simulation};

/// How long a run continues after its last action before it is graded.
pub const SETTLE_TIME: Micros = 10 * SECOND;
/// Upper limit on an exercise's `until` field and on the time of any action in a graded run.
pub const MAX_DURATION: Micros = HOUR;

/// The time at which a run is graded. It moves while the run is simulated, because the time of a script entry with an
/// `after` or `when` trigger isn't known in advance.
pub struct Deadline {
    /// The earliest time at which the run can be graded: the exercise's `until` time, or `SETTLE_TIME` after the latest
    /// known action if that is later.
    settled_at: Micros,
    /// The longest delay that any script entry waits for after its predecessor.
    longest_delay: Micros,
    pending_entries: usize,
    last_entry_at: Micros,
    next_action: usize,
}

impl Deadline {
    /// Creates the grading deadline for a run that hasn't started yet and must last at least until `until`.
    pub fn new(until: Micros, run: &Recording) -> Deadline {
        let delays = run.scenario.script.iter().map(|entry| match entry.trigger {
            Trigger::After(_, delay) | Trigger::When(Condition::Quiet(delay)) => delay,
            Trigger::At(..) | Trigger::When(_) => 0,
        });
        Deadline {
            settled_at: until.max(last_action_time(run).saturating_add(SETTLE_TIME)),
            longest_delay: delays.max().unwrap_or(0),
            pending_entries: run.scenario.script.len(),
            last_entry_at: 0,
            next_action: 0,
        }
    }

    /// Postpones the grading deadline as needed for the actions that ran since the last call. Returns whether there
    /// were any.
    pub fn update(&mut self, simulation: &dyn Simulation) -> bool {
        let new_actions = &simulation.history().actions[self.next_action..];
        for action in new_actions {
            self.settled_at = self.settled_at.max(action.at + SETTLE_TIME);
            if action.initiator == Initiator::Script {
                self.pending_entries = self.pending_entries.saturating_sub(1);
                self.last_entry_at = action.at;
            }
        }
        self.next_action += new_actions.len();
        !new_actions.is_empty()
    }

    /// The simulated time at which the run ends, unless another script entry runs by then.
    pub fn time(&self) -> Micros {
        match self.pending_entries {
            0 => self.settled_at,
            _ => self.settled_at.max(self.last_entry_at.saturating_add(self.longest_delay)),
        }
    }

    /// Whether the run has an action after `MAX_DURATION`, and therefore can't be graded.
    pub fn is_too_late(&self) -> bool {
        self.time() > MAX_DURATION + SETTLE_TIME
    }
}
