//! Captures the link delays and timeouts that differ from the rest of the cluster's, and words a node's own timeout.

use super::Context;
use super::notes::Note;
use conclave_engine::sim::{Micros, ProcessId, Simulation, Value};
use conclave_formats::timeout_field;
use conclave_text::{format_exact_range, t};

/// The bounds of a one-way delay.
pub type Delay = (Micros, Micros);

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct CustomTiming {
    pub default_delay: Delay,
    /// Each directed link whose delay isn't the default, as (from, to, delay), in ascending order.
    pub delays: Vec<(ProcessId, ProcessId, Delay)>,
    /// The nodes whose timeout most of the others don't share.
    pub timeouts: Vec<(ProcessId, Value)>,
}

impl CustomTiming {
    pub fn from_sim(sim: &dyn Simulation) -> CustomTiming {
        let network = sim.network();
        let (default_delay, mut delays) = (network.config.latency, Vec::new());
        for from in sim.topology().processes() {
            let links =
                sim.topology().processes().filter(|&to| to != from).map(|to| (from, to, network.latency(from, to)));
            delays.extend(links.filter(|link| link.2 != default_delay));
        }
        CustomTiming { default_delay, delays, timeouts: own_timeouts(sim) }
    }

    pub fn delay(&self, from: ProcessId, to: ProcessId) -> Delay {
        let index = self.delays.partition_point(|link| (link.0, link.1) < (from, to));
        self.delays.get(index).filter(|link| (link.0, link.1) == (from, to)).map_or(self.default_delay, |link| link.2)
    }
}

fn own_timeouts(sim: &dyn Simulation) -> Vec<(ProcessId, Value)> {
    let Some(field) = timeout_field(sim.setting_fields()) else { return Vec::new() };
    let mut timeouts: Vec<_> = sim.topology().nodes().map(|node| (node, sim.setting(node, field.key))).collect();
    let is_usual = |value: &Value| 2 * timeouts.iter().filter(|other| other.1 == *value).count() > timeouts.len();
    let usual = timeouts.iter().map(|timeout| timeout.1).find(is_usual);
    timeouts.retain(|timeout| Some(timeout.1) != usual);
    // Many scenarios give one node an earlier range only to make it the first leader.
    if let [(node, Value::Range(low, high))] = timeouts[..]
        && low != high
        && sim.facts().tenures().first().is_some_and(|tenure| tenure.process == node)
    {
        timeouts.clear();
    }
    timeouts
}

pub(super) fn format_timeout(timeout: Value) -> String {
    match timeout {
        Value::Range(low, high) => format_exact_range((low, high)),
        Value::Duration(time) => format_exact_range((time, time)),
        Value::Count(count) => t!("stage-timeout-ticks", count),
        _ => String::new(),
    }
}

/// Next to the board, the logs are the subject, and a single timeout only picks the first candidate.
pub(super) fn shows_timeouts(context: Context) -> bool {
    context.options.is_full_stage() && (context.layout.board.is_none() || context.state.timing.timeouts.len() > 1)
}

/// Adds the node's own timeout, if it has one, as the second of its `notes`. Vote boxes leave room for only one line,
/// which the timeout then shares.
pub(super) fn add_timeout_note(context: Context, process: ProcessId, has_vote_boxes: bool, notes: &mut Vec<Note>) {
    let timeout = context.state.timing.timeouts.iter().find(|timeout| timeout.0 == process);
    let Some(&(_, timeout)) = timeout.filter(|_| shows_timeouts(context)) else { return };
    let time = format_timeout(timeout);
    let note = t!("stage-note-timeout", time);
    match notes.first_mut().filter(|_| has_vote_boxes) {
        Some(tally) => {
            let short_versions = tally.iter().skip(usize::from(tally.len() > 1));
            *tally = short_versions.map(|votes| format!("{votes}, {note}")).chain([note.clone(), time]).collect();
        }
        None => notes.insert(notes.len().min(1), vec![note, time]),
    }
}
