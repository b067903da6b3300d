//! The rows of `run --text` about a replicated database.

use super::Row;
use conclave_engine::sim::{Exclusion, NodeSet, Promotion, Simulation};
use conclave_text::headline::describe_replication;
use conclave_text::{format_node_set, with_names};

/// Empty unless the nodes are a database.
pub(super) fn database_rows(sim: &dyn Simulation) -> Vec<Row> {
    let Some(state) = sim.replication() else { return Vec::new() };
    let mut rows = Vec::from_iter(describe_replication(sim).map(|text| ("Replication", text)));
    let diverged: NodeSet = state.databases.iter().filter(|one| one.is_diverged).map(|one| one.node).collect();
    if !diverged.is_empty() {
        let text = format!("{} can't follow the primary until rewound (use_pg_rewind)", format_node_set(diverged));
        rows.push(("Diverged timeline", with_names(sim, text)));
    }
    rows.extend(data_loss_row(sim));
    rows
}

/// Whether the database lost acknowledged writes. `None` unless the nodes are a database.
pub(super) fn data_loss_row(sim: &dyn Simulation) -> Option<Row> {
    let state = sim.replication()?;
    let has_clients = sim.facts().app().is_some() || !sim.facts().writes().requests.is_empty();
    let losses = if state.replicas.iter().all(|replica| replica.exclusion == Some(Exclusion::NoData)) {
        "all were lost, because every disk was wiped"
    } else if state.promotions.iter().any(|promotion| promotion.winner.is_diverged() && promotion.loses_writes()) {
        "some were lost when a node with a diverged timeline was promoted"
    } else if state.promotions.iter().any(|promotion| promotion.lost_bytes > 0) {
        "some were lost in a failover"
    } else if has_clients {
        // Their own rows say what was lost.
        return None;
    } else if state.promotions.iter().any(Promotion::loses_writes) {
        "any that a replaced primary didn't replicate are lost"
    } else {
        "none lost"
    };
    Some((if has_clients { "Other clients' writes" } else { "Acknowledged writes" }, losses.into()))
}
