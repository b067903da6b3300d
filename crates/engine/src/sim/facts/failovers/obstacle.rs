//! What keeps every node from taking over.

use super::cause::reaches_working_server;
use super::fault_log::FaultLog;
use super::injected_faults::Faults;
use super::{Detection, Failover, Mark};
use crate::sim::{Exclusion, Micros, NodeSet, ProcessId, Simulation};

/// A period in which no attempt to take over could succeed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stall {
    pub began: Mark,
    pub ended: Option<Mark>,
    /// The latest obstacle in this period.
    pub obstacle: Obstacle,
    pub faults: Faults,
    pub repairs: Faults,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Obstacle {
    NoneRunning,
    /// The best-connected node reaches too few of the `total` voters, counting itself.
    NoQuorum {
        node: ProcessId,
        reached: usize,
        needed: usize,
        total: usize,
    },
    /// No node reaches a majority of both the old and the new voters.
    NoJointQuorum,
    /// A majority is connected, but lacks the voting weight or disagrees about the membership.
    NoValidQuorum,
    /// No majority of the service's members works.
    ServiceDown {
        members: usize,
    },
    /// No running node reaches the service.
    ServiceUnreachable,
    /// The links that a node needs have healed, but TCP has yet to retransmit on them.
    Backoff,
    /// The servers that could win all vote for this one, which can't reach a quorum.
    UnreachableFavorite(ProcessId),
    /// The `favorite` needs the `undecided` servers to join it, but each of them hears too few votes to know that it won.
    UnconfirmedFavorite {
        favorite: ProcessId,
        undecided: NodeSet,
    },
    /// The election has settled on `winner`, which can't answer. The `waiting` nodes must time out before the next one.
    AbsentWinner {
        winner: ProcessId,
        waiting: NodeSet,
    },
    /// The ring leads around the highest candidate, so its ID never returns to it.
    Bypassed(ProcessId),
    /// The service grants no lease for this long after one has expired.
    LockDelay(Micros),
    /// The primary keeps running without the service, because every member answers it.
    Failsafe,
    /// The partition waits for one of these brokers, because any other may lack committed records.
    Offline(NodeSet),
    /// These replicas are running, but none of them may be promoted. The reason is that of the best one.
    Excluded(NodeSet, Exclusion),
    /// A replica yields to a better `rival` that can't take over.
    Yields {
        node: ProcessId,
        rival: ProcessId,
    },
}

impl Obstacle {
    /// Its ID in the JSON summary and in the catalogs.
    pub fn id(self) -> &'static str {
        match self {
            Obstacle::NoneRunning => "none_running",
            Obstacle::NoQuorum { .. } => "no_quorum",
            Obstacle::NoJointQuorum => "no_joint_quorum",
            Obstacle::NoValidQuorum => "no_valid_quorum",
            Obstacle::ServiceDown { .. } => "service_down",
            Obstacle::ServiceUnreachable => "service_unreachable",
            Obstacle::UnreachableFavorite(_) => "unreachable_favorite",
            Obstacle::UnconfirmedFavorite { .. } => "unconfirmed_favorite",
            Obstacle::AbsentWinner { .. } => "absent_winner",
            Obstacle::Backoff => "tcp_backoff",
            Obstacle::Bypassed(_) => "bypassed",
            Obstacle::LockDelay(_) => "lock_delay",
            Obstacle::Failsafe => "failsafe",
            Obstacle::Offline(_) => "offline",
            Obstacle::Excluded(_, Exclusion::NoFailover) => "nofailover",
            Obstacle::Excluded(_, Exclusion::NotSynchronous) => "not_synchronous",
            Obstacle::Excluded(_, Exclusion::Lag) => "lagging",
            Obstacle::Excluded(_, Exclusion::NoData) => "no_data",
            Obstacle::Excluded(_, Exclusion::NotInFailsafeList) => "unlisted",
            Obstacle::Yields { .. } => "yields",
        }
    }

    /// The node that every round of the election prefers, if a cut link keeps it from leading.
    pub fn favorite(self) -> Option<ProcessId> {
        match self {
            Obstacle::UnreachableFavorite(favorite)
            | Obstacle::UnconfirmedFavorite { favorite, .. }
            | Obstacle::Bypassed(favorite) => Some(favorite),
            _ => None,
        }
    }

    fn find(sim: &dyn Simulation, failover: &Failover) -> Option<Obstacle> {
        let own = (sim.failover_rules().obstacle)(sim, failover);
        if own == Some(Obstacle::Failsafe) || sim.topology().nodes().any(|node| can_compete(sim, node)) {
            return own;
        }
        if sim.nodes().all(|node| !node.is_up()) {
            return Some(Obstacle::NoneRunning);
        }
        if sim.network().config.tcp && sim.topology().nodes().any(|node| has_intact_links(sim, node)) {
            return Some(Obstacle::Backoff);
        }
        if sim.has_service() {
            let is_up = sim.topology().servers().any(|server| reaches_working_server(sim, server));
            let members = sim.service_quorum().map_or(sim.topology().servers.into(), |quorum| quorum.total);
            return Some(if is_up { Obstacle::ServiceUnreachable } else { Obstacle::ServiceDown { members } });
        }
        if !sim.members().outgoing_voters.is_empty() {
            return Some(Obstacle::NoJointQuorum);
        }
        Obstacle::lack_of_quorum(sim, sim.members().quorum()).or(Some(Obstacle::NoValidQuorum))
    }

    /// The faults behind an obstacle that comes from missing links or nodes.
    fn faults(self, sim: &dyn Simulation, log: &FaultLog) -> Option<Faults> {
        Some(match self {
            Obstacle::NoQuorum { node, needed, .. } => {
                // Another group may be large enough, and lack a quorum only because some of its nodes have stopped.
                let group = |from| sim.nodes_where(|to| to.id() == from || sim.network().is_linked(from, to.id()));
                let mut faults = log.isolating(sim, sim.node(node).connected_nodes());
                faults.merge(&log.breaking(
                    sim,
                    &|from, to| from == to && from.is_node() && group(from).len() >= needed,
                    sim.now(),
                ));
                faults
            }
            Obstacle::UnreachableFavorite(node) => log.separating(sim, node, &ProcessId::is_node),
            Obstacle::UnconfirmedFavorite { undecided, .. } => log.isolating(sim, undecided),
            Obstacle::AbsentWinner { winner, waiting } => {
                log.separating(sim, waiting.nodes().next()?, &|peer| peer == winner)
            }
            Obstacle::Bypassed(node) => log.separating(sim, node, &|peer| sim.node(peer).is_up()),
            _ => return None,
        })
    }

    /// `None` if a node reaches `needed` voters.
    pub(crate) fn lack_of_quorum(sim: &dyn Simulation, needed: usize) -> Option<Obstacle> {
        let voters = sim.members().voters;
        let reach = |node| (sim.node(node).connected_nodes() & voters).len();
        let node =
            voters.nodes().max_by_key(|&node| (reach(node), sim.node(node).is_leader(), std::cmp::Reverse(node)))?;
        (reach(node) < needed).then(|| Obstacle::NoQuorum { node, reached: reach(node), needed, total: voters.len() })
    }
}

/// Whether `node` runs, and reaches the quorum or the service that it would need to take over.
pub(super) fn can_compete(sim: &dyn Simulation, node: ProcessId) -> bool {
    if !sim.node(node).is_up() {
        false
    } else if sim.has_service() {
        reaches_working_server(sim, node)
    } else {
        !sim.has_node_quorums() || sim.members_of(node).may_vote(node) && sim.node(node).reaches_quorum()
    }
}

/// Whether `node` could compete if TCP retransmitted at once.
fn has_intact_links(sim: &dyn Simulation, node: ProcessId) -> bool {
    let topology = sim.topology();
    let reaches = |from, to| sim.node(from).is_up() && sim.node(to).is_up() && sim.network().is_intact(from, to);
    if sim.has_service() {
        let peers = |server| topology.servers().filter(|&peer| reaches(server, peer)).count();
        return topology.servers().any(|server| reaches(node, server) && 2 * peers(server) > topology.servers.into());
    }
    sim.members_of(node).may_vote(node) && sim.is_quorum(node, sim.nodes_where(|peer| reaches(node, peer.id())))
}

/// Whether `node` can compete, or can at least disturb a node that can.
pub(super) fn takes_part(sim: &dyn Simulation, node: ProcessId) -> bool {
    let is_heard = || sim.nodes().any(|other| other.hears(node) && can_compete(sim, other.id()));
    can_compete(sim, node)
        || sim.has_node_quorums() && sim.node(node).is_up() && sim.members().may_vote(node) && is_heard()
}

impl Failover {
    pub(super) fn update_stall(&mut self, sim: &dyn Simulation, log: &FaultLog) {
        let Some(obstacle) = Obstacle::find(sim, self) else { return self.end_stall(sim, log) };
        // The waits for a winner and for TCP are phases of their own.
        if let Some(stall) = self.current_stall().filter(|stall| stall.obstacle.id() != obstacle.id())
            && (matches!(obstacle, Obstacle::AbsentWinner { .. } | Obstacle::Backoff)
                || stall.obstacle == Obstacle::Backoff)
        {
            self.end_stall(sim, log);
        }
        // An obstacle that comes back by itself was never gone.
        let continues = |stall: &&mut Stall| {
            stall.ended.is_none_or(|ended| stall.obstacle == obstacle && sim.facts().last_fault_at() < ended.at)
        };
        if let Some(stall) = self.stalls.last_mut().filter(continues) {
            if std::mem::replace(&mut stall.obstacle, obstacle) != obstacle
                && let Some(faults) = obstacle.faults(sim, log)
            {
                stall.faults = faults;
            }
            stall.ended = None;
            return;
        }
        let mut faults = obstacle.faults(sim, log).unwrap_or_default();
        faults.add(log.current.as_ref().filter(|_| obstacle != Obstacle::Backoff));
        // Some obstacles show only in the election that they make fail.
        let doomed = self
            .attempts
            .last()
            .filter(|it| matches!(obstacle, Obstacle::Bypassed(_)) && sim.facts().last_fault_at() <= it.began.at);
        let began = doomed.map_or(Mark::now(sim), |attempt| attempt.began.max(self.began));
        self.stalls.push(Stall { began, ended: None, obstacle, faults, repairs: Faults::default() });
    }

    /// An obstacle costs no time while the timeout that detects the failure has to run out anyway.
    pub(super) fn discount_stalls(&mut self, sim: &dyn Simulation, detection: Detection) {
        let is_prompt = sim.now() <= self.began.at + 2 * sim.failover_rules().timeout;
        let Some(timeout) = detection.means.timeout().filter(|_| is_prompt) else { return };
        let own_countdown = sim.inspect(detection.process).leader_expiry.filter(|_| detection.process.is_node());
        let (start, end) = own_countdown.unwrap_or((sim.now().saturating_sub(timeout), sim.now()));
        self.stalls.retain(|stall| stall.ended.is_none_or(|ended| ended.at <= start || end <= ended.at));
        if let Some(stall) = self.stalls.last_mut().filter(|stall| stall.ended.is_none()) {
            stall.began = detection.mark;
        }
    }

    pub(super) fn end_stall(&mut self, sim: &dyn Simulation, log: &FaultLog) {
        let Some(stall) = self.stalls.last_mut().filter(|stall| stall.ended.is_none()) else { return };
        stall.ended = Some(Mark::now(sim));
        stall.repairs = match stall.obstacle {
            // The controller learns of a repair from the broker's next heartbeat.
            Obstacle::Offline(nodes) => {
                log.repairing(sim, &|from, _| from.is_node() && nodes.contains(from), stall.began.at)
            }
            _ => Faults::of(log.current.as_ref()),
        };
        if stall.began.at == sim.now() {
            self.stalls.pop();
        }
    }
}
