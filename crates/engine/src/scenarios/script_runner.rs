//! Executes a script during a run, tracking which entries are due and which are waiting for a condition.

use super::condition::Condition;
use super::script::{Entry, Trigger};
use crate::sim::journal::Mark;
use crate::sim::{Changes, Initiator, Micros, Simulation, StreamKind, process_stream};
use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::sync::Arc;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum EntryState {
    /// The script entry is waiting for its time, or for the entry before it.
    Pending,
    /// The script entry has been waiting for its `when` condition since the step in which the previous entry ran.
    Armed { since: Mark },
    /// The entry ran at this time. `tenures` is the number of leadership periods that had started by then.
    Ran { at: Micros, tenures: usize },
}

#[derive(Clone, Debug)]
pub struct ScriptRunner {
    script: Arc<[Entry]>,
    seed: u64,
    states: Vec<EntryState>,
    /// The entries that wait for a fixed time, as (time, index).
    timed: BinaryHeap<Reverse<(Micros, usize)>>,
    /// The indexes of the entries that are waiting for their `when` condition to hold, in order.
    armed: Vec<usize>,
    /// The earliest time at which an entry is due, and the first such entry.
    next_due: Option<(Micros, usize)>,
    /// When a process last changed its role, term, leader or status (up, paused or down). Receiving a fencing token
    /// does not count.
    last_change: Micros,
}

impl ScriptRunner {
    pub fn new(script: &[Entry], seed: u64) -> ScriptRunner {
        let states = vec![EntryState::Pending; script.len()];
        let mut runner = ScriptRunner {
            script: script.into(),
            seed,
            states,
            timed: BinaryHeap::new(),
            armed: Vec::new(),
            next_due: None,
            last_change: 0,
        };
        runner.restart(seed);
        runner
    }

    /// Restarts the script with a new seed.
    pub(crate) fn restart(&mut self, seed: u64) {
        (self.seed, self.last_change) = (seed, 0);
        self.states.fill(EntryState::Pending);
        self.timed.clear();
        self.armed.clear();
        for index in 0..self.script.len() {
            if let Trigger::At(low, high) = self.script[index].trigger {
                self.timed.push(Reverse((self.sample_time(index, low, high), index)));
            }
        }
        self.schedule(0, Mark::default());
        self.update_next_due();
    }

    /// The index of the first waiting script entry whose condition holds. The caller must run it immediately.
    pub(crate) fn triggered_entry(&self, simulation: &dyn Simulation) -> Option<usize> {
        self.armed.iter().copied().find(|&index| match (self.states[index], self.script[index].trigger) {
            (EntryState::Armed { since }, Trigger::When(Condition::Transition(kind, nodes))) => {
                simulation.facts().awaited_transition(kind, nodes, since).is_some()
            }
            (EntryState::Armed { .. }, Trigger::When(condition)) => {
                let (tenures, since) = self.anchor(index);
                condition.holds_since(simulation, tenures, since)
            }
            _ => false,
        })
    }

    /// The earliest known time at which an entry is due.
    pub(crate) fn next_due(&self) -> Option<Micros> {
        self.next_due.map(|(at, _)| at)
    }

    /// The index of the first script entry that is due at `next_due`.
    pub(crate) fn due_entry(&self) -> Option<usize> {
        self.next_due.map(|(_, index)| index)
    }

    /// Whether no entry is waiting for a condition, so that none can run before `next_due`.
    pub(crate) fn is_time_driven(&self) -> bool {
        self.armed.is_empty()
    }

    /// Injects the action of script entry `index`, schedules the next entry and returns what the action changed. The
    /// entry must be the `triggered_entry` or the `due_entry`.
    pub(crate) fn run(&mut self, index: usize, simulation: &mut dyn Simulation) -> Changes {
        let tenures = simulation.facts().tenures().len();
        let mark = Mark { at: simulation.now(), event: simulation.event_count() };
        let changes = simulation.inject(Initiator::Script, &self.script[index].action);
        if let EntryState::Armed { .. } = self.states[index] {
            self.armed.retain(|&armed| armed != index);
        } else {
            self.timed.pop();
        }
        self.states[index] = EntryState::Ran { at: simulation.now(), tenures };
        self.observe(&changes, simulation.now());
        self.schedule(index + 1, mark);
        self.update_next_due();
        changes
    }

    /// Records when a role or process status last changed, for `Condition::Quiet`. Call this after every step and
    /// action.
    pub(crate) fn observe(&mut self, changes: &Changes, now: Micros) {
        if changes.leadership {
            self.last_change = now;
            if !self.armed.is_empty() {
                self.update_next_due();
            }
        }
    }

    /// Sets the due time of a script entry whose predecessor has just run, or makes it wait for its condition.
    fn schedule(&mut self, index: usize, previous: Mark) {
        let Some(entry) = self.script.get(index) else { return };
        match entry.trigger {
            Trigger::At(..) => {}
            Trigger::After(low, high) => {
                let at = previous.at.saturating_add(self.sample_time(index, low, high));
                self.timed.push(Reverse((at, index)));
            }
            Trigger::When(_) => {
                self.states[index] = EntryState::Armed { since: previous };
                self.armed.insert(self.armed.partition_point(|&armed| armed < index), index);
            }
        }
    }

    /// Draws a time in `low..=high` for script entry `index`. Each entry has its own random stream, so adding an entry
    /// does not change the times of earlier ones.
    fn sample_time(&self, index: usize, low: Micros, high: Micros) -> Micros {
        process_stream(self.seed, StreamKind::Script, index as u16).between(low, high)
    }

    /// When the waiting entry `index` is due, if it waits for the cluster to be quiet.
    fn quiet_at(&self, index: usize) -> Option<Micros> {
        match (self.states[index], self.script[index].trigger) {
            (EntryState::Armed { since }, Trigger::When(Condition::Quiet(duration))) => {
                Some(since.at.max(self.last_change).saturating_add(duration))
            }
            _ => None,
        }
    }

    fn update_next_due(&mut self) {
        let quiet = self.armed.iter().filter_map(|&index| Some((self.quiet_at(index)?, index)));
        let timed = self.timed.peek().map(|&Reverse(due)| due);
        self.next_due = quiet.chain(timed).min().filter(|&(at, _)| at < Micros::MAX);
    }

    /// Number of leadership periods that had started when the last `at` or `when` entry before `index` ran, and the
    /// time at which it ran.
    fn anchor(&self, index: usize) -> (usize, Option<Micros>) {
        let anchor = (0..index).rev().find(|&earlier| !matches!(self.script[earlier].trigger, Trigger::After(..)));
        match anchor.map(|anchor| self.states[anchor]) {
            Some(EntryState::Ran { at, tenures }) => (tenures, Some(at)),
            _ => (0, None),
        }
    }
}
