//! Reads the current state of a run for the narrators of algorithms that rely on a service.

use conclave_engine::sim::{Event, ProcessId, Simulation};

/// The lease service or the Kafka controller.
pub(super) const SERVICE: ProcessId = ProcessId::Server(1);

/// How far back to look for the steps of a handover in progress.
const RECENT_EVENTS: usize = 256;

/// Whether `node` is running and has not yet acted as leader in the epoch or lease numbered `term`.
pub(super) fn has_yet_to_lead(sim: &dyn Simulation, node: ProcessId, term: u64) -> bool {
    let mut own_tenures = sim.facts().tenures().iter().filter(|tenure| tenure.process == node);
    sim.node(node).is_up() && !own_tenures.any(|tenure| tenure.term.is_some_and(|led| led.number == term))
}

/// The latest events, newest first.
pub(super) fn recent_events(sim: &dyn Simulation) -> impl Iterator<Item = &Event> {
    let history = sim.history();
    (history.first()..history.end()).rev().take(RECENT_EVENTS).map_while(move |id| history.event(id))
}
