//! The rows of a node's state that Inspect shows.

use conclave_engine::sim::{DisplayValue, Inspection, InspectorRow};

/// Single-decree Paxos runs as a log with one slot, which its rows don't mention.
pub fn state_rows(inspection: &Inspection) -> Vec<InspectorRow> {
    let mut rows = inspection.rows.clone();
    if inspection.acceptor.as_ref().is_some_and(|acceptor| acceptor.is_single_decree) {
        rows.retain(|row| row.id != "commit");
        for row in &mut rows {
            if let ("accepted", DisplayValue::Text(text)) = (row.id, &row.value) {
                row.value =
                    text.split_once(": ").map_or(DisplayValue::Empty, |(_slot, rest)| DisplayValue::Text(rest.into()));
            }
        }
    }
    rows
}
