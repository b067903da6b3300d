//! Raft's lease reads, which limit the timeouts that a step can force.

use conclave_engine::sim::{FieldKind, ProcessId, Simulation, Value};

/// Whether a leader may be serving reads on the assumption that `node` won't time out yet.
pub(crate) fn backs_read_lease(sim: &dyn Simulation, node: ProcessId) -> bool {
    let reads = sim.setting_fields().iter().find(|field| field.id == "reads");
    let uses_lease = reads.is_some_and(|field| match (field.kind, sim.setting(node, field.key)) {
        (FieldKind::Choice(modes), Value::Choice(index)) => modes.get(usize::from(index)) == Some(&"lease"),
        _ => false,
    });
    let timer = sim.timer_names().iter().position(|&name| name == "heard");
    uses_lease && timer.is_some_and(|timer| sim.node(node).timer_due_at(timer as u8).is_some())
}
