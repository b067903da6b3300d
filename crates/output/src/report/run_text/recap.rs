//! Remembers what the outcome's rows need and the end of a run no longer shows.

use super::Row;
use conclave_engine::sim::Micros;
use conclave_text::{format_instant, format_number};

/// This many of the latest actions are listed.
const MAX_ACTIONS: usize = 6;

#[derive(Default)]
pub(super) struct Recap {
    actions: Vec<String>,
}

impl Recap {
    pub fn record_action(&mut self, at: Micros, text: &str) {
        self.actions.push(format!("{} ({} ms).", text.trim_end_matches('.'), format_instant(at)));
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
