//! Evaluates where a cluster's voters are: which region failures it survives, and how long a commit takes.

use crate::sim::{CompactSort, Micros, NodeSet, ProcessId, Region, Simulation};

/// The network time from a leader sending an entry until a majority of the voters has acknowledged it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RoundTrip {
    pub shortest: Micros,
    pub longest: Micros,
    /// The node whose reply completes the majority in the longest case. The leader itself, if it is the only voter.
    pub last_to_reply: ProcessId,
}

/// What the loss of one region means for the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RegionLoss {
    Tolerated,
    /// Too few nodes remain to elect a leader.
    NoQuorum,
    /// The coordination service loses its majority.
    NoService,
    /// The service loses its majority, but failsafe mode keeps the primary running.
    NoFailover,
    /// None of the remaining nodes may lead.
    NoCandidate,
    /// Fewer nodes remain than this minimum for a write.
    TooFewReplicas(u64),
}

/// Each region, with whether the cluster can still have a leader that accepts writes if that region alone fails.
pub fn survives_region_failures(sim: &dyn Simulation) -> Vec<(&Region, bool)> {
    let regions = sim.labels().regions.iter();
    regions
        .map(|region| (region, matches!(region_loss(sim, region), RegionLoss::Tolerated | RegionLoss::NoFailover)))
        .collect()
}

/// What happens if `region` alone fails. Ignores current faults, but goes by the current members and synchronous
/// standby. Members of the service that are in no region are assumed to stay up.
pub fn region_loss(sim: &dyn Simulation, region: &Region) -> RegionLoss {
    let rest = NodeSet::up_to(sim.topology().nodes) - region.nodes;
    let live = sim.topology().nodes().find(|&node| !sim.node(node).is_down() && sim.members_of(node) == sim.members());
    let has_quorum = match live {
        Some(node) => sim.has_election_quorum(node, rest),
        None => !sim.has_node_quorums() || sim.members().is_majority(rest),
    };
    let has_candidate = match sim.replication() {
        Some(replication) => !replication.successors(rest).is_empty(),
        None => sim.has_node_quorums() || rest.nodes().any(|node| sim.election_requirements(node).may_lead),
    };
    let min_nodes = sim.election_requirements(ProcessId::Node(1)).min_nodes.min(sim.topology().nodes.into());
    if !region.members.is_empty() && 2 * region.members.len() >= sim.labels().service_size(sim.topology()).into() {
        // Failsafe mode needs an answer from every replica.
        let carries_on = region.nodes.is_empty() && sim.replication().is_some_and(|state| state.has_failsafe);
        if carries_on { RegionLoss::NoFailover } else { RegionLoss::NoService }
    } else if rest.is_empty() || !has_quorum {
        RegionLoss::NoQuorum
    } else if !has_candidate {
        RegionLoss::NoCandidate
    } else if (rest.len() as u64) < min_nodes {
        RegionLoss::TooFewReplicas(min_nodes)
    } else {
        RegionLoss::Tolerated
    }
}

/// The round trip that a commit by `leader` needs, given the current faults and without disk writes. `None` if it can't
/// reach a majority, or if the algorithm's nodes don't form quorums.
pub fn commit_round_trip(sim: &dyn Simulation, leader: ProcessId) -> Option<RoundTrip> {
    majority_round_trip(sim, leader, sim.node(leader).connected_nodes()).filter(|_| sim.has_node_quorums())
}

/// The round trip from `node` to the nearest majority of the voters among `available`.
pub(super) fn majority_round_trip(sim: &dyn Simulation, node: ProcessId, available: NodeSet) -> Option<RoundTrip> {
    let completing_reply = |bound: fn((Micros, Micros)) -> Micros| {
        let one_way = |from, to| if from == to { 0 } else { bound(sim.network().latency(from, to)) };
        let mut replies: Vec<_> =
            available.nodes().map(|peer| (one_way(node, peer) + one_way(peer, node), peer)).collect();
        replies.sort_compactly();
        let mut replied = NodeSet::default();
        replies.into_iter().find(|&(_, peer)| replied.insert(peer) && sim.members().is_majority(replied))
    };
    let (longest, last_to_reply) = completing_reply(|(_, high)| high)?;
    Some(RoundTrip { shortest: completing_reply(|(low, _)| low)?.0, longest, last_to_reply })
}
