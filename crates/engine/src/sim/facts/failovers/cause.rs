//! What went wrong with a leader, and which faults did it.

use super::fault_log::{FaultLog, between};
use super::injected_faults::Faults;
use crate::sim::facts::StepDownCause;
use crate::sim::{Node, NodeSet, ProcessId, Simulation};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cause {
    pub problem: Problem,
    /// The actions that brought it about. Empty if it happened by itself, as with the scenario's packet loss.
    pub faults: Faults,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Problem {
    /// The cluster starts without a leader.
    Startup,
    Crashed,
    Paused,
    /// Its agent is paused, while its database keeps working.
    Frozen,
    /// It is connected to only `reached` of the `total` voters, counting itself.
    NoQuorum {
        reached: usize,
        total: usize,
    },
    /// Its messages have no way to these followers, in an algorithm without quorums.
    CutOff(NodeSet),
    /// It can't reach a majority of the service.
    NoService,
    /// It is connected to this other leader again, in an algorithm without terms.
    Rival(ProcessId),
    /// An operator asked it to give way.
    Handover,
    /// The voters have changed.
    Reconfigured,
    /// An operator made this node start an election.
    Forced(ProcessId),
    /// This node has started, and claims the leadership.
    Joined(ProcessId),
    /// This node timed out while it was cut off, and has brought its election back.
    Returned(ProcessId),
    /// This node has resumed, and passed on the messages of an earlier election.
    Outdated(ProcessId),
    /// The leader was running, but this process didn't hear from it in time.
    Unheard(ProcessId, Silence),
    /// The leader was running, but didn't get its replies in time.
    Unanswered(Silence),
    /// The controller prefers another broker.
    NotPreferred,
    /// It stepped down, and the trail ends there.
    SteppedDown(StepDownCause),
    /// It lost its place, and nothing shows why.
    Displaced,
}

/// Why messages didn't arrive in time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Silence {
    Cut,
    /// This process was paused or down.
    Stopped(ProcessId),
    /// This many were dropped or lost at random.
    Lost(usize),
    /// A connection with packet loss had to retransmit them.
    Retransmitted,
    /// None was lost.
    Late,
}

impl Problem {
    /// Its ID in the JSON summary and in the catalogs.
    pub fn id(self) -> &'static str {
        match self {
            Problem::Startup => "startup",
            Problem::Crashed => "crashed",
            Problem::Paused => "paused",
            Problem::Frozen => "frozen",
            Problem::NoQuorum { .. } => "no_quorum",
            Problem::CutOff(_) => "cut_off",
            Problem::NoService => "no_service",
            Problem::Rival(_) => "rival",
            Problem::Handover => "handover",
            Problem::Reconfigured => "reconfigured",
            Problem::Forced(_) => "forced",
            Problem::Joined(_) => "joined",
            Problem::Returned(_) => "returned",
            Problem::Outdated(_) => "outdated",
            Problem::Unheard(..) => "unheard",
            Problem::Unanswered(_) => "unanswered",
            Problem::NotPreferred => "not_preferred",
            Problem::SteppedDown(_) => "stepped_down",
            Problem::Displaced => "displaced",
        }
    }

    /// What the current state shows to be wrong with `leader`, before any node notices.
    pub(super) fn of(sim: &dyn Simulation, leader: ProcessId) -> Option<Problem> {
        let node = sim.node(leader);
        if node.is_down() {
            Some(Problem::Crashed)
        } else if node.is_paused() {
            Some(if node.is_agent_frozen() { Problem::Frozen } else { Problem::Paused })
        } else if sim.has_service() {
            (!reaches_working_server(sim, leader)).then_some(Problem::NoService)
        } else if sim.has_node_quorums() {
            let voters = sim.members_of(leader).voters;
            let reached = (node.connected_nodes() & voters).len();
            (!node.reaches_quorum()).then_some(Problem::NoQuorum { reached, total: voters.len() })
        } else {
            let cut_off = cut_off_from(sim, leader);
            let rivals = sim.facts().running_leaders() & (node.connected_nodes() - leader.into());
            if cut_off.is_empty() { rivals.nodes().next().map(Problem::Rival) } else { Some(Problem::CutOff(cut_off)) }
        }
    }
}

/// Whether `node` is linked to a server that is part of a majority. One such server keeps a session alive.
pub(super) fn reaches_working_server(sim: &dyn Simulation, node: ProcessId) -> bool {
    let mut servers = sim.topology().servers().map(|server| sim.node(server));
    servers.any(|server| server.is_up() && server.reaches_service() && sim.network().is_linked(node, server.id()))
}

/// The followers that `leader` can't reach, and the nodes without a running leader that no leader reaches.
fn cut_off_from(sim: &dyn Simulation, leader: ProcessId) -> NodeSet {
    let leaders = sim.facts().running_leaders();
    let reached_by_any = within_reach(sim, leaders);
    let depends_on_leader = |node: Node| match node.known_leader() {
        Some(known) if known == leader => true,
        Some(known) if leaders.contains(known) => false,
        _ => !reached_by_any.contains(node.id()),
    };
    sim.nodes_where(|node| node.is_up() && depends_on_leader(node)) - within_reach(sim, leader.into())
}

/// The `senders`, and the nodes that hear from them directly or through others.
fn within_reach(sim: &dyn Simulation, senders: NodeSet) -> NodeSet {
    let mut reached = senders;
    loop {
        let next = sim.nodes_where(|node| reached.nodes().any(|from| node.hears(from))) | reached;
        if next == reached {
            return reached;
        }
        reached = next;
    }
}

impl Cause {
    /// Finds the faults behind a `problem` from [`Problem::of`].
    pub(super) fn of(sim: &dyn Simulation, log: &FaultLog, leader: ProcessId, problem: Problem) -> Cause {
        let mut faults = match problem {
            Problem::NoQuorum { .. } => needed_to_break_quorum(sim, log, leader),
            Problem::NoService => log.separating(sim, leader, &|peer| !peer.is_node()),
            Problem::CutOff(nodes) => log.separating(sim, leader, &|peer| nodes.contains(peer)),
            Problem::Rival(_) if log.current.is_some() => Faults::default(),
            Problem::Rival(rival) => {
                let links = between(leader, rival);
                Faults::of(log.repairing(sim, &links, 0).all().last())
            }
            _ => log.breaking(sim, &|from, to| from == leader && to == leader, sim.now()),
        };
        faults.add(log.current.as_ref());
        faults.merge(&already_silencing(sim, log, leader));
        Cause { problem, faults }
    }
}

/// The earlier faults that had already started a countdown against `leader`, at a follower or at the service.
fn already_silencing(sim: &dyn Simulation, log: &FaultLog, leader: ProcessId) -> Faults {
    let expiries = sim.topology().servers().filter_map(|server| sim.inspect(server).leader_expiry);
    if let Some((heard_at, _)) = expiries.max() {
        // A leader renews about three times per timeout, and a renewal can still arrive after a fault.
        let renewal = sim.failover_rules().timeout / 3;
        let mut faults = log.separating(sim, leader, &|peer| !peer.is_node());
        faults
            .0
            .retain(|fault| heard_at <= fault.mark.at + renewal && heard_at.max(fault.mark.at) + renewal < sim.now());
        return faults;
    }
    let follows = |node| sim.node(node).is_up() && sim.node(node).known_leader() == Some(leader);
    let mut faults = log.breaking(sim, &|from, to| sim.has_node_quorums() && from == leader && follows(to), sim.now());
    faults.0.retain(|fault| fault.cuts_one_link());
    faults
}

/// The latest faults that together leave `leader` without a quorum.
fn needed_to_break_quorum(sim: &dyn Simulation, log: &FaultLog, leader: ProcessId) -> Faults {
    let members = sim.members_of(leader);
    let mut remaining = members.voters | members.outgoing_voters;
    let faults_on = |voter| log.breaking(sim, &between(leader, voter), sim.now());
    let by_voter: Vec<_> = remaining.nodes().map(|voter| (voter, faults_on(voter))).collect();
    let mut needed = Faults::default();
    for fault in log.separating(sim, leader, &|peer| members.may_vote(peer)).all().iter().rev() {
        if !sim.is_quorum(leader, remaining) {
            break;
        }
        needed.add(Some(fault));
        let lost = by_voter.iter().filter(|(_, faults)| faults.all().iter().any(|own| own.mark == fault.mark));
        remaining = remaining - lost.map(|&(voter, _)| voter).collect();
    }
    needed
}
