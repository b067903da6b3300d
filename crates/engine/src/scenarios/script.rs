//! Scripts: actions that are scheduled before the run starts.

use super::condition::Condition;
use crate::sim::facts::TransitionKind;
use crate::sim::{Fault, Micros};

/// When a script entry runs. Times are drawn uniformly from an inclusive range, using the entry's own random stream.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Trigger {
    /// Runs a script entry at a random absolute time in (earliest, latest), independently of other entries.
    At(Micros, Micros),
    /// Runs a script entry a random delay in (min, max) after the previous entry, or after the start if first.
    After(Micros, Micros),
    /// Runs a script entry as soon as the previous entry has run and the given condition holds.
    When(Condition),
}

impl Trigger {
    /// The kind of transition that it waits for.
    pub fn transition(self) -> Option<TransitionKind> {
        if let Trigger::When(Condition::Transition(kind, _)) = self { Some(kind) } else { None }
    }
}

/// One action in a script, with its trigger.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Entry {
    pub trigger: Trigger,
    pub action: Fault,
}

impl Entry {
    pub fn at(at: Micros, action: Fault) -> Entry {
        Entry { trigger: Trigger::At(at, at), action }
    }

    pub fn after(delay: Micros, action: Fault) -> Entry {
        Entry { trigger: Trigger::After(delay, delay), action }
    }

    pub fn when(condition: Condition, action: Fault) -> Entry {
        Entry { trigger: Trigger::When(condition), action }
    }
}
