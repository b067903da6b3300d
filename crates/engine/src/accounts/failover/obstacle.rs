//! What keeps every node from taking over.

use super::{Detection, Failover, Faults, Mark};
use crate::accounts::blame::{needed, repairs_since, separating, stopping};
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
    /// This node has stopped, and no other node takes its ID off the ring.
    Circling(ProcessId),
    /// The service grants no lease for this long after one has expired.
    LockDelay(Micros),
    /// The primary keeps running without the service, because every member answers it.
    Failsafe,
    /// The best replicas have answered the old primary's failsafe check, and stay out of the race for one more `ttl`.
    Deferred(NodeSet),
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
            Obstacle::Circling(_) => "circling",
            Obstacle::LockDelay(_) => "lock_delay",
            Obstacle::Failsafe => "failsafe",
            Obstacle::Deferred(_) => "failsafe_wait",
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

    /// The faults behind an obstacle that comes from missing links or nodes.
    fn faults(self, sim: &dyn Simulation) -> Option<Faults> {
        let voters = sim.members().voters;
        Some(match self {
            Obstacle::NoQuorum { reached, .. } => {
                needed(sim, &|only| voters.nodes().all(|node| (only.connected_nodes(node) & voters).len() <= reached))
            }
            Obstacle::UnreachableFavorite(node) => separating(sim, node.into(), voters),
            Obstacle::UnconfirmedFavorite { undecided, .. } => separating(sim, undecided, voters),
            Obstacle::AbsentWinner { winner, waiting } => separating(sim, waiting, winner.into()),
            Obstacle::Bypassed(node) => separating(sim, node.into(), sim.nodes_where(|peer| peer.is_up())),
            Obstacle::Circling(node) => stopping(sim, node),
            Obstacle::Backoff => Faults::default(),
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

impl Failover {
    pub(crate) fn update_stall(&mut self, sim: &dyn Simulation, obstacle: Option<Obstacle>) {
        let Some(obstacle) = obstacle else { return self.end_stall(sim) };
        // The waits for a winner and for TCP are phases of their own.
        if let Some(stall) = self.current_stall().filter(|stall| stall.obstacle.id() != obstacle.id())
            && (matches!(obstacle, Obstacle::AbsentWinner { .. } | Obstacle::Backoff)
                || stall.obstacle == Obstacle::Backoff)
        {
            self.end_stall(sim);
        }
        // An obstacle that comes back by itself was never gone.
        let continues = |stall: &&mut Stall| {
            stall.ended.is_none_or(|ended| stall.obstacle == obstacle && sim.facts().last_fault_at() < ended.at)
        };
        if let Some(stall) = self.stalls.last_mut().filter(continues) {
            if std::mem::replace(&mut stall.obstacle, obstacle) != obstacle
                && let Some(faults) = obstacle.faults(sim)
            {
                stall.faults = faults;
            }
            stall.ended = None;
            return;
        }
        let faults = obstacle.faults(sim).unwrap_or_else(|| Faults::of(&sim.current_action()));
        // Some obstacles show only in the election that they make fail.
        let doomed = self
            .attempts
            .last()
            .filter(|it| matches!(obstacle, Obstacle::Bypassed(_)) && sim.facts().last_fault_at() <= it.began.at);
        let began = doomed.map_or(Mark::now(sim), |attempt| attempt.began.max(self.began));
        self.stalls.push(Stall { began, ended: None, obstacle, faults, repairs: Faults::default() });
    }

    /// An obstacle costs no time while the timeout that detects the failure has to run out anyway.
    pub(crate) fn discount_stalls(&mut self, sim: &dyn Simulation, detection: Detection) {
        let is_prompt = sim.now() <= self.began.at + sim.failover_rules().longest_timeout();
        let Some(timeout) = detection.means.timeout().filter(|_| is_prompt) else { return };
        let own_countdown = sim.inspect(detection.process).leader_expiry.filter(|_| detection.process.is_node());
        let (start, end) = own_countdown.unwrap_or((sim.now().saturating_sub(timeout), sim.now()));
        self.stalls.retain(|stall| stall.ended.is_none_or(|ended| ended.at <= start || end <= ended.at));
        if let Some(stall) = self.stalls.last_mut().filter(|stall| stall.ended.is_none()) {
            stall.began = detection.mark;
        }
    }

    pub(crate) fn end_stall(&mut self, sim: &dyn Simulation) {
        let Some(stall) = self.stalls.last_mut().filter(|stall| stall.ended.is_none()) else { return };
        stall.ended = Some(Mark::now(sim));
        stall.repairs = match stall.obstacle {
            // The controller learns of a repair from the broker's next heartbeat.
            Obstacle::Offline(nodes) => {
                repairs_since(sim, stall.began.at, &|from, _| from.is_node() && nodes.contains(from))
            }
            _ => Faults::of(&sim.current_action()),
        };
        if stall.began.at == sim.now() {
            self.stalls.pop();
        }
    }
}
