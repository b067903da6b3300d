//! Picks random targets for faults, with a bias toward leaders and candidates.

use crate::sim::cluster::term_and_role::Role;
use crate::sim::{FlightState, Kernel, MessageSelector, Pcg, ProcessId, Target};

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
    pick(&kernel.topology.processes().collect::<Vec<_>>(), rng)
}

/// A process's role, or `None` if it is crashed or paused.
fn running_role(kernel: &Kernel, process: ProcessId) -> Option<Role> {
    kernel.is_up(process).then(|| kernel.role_states[kernel.topology.slot(process)].role)
}

/// Picks a running process. Half of the draws are limited to leaders and candidates.
pub(super) fn pick_victim(kernel: &Kernel, rng: &mut Pcg) -> Option<ProcessId> {
    let is_contender = |node| running_role(kernel, node).is_some_and(|role| role != Role::Follower);
    let picked = if rng.bernoulli(500_000) { pick_node(kernel, rng, is_contender) } else { pick_process(kernel, rng) };
    picked.filter(|&process| kernel.is_up(process))
}

/// Randomly returns either all running leaders or just one, which falls back to any running node if there is no leader.
pub(super) fn pick_leaders(kernel: &Kernel, rng: &mut Pcg) -> Vec<ProcessId> {
    let is_leader = |node| kernel.leadership.running().contains(node);
    if rng.bernoulli(500_000) {
        return kernel.topology.nodes().filter(|&process| is_leader(process)).collect();
    }
    let picked = pick_node(kernel, rng, is_leader).or_else(|| pick_node(kernel, rng, |node| kernel.is_up(node)));
    picked.into_iter().collect()
}

/// Picks a nonempty proper subset of the nodes.
pub(super) fn pick_subset(kernel: &Kernel, rng: &mut Pcg) -> Vec<Target> {
    let mask = rng.between(1, ((1 << kernel.topology.nodes) - 2).max(1));
    kernel.topology.nodes().filter(|node| mask >> (node.number() - 1) & 1 == 1).map(Target::Process).collect()
}

/// Picks a message in flight and returns a selector for its kind and link.
pub(super) fn pick_in_flight(kernel: &Kernel, rng: &mut Pcg) -> Option<MessageSelector> {
    let in_flight = kernel.flights.iter().filter(|flight| flight.state == FlightState::InFlight);
    let message = pick(&in_flight.map(|flight| &flight.message).collect::<Vec<_>>(), rng)?;
    let (from, to) = (Some(Target::Process(message.from)), Some(Target::Process(message.to)));
    Some(MessageSelector::Matching { kind: Some(message.kind), from, to })
}
