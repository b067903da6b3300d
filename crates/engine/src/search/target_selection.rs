//! Picks random targets for faults, with a bias toward leaders and candidates.

use crate::sim::checks::leadership_metrics::Status;
use crate::sim::cluster::process_id::ProcessId;
use crate::sim::cluster::term_and_role::Role;
use crate::sim::faults::{MessageSelector, Target};
use crate::sim::kernel::Kernel;
use crate::sim::network::in_flight::FlightState;
use crate::sim::rng::Pcg;

pub(super) fn pick<T: Copy>(candidates: &[T], rng: &mut Pcg) -> Option<T> {
    let last = candidates.len().checked_sub(1)?;
    Some(candidates[rng.between(0, last as u64) as usize])
}

/// Picks a node that satisfies `predicate`.
pub(super) fn pick_node(kernel: &Kernel, rng: &mut Pcg, predicate: impl Fn(ProcessId) -> bool) -> Option<ProcessId> {
    let candidates: Vec<ProcessId> = kernel.topology.nodes().filter(|&process| predicate(process)).collect();
    pick(&candidates, rng)
}

/// Picks a node or a server of the coordination service.
pub(super) fn pick_process(kernel: &Kernel, rng: &mut Pcg) -> Option<ProcessId> {
    let candidates: Vec<ProcessId> =
        (0..kernel.topology.process_count()).map(|slot| kernel.topology.process_at(slot)).collect();
    pick(&candidates, rng)
}

/// Picks a running process. Half of the draws are limited to leaders and candidates.
pub(super) fn pick_victim(kernel: &Kernel, rng: &mut Pcg) -> Option<ProcessId> {
    let is_up = |process: ProcessId| kernel.statuses[kernel.topology.slot(process)] == Status::Up;
    let is_contender =
        |process: ProcessId| is_up(process) && kernel.role_states[kernel.topology.slot(process)].role != Role::Follower;
    let picked = if rng.bernoulli(500_000) { pick_node(kernel, rng, is_contender) } else { pick_process(kernel, rng) };
    picked.filter(|&process| is_up(process))
}

/// Returns either all running leaders or one of them. The single pick falls back to any running node.
pub(super) fn pick_leaders(kernel: &Kernel, rng: &mut Pcg) -> Vec<ProcessId> {
    let is_up = |process: ProcessId| kernel.statuses[kernel.topology.slot(process)] == Status::Up;
    let is_leader =
        |process: ProcessId| is_up(process) && kernel.role_states[kernel.topology.slot(process)].role == Role::Leader;
    if rng.bernoulli(500_000) {
        return kernel.topology.nodes().filter(|&process| is_leader(process)).collect();
    }
    pick_node(kernel, rng, is_leader).or_else(|| pick_node(kernel, rng, is_up)).into_iter().collect()
}

/// Picks a nonempty proper subset of the nodes.
pub(super) fn pick_subset(kernel: &Kernel, rng: &mut Pcg) -> Vec<Target> {
    let nodes = u64::from(kernel.topology.nodes);
    let mask = rng.between(1, ((1 << nodes) - 2).max(1));
    (0..nodes)
        .filter(|node| mask >> node & 1 == 1)
        .map(|node| Target::Process(ProcessId::Node(node as u8 + 1)))
        .collect()
}

/// Picks a message in flight and returns a selector for its kind and link.
pub(super) fn pick_in_flight(kernel: &Kernel, rng: &mut Pcg) -> Option<MessageSelector> {
    let in_flight = kernel.flights.iter().filter(|flight| flight.state == FlightState::InFlight);
    let messages: Vec<_> =
        in_flight.map(|flight| (flight.message.kind, flight.message.from, flight.message.to)).collect();
    let (kind, from, to) = pick(&messages, rng)?;
    Some(MessageSelector::Matching {
        kind: Some(kind),
        from: Some(Target::Process(from)),
        to: Some(Target::Process(to)),
    })
}
