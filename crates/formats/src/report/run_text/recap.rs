//! Remembers what the outcome's rows need and the end of a run no longer shows.

use super::Row;
use conclave_engine::sim::{Micros, ProcessId, Simulation};
use conclave_text::headline::describe_violation;
use conclave_text::{Words, format_instant, format_number};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

/// This many of the latest actions are listed.
const MAX_ACTIONS: usize = 6;

#[derive(Default)]
pub(super) struct Recap {
    /// When and why each node last won.
    pub win_reasons: BTreeMap<ProcessId, String>,
    /// The first violation of each invariant, by its index. A conditional invariant forgets it once it holds again.
    pub violations: BTreeMap<usize, String>,
    actions: Vec<String>,
}

impl Recap {
    pub fn record_action(&mut self, at: Micros, text: &str) {
        self.actions.push(format!("{} ({} ms).", text.trim_end_matches('.'), format_instant(at)));
    }

    pub fn record_violations(&mut self, words: &Words, simulation: &dyn Simulation) {
        for (index, status) in simulation.invariants().iter().enumerate() {
            if let Entry::Vacant(entry) = self.violations.entry(index)
                && let Some(text) = describe_violation(words, simulation, status)
            {
                entry.insert(format!("{text} (First at {} ms.)", format_instant(simulation.now())));
            }
        }
    }

    /// The latest faults and commands.
    pub fn action_row(&self) -> Row {
        ("Recent actions", list(&self.actions))
    }
}

fn list(actions: &[String]) -> String {
    match actions.len().saturating_sub(MAX_ACTIONS) {
        0 => actions.join(" "),
        omitted => format!("({} left out.) {}", format_number(omitted as u64), actions[omitted..].join(" ")),
    }
}
