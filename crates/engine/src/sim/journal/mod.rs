//! The evidence from which a run is explained. The simulator records each cause where it acts, and blames no fault for a failover.
//!
//! - An [`Impairment`] or a [`Loss`] says what an action did to a process or to its messages.
//! - A [`Reaction`] says how a node changed its role, and what prompted that.
//!
//! The journal rewinds with the run, and stays empty in a run without a history.

mod detection;
mod impairments;
mod interference;
mod reactions;

pub use detection::{Detection, FailoverRules, Means};
pub use impairments::{Effect, Impairment, Loss};
pub(in crate::sim) use interference::ConfigKey;
pub use reactions::Reaction;

use super::{Action, EventId, Kernel, Micros, ProcessId, Simulation, Term};
use std::any::Any;
use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, OnceLock};

/// The journal keeps this many reactions, and as many losses and reversals.
const MAX_ENTRIES: usize = 256;

/// The step in which something happened.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct Mark {
    pub at: Micros,
    /// The step's first event.
    pub event: EventId,
}

impl Mark {
    pub(crate) fn now(sim: &dyn Simulation) -> Mark {
        sim.kernel().mark()
    }
}

/// An action that took effect. Roles such as `leader` are replaced by the nodes that held them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct InjectedFault {
    pub mark: Mark,
    /// Its position among the history's actions.
    pub index: usize,
    pub action: Action,
}

/// The action behind a piece of evidence. `None` stands for the scenario's own packet loss and random pauses.
pub type Culprit = Option<Arc<InjectedFault>>;

#[derive(Clone, Debug, Default)]
pub struct Journal {
    /// The latest action, unless it failed.
    pub(in crate::sim) action: Culprit,
    impairments: BTreeMap<(ProcessId, ProcessId), Vec<Impairment>>,
    /// In the order in which they would have arrived.
    losses: VecDeque<Loss>,
    reactions: VecDeque<Reaction>,
    /// The action that last changed each setting.
    configured_by: BTreeMap<ConfigKey, Culprit>,
    /// The actions that have undone a setting or a standing drop or delay, each with the step of that fault.
    reversals: VecDeque<(Mark, Arc<InjectedFault>)>,
    detection: Option<Detection>,
    /// The leader on the service's record.
    holder: Option<(ProcessId, Term)>,
}

fn append<T>(entries: &mut VecDeque<T>, entry: T) {
    if entries.len() == MAX_ENTRIES {
        entries.pop_front();
    }
    entries.push_back(entry);
}

/// # Evidence
impl dyn Simulation {
    /// What each action has done, and how the nodes have reacted.
    pub fn journal(&self) -> &Journal {
        &self.kernel().facts.journal
    }

    /// The action that the latest step applied.
    pub fn current_action(&self) -> Culprit {
        self.kernel().current_action()
    }
}

impl Kernel {
    fn mark(&self) -> Mark {
        Mark { at: self.now, event: self.step_event() }
    }

    pub(in crate::sim) fn current_action(&self) -> Culprit {
        self.facts.journal.action.as_ref().filter(|action| action.mark == self.mark()).cloned()
    }
}

/// Reads the journal as it grows, on behalf of a higher layer. A reader rewinds with the run, and can't change it.
pub trait Reader: Send + Sync {
    /// Called after each step that isn't routine. Returns `true` to be called after routine steps too.
    fn read(&mut self, sim: &dyn Simulation) -> bool;
    fn findings(&self) -> &dyn Any;
    fn duplicate(&self) -> Box<dyn Reader>;
}

/// Creates the reader that follows a run from its first action on. The web app loads it after the first screen.
pub(crate) static ACTION_READER: OnceLock<fn() -> Box<dyn Reader>> = OnceLock::new();

// As a supertrait, `Debug` would link the formatting of every account into the web app's first load.
impl std::fmt::Debug for dyn Reader {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("Reader")
    }
}

impl Clone for Box<dyn Reader> {
    fn clone(&self) -> Self {
        self.duplicate()
    }
}
