//! Counts the voters that a node can reach.

use conclave_engine::sim::{NodeSet, ProcessId, Simulation};

/// The number of running voters connected to `node` in both directions, including itself.
pub fn reachable_voters(sim: &dyn Simulation, node: ProcessId) -> usize {
    count_connected(sim, node, sim.members().voters, [true, true])
}

/// The number of running `voters`, including `node`, that it can send to (`outbound`), receive from (`inbound`) or both.
pub(crate) fn count_connected(
    sim: &dyn Simulation,
    node: ProcessId,
    voters: NodeSet,
    [outbound, inbound]: [bool; 2],
) -> usize {
    let is_up = |process: ProcessId| sim.node(process).is_up();
    let is_cut = |other: ProcessId| {
        outbound && sim.network().is_blocked(node, other) || inbound && sim.network().is_blocked(other, node)
    };
    voters.nodes().filter(|&other| other == node || is_up(other) && !is_cut(other)).count()
}

/// Whether a candidate cannot reach a quorum while another node leads one, so its election is irrelevant. Only outbound
/// links count: a candidate that can send but not receive still deposes the leader.
pub fn is_isolated_candidate(sim: &dyn Simulation, node: ProcessId) -> bool {
    let own = sim.members_of(node);
    sim.facts().has_followed_leader() && count_connected(sim, node, own.voters, [true, false]) < own.quorum()
}
