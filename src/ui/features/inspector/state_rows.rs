//! The rows of a node's state that Inspect shows.

use conclave_engine::sim::{DisplayValue, Inspection, InspectorRow};

/// Single-decree Paxos runs as a log with one slot, which its rows don't mention.
pub fn state_rows(inspection: &Inspection) -> Vec<InspectorRow> {
    let mut rows = inspection.rows.clone();
    if let Some(acceptor) = inspection.acceptor.as_ref().filter(|acceptor| acceptor.is_single_decree) {
        rows.retain(|row| row.id != "commit");
        if let Some(row) = rows.iter_mut().find(|row| row.id == "accepted") {
            row.value = match &acceptor.first_stored {
                Some((ballot, value)) => DisplayValue::Text(format!("{ballot} {value}")),
                None => DisplayValue::Empty,
            };
        }
    }
    rows
}
