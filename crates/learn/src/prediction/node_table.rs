//! Tabulates the state of each node for paper, where a reader can't inspect a node or watch its timer.

use super::timeouts::{is_timeout_race, running_timeouts};
use crate::facts::floor_to_ms;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{CoordinationState, DisplayValue, Inspection, ProcessId, Simulation, Status};
use conclave_text::inspector::format_value;
use conclave_text::{Names, Words, format_duration, role_title, t};

const EMPTY_CELL: &str = "–";

/// A table of the nodes' state that accompanies a prediction question. It has one row per node, whose first cell is the
/// node's name.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NodeTable {
    pub headers: Vec<String>,
    pub rows: Vec<Vec<String>>,
}

impl NodeTable {
    /// The table for a run's current state. It omits the inspector rows in `omitted`, and columns that are empty.
    pub fn new(words: &Words, sim: &dyn Simulation, omitted: &[&str]) -> NodeTable {
        let nodes: Vec<ProcessId> = sim.topology().nodes().collect();
        let inspections: Vec<Inspection> = nodes.iter().map(|&node| sim.inspect_in_full(node)).collect();
        let state = |(&node, inspection): (&ProcessId, &Inspection)| {
            // A Kafka broker may still believe that it is in sync after the controller has removed it from the ISR.
            let is_in_sync = matches!(&inspection.coordination, Some(CoordinationState::Partition { in_sync, .. }) if in_sync.contains(&node));
            let role = match inspection.role_state.role {
                Role::Follower if is_in_sync => words.name("title", "follower"),
                _ => role_title(words, &inspection.role_state),
            };
            Some(match sim.node(node).status() {
                Status::Up => role,
                Status::Paused => t!("worksheet-state-paused", role),
                Status::Down => t!("worksheet-state-crashed").into(),
            })
        };
        let mut columns: Vec<(String, Vec<Option<String>>)> = vec![
            (t!("worksheet-column-node").into(), nodes.iter().map(|node| Some(node.to_string())).collect()),
            (t!("worksheet-column-state").into(), nodes.iter().zip(&inspections).map(state).collect()),
        ];
        let ids = deciding_rows(&inspections);
        for id in ids.iter().filter(|id| !omitted.contains(id)) {
            let cells = inspections.iter().map(|inspection| format_row(words, inspection, id));
            columns.push((words.name("row", id), cells.collect()));
        }
        if is_timeout_race(sim) && !omitted.contains(&"timeout") {
            let timeouts = running_timeouts(sim);
            let cell = |node: &ProcessId| {
                let timeout = timeouts.iter().find(|timeout| timeout.node == *node)?;
                Some(format_duration(floor_to_ms(timeout.remaining)))
            };
            columns.push((t!("worksheet-column-timeout").into(), nodes.iter().map(cell).collect()));
        }
        columns.retain(|(_, cells)| cells.iter().any(Option::is_some));
        let names = Names::from_sim(sim);
        let row = |index: usize| {
            columns.iter().map(|(_, cells)| names.apply(cells[index].as_deref().unwrap_or(EMPTY_CELL))).collect()
        };
        let rows = (0..nodes.len()).map(row).collect();
        NodeTable { headers: columns.into_iter().map(|(header, _)| header).collect(), rows }
    }

    pub(crate) fn add_column(&mut self, header: String, cells: impl Iterator<Item = String>) {
        self.headers.push(header);
        self.rows.iter_mut().zip(cells).for_each(|(row, cell)| row.push(cell));
    }
}

/// The IDs of the values that decide an election among these nodes. A crashed node lacks those that it kept in memory.
pub(super) fn deciding_rows(nodes: &[Inspection]) -> Vec<&'static str> {
    let fullest = nodes.iter().map(|node| &node.deciding).max_by_key(|values| values.len());
    fullest.into_iter().flatten().map(|(id, _)| *id).collect()
}

/// Formats the deciding value `id` for a table cell. `None` if it is missing or empty.
pub(super) fn format_row(words: &Words, inspection: &Inspection, id: &str) -> Option<String> {
    match &inspection.deciding.iter().find(|(other, _)| *other == id)?.1 {
        DisplayValue::Empty => None,
        DisplayValue::Numbers(numbers) if numbers.is_empty() => None,
        value => Some(format_value(words, value)).filter(|text| !text.is_empty()),
    }
}
