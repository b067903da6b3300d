//! Who leads after an action, what that leadership rests on, and how much more could fail.

use crate::accounts::algorithms::setting;
use crate::accounts::failover::highest_id;
use crate::sim::facts::Standing;
use crate::sim::{CommitRule, CoordinationState, Node, NodeSet, ProcessId, Simulation, Value};

/// The algorithm's own rule for carrying on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Basis {
    /// The leader, or else the best-connected node, reaches this many of the `total` voters, counting itself.
    Majority {
        has: usize,
        needs: usize,
        total: usize,
    },
    InSync {
        isr: NodeSet,
        minimum: usize,
    },
    Standbys(NodeSet),
    /// A lease, a leader key or a session is enough.
    Service,
    /// No node that the leader reaches has a higher ID.
    HighestId,
    /// Custom code, or a leader that outranks its followers only by their consent.
    Unstated,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Situation {
    /// `None` while a failover is looking for one, and in single-decree Paxos.
    pub leader: Option<ProcessId>,
    pub basis: Basis,
    /// `None` unless the nodes replicate writes.
    pub can_commit: Option<bool>,
    pub voters: NodeSet,
    /// The running nodes that have no link to the leader or, where a service picks the leader, to that service.
    pub unreached: NodeSet,
    /// The other nodes that could take over. Where IDs decide, it is only the highest.
    pub successors: NodeSet,
    /// How many of the service's members work together, and how many it has, if it has several and misses some.
    pub service: Option<(usize, usize)>,
    /// The size of Kafka's ISR and its minimum, if it is below that.
    pub short_isr: Option<(usize, usize)>,
}

impl Situation {
    pub(super) fn of(sim: &dyn Simulation) -> Situation {
        let leader = current_leader(sim);
        let is_reached = |node: Node| match leader {
            _ if sim.has_service() => sim.facts().reaches_working_server(node.id()),
            Some(leader) => node.id() == leader || sim.network().is_linked(leader, node.id()),
            None => true,
        };
        Situation {
            leader,
            basis: basis(sim, leader),
            can_commit: sim.facts().writability().map(|it| it.can_commit()),
            voters: sim.members().voters,
            unreached: sim.nodes_where(|node| node.is_up() && !is_reached(node)),
            successors: leader.map(|leader| successors(sim, leader)).unwrap_or_default(),
            service: weakened_service(sim),
            short_isr: short_isr(sim),
        }
    }
}

/// The winner of the latest failover, for as long as it leads.
pub(super) fn current_leader(sim: &dyn Simulation) -> Option<ProcessId> {
    let failover = sim.accounts().latest_failover()?;
    let leads = |&node: &ProcessId| sim.node(node).is_leader() && sim.node(node).standing() != Standing::ReplacedLeader;
    let leader = if failover.is_stall { failover.previous } else { failover.ended.and(failover.winner()) }?;
    Some(leader).filter(leads).or(sim.leader().filter(leads))
}

/// Whether the nodes exchange messages with each other, and not only with a service.
pub(super) fn uses_peers(sim: &dyn Simulation) -> bool {
    !sim.has_service() || sim.replicates_writes()
}

fn basis(sim: &dyn Simulation, leader: Option<ProcessId>) -> Basis {
    let writes = sim.facts().writability().filter(|it| leader.is_some() && it.leader == leader);
    match writes.map(|it| (it.rule, it)) {
        Some((CommitRule::Majority, it)) => {
            Basis::Majority { has: it.has, needs: it.needs, total: it.has + it.absent.len() }
        }
        Some((CommitRule::InSync { isr, minimum, .. }, _)) => Basis::InSync { isr, minimum },
        Some((CommitRule::Standbys(standbys), _)) => Basis::Standbys(standbys),
        _ if sim.has_service() => Basis::Service,
        _ if sim.has_node_quorums() => {
            let members = sim.members();
            let reach = |node| (sim.node(node).connected_nodes() & members.voters).len();
            let has = leader.map_or_else(|| members.voters.nodes().map(reach).max().unwrap_or(0), reach);
            Basis::Majority { has, needs: members.quorum(), total: members.voters.len() }
        }
        _ if !sim.is_custom() && leader.is_some_and(|it| highest_id(sim, sim.node(it).connected_nodes()) == leader) => {
            Basis::HighestId
        }
        _ => Basis::Unstated,
    }
}

fn successors(sim: &dyn Simulation, leader: ProcessId) -> NodeSet {
    let others = sim.nodes_where(|node| node.id() != leader && sim.facts().can_compete(node.id()));
    if let Some(replication) = sim.replication() {
        let eligible = replication.replicas.iter().filter(|replica| replica.exclusion.is_none());
        return others & eligible.map(|replica| replica.node).collect();
    }
    match sim.service_record() {
        Some(CoordinationState::Partition { in_sync: nodes, .. } | CoordinationState::Queue { owners: nodes, .. }) => {
            others & nodes.into_iter().collect()
        }
        None if !sim.has_node_quorums() && !sim.is_custom() => highest_id(sim, others).into_iter().collect(),
        _ => others,
    }
}

fn weakened_service(sim: &dyn Simulation) -> Option<(usize, usize)> {
    let topology = sim.topology();
    let works = |&server: &ProcessId| sim.node(server).is_up() && sim.node(server).reaches_service();
    let (available, total) = match sim.service_quorum() {
        Some(quorum) => (quorum.available, quorum.total),
        None => (topology.servers().filter(works).count(), topology.servers.into()),
    };
    (total > 1 && available < total).then_some((available, total))
}

fn short_isr(sim: &dyn Simulation) -> Option<(usize, usize)> {
    let CoordinationState::Partition { in_sync, .. } = sim.service_record()? else { return None };
    let Value::Count(minimum) = setting(sim, "min_insync")? else { return None };
    Some((in_sync.len(), minimum as usize)).filter(|(has, needs)| has < needs)
}
