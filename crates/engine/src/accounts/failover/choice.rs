//! Who won a failover, and which comparison decided it.

use super::{Failover, Faults, Mark, Problem};
use crate::accounts::Moment;
use crate::accounts::blame::{pace, repairs_since, separating};
use crate::sim::{NodeSet, ProcessId, ServerRank, Simulation, Status, Term};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Win {
    pub mark: Mark,
    pub node: ProcessId,
    pub term: Option<Term>,
    pub choice: Choice,
    /// Whether it already led when the failover began.
    pub was_leading: bool,
    /// Whether it has led ever since.
    pub has_led_throughout: bool,
    /// Whether the failover ended because every node followed it, without a win in that step.
    pub(crate) is_survivor: bool,
    /// The nodes that might have won instead. The old leader and its side count only where IDs decide.
    pub absent: Vec<(ProcessId, Absence)>,
    /// The faults that left each of its voters without a quorum of its own, that brought it back, or that silenced a higher ID.
    pub faults: Faults,
    /// The slow disks and links that it had to wait for.
    pub slowed_by: Faults,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Absence {
    Down,
    Paused,
    CutOff,
    /// It can't reach the service, but may reach the other nodes.
    NoService,
    /// It runs, but had left the in-sync replicas.
    OutOfSync,
    /// It had less data than the winner.
    Lagging,
    /// It was connected, but the election got no answer from it in time.
    Skipped,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OtherWinner {
    pub node: ProcessId,
    /// The faults that kept it from hearing from the first winner.
    pub faults: Faults,
}

impl Win {
    pub(crate) fn new(now: Moment, failover: &Failover, node: ProcessId, choice: Choice) -> Win {
        let sim = now.sim;
        let all = sim.members().voters;
        let rivals = match choice {
            Choice::HighestId(rivals) | Choice::Appointed(Appointment::InSync, rivals) => rivals,
            Choice::Rank { .. } => all - NodeSet::up_to(node.number()),
            Choice::Votes { head: Head::Ordered | Head::Only, .. }
            | Choice::Appointed(..)
            | Choice::Recovered(_)
            | Choice::KeptSession
            | Choice::KeptKey
            | Choice::Named
            | Choice::SynchronousStandby => NodeSet::default(),
            _ => all,
        };
        let is_cut_off = |other| !sim.facts().can_compete(other);
        let is_with_old_leader = |other| {
            failover.previous.is_some_and(|old| {
                other == old || is_cut_off(old) && is_cut_off(other) && sim.node(old).connected_nodes().contains(other)
            })
        };
        let absence = |other| match sim.node(other).status() {
            _ if matches!(choice, Choice::HighestId(_)) && !sim.network().is_linked(node, other) => {
                Some(Absence::CutOff)
            }
            Status::Down => Some(Absence::Down),
            Status::Paused => Some(Absence::Paused),
            Status::Up if is_cut_off(other) => {
                Some(if sim.has_service() { Absence::NoService } else { Absence::CutOff })
            }
            Status::Up => match choice {
                Choice::HighestId(_) => now.skips.of(other).map(|_| Absence::Skipped),
                Choice::Appointed(..) => Some(Absence::OutOfSync),
                Choice::FirstOfEquals { lagging, .. } => lagging.contains(other).then_some(Absence::Lagging),
                _ => None,
            },
        };
        let behind = failover.queue.iter().copied().skip_while(|&other| other != node);
        let beaten: NodeSet =
            failover.defeats().map(|(attempt, ..)| attempt.node).chain(behind).chain([node]).collect();
        // At time 0, the later nodes have yet to start. A winner that is cut off itself has won by earlier messages.
        let is_told = |&other: &ProcessId| {
            sim.now() > 0 && !is_cut_off(node) && (matches!(choice, Choice::HighestId(_)) || !is_with_old_leader(other))
        };
        let mut absent: Vec<_> =
            (rivals - beaten).nodes().filter(is_told).filter_map(|it| Some((it, absence(it)?))).collect();
        if matches!(absent[..], [(only, Absence::Down | Absence::Paused | Absence::Skipped)] if Some(only) == failover.previous)
        {
            absent.clear();
        }
        // An old leader that was lost for another reason might have come back, had it not stopped since.
        let has_stopped_first = matches!(failover.cause.problem, Problem::Crashed | Problem::Paused | Problem::Frozen);
        if let Some(old) = failover.previous.filter(|&it| !has_stopped_first && !sim.node(it).is_up())
            && (rivals - beaten).contains(old)
            && absent.iter().all(|it| it.0 != old)
        {
            absent.extend(absence(old).map(|it| (old, it)));
        }
        let skips: Vec<_> =
            absent.iter().filter(|it| it.1 == Absence::Skipped).filter_map(|it| now.skips.of(it.0)).collect();
        let faults = match (&choice, failover.previous) {
            _ if !skips.is_empty() => Faults::of(skips.iter().flat_map(|it| it.faults.all())),
            (&Choice::Votes { head: Head::Only, voters, .. }, _) => separating(sim, voters, all),
            (Choice::HighestId(_), Some(old)) if higher_ids(sim, old).contains(node) && !failover.is_reunion() => {
                Faults::of(repairs_since(sim, 0, &|from, _| from == node).all().last())
            }
            _ if now.winner.is_none() => Faults::default(),
            _ => {
                let returns = |from, to| from == node && (to == node || failover.previous == Some(node));
                Faults::of(repairs_since(sim, failover.began.at, &returns).all().last())
            }
        };
        let is_survivor = now.winner.is_none() && !failover.is_reunion();
        let began = failover.began.at;
        let earlier = sim.facts().tenures().iter().rfind(|it| it.process == node && it.from < began);
        let was_leading = earlier.is_some_and(|it| it.until.is_none_or(|until| until >= began));
        Win {
            mark: Mark::now(sim),
            node,
            term: sim.node(node).term(),
            choice,
            was_leading,
            has_led_throughout: failover.has_led_throughout(sim, node),
            is_survivor,
            absent,
            slowed_by: pace::slow_takeover(sim, failover, node),
            faults,
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Choice {
    /// The old leader carries on without an election, after these repairs.
    Recovered(Faults),
    /// It had these votes or promises, including its own, out of `total`.
    Votes {
        voters: NodeSet,
        total: usize,
        head: Head,
    },
    /// Its Zab vote beat the runner-up's.
    Rank {
        own: ServerRank,
        runner_up: ServerRank,
    },
    /// No node with a higher ID took part. These have one.
    HighestId(NodeSet),
    /// It ranked first among the nodes that answered a round of pings.
    Discovered,
    /// It is the first running node in a fixed order of standbys.
    Standby,
    /// Its znode had the lowest sequence number, which is this one.
    FirstInQueue(u64),
    /// It reconnected before its session expired.
    KeptSession,
    /// Its compare-and-set was the first to succeed.
    FirstToAcquire,
    /// It held the previous lease under another identity, and had to wait for that to expire.
    OutwaitedOwnLease,
    /// The Kafka controller appointed it, passing over these earlier replicas.
    Appointed(Appointment, NodeSet),
    /// It had restarted or demoted itself, but its lease or leader key had not yet expired.
    KeptKey,
    /// A switchover named it.
    Named,
    SynchronousStandby,
    /// No other replica competed.
    OnlyReplica,
    /// It had this many more bytes of WAL than the best rival.
    MostWal(ProcessId, u64),
    /// It had as much WAL as the best rival, and a higher priority.
    Priority(ProcessId),
    /// It had as much WAL as the `tied` replicas, and acquired the key first.
    FirstOfEquals {
        tied: NodeSet,
        lagging: NodeSet,
    },
    /// The algorithm gave no reason, or a disabled rule may have decided.
    Unstated,
}

/// What gave a candidate its head start.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Head {
    /// No other node could reach a quorum.
    Only,
    /// No other node asked before it.
    First,
    /// It was the first to ask after an election had failed or become possible.
    Next,
    /// It was told to ask.
    Ordered,
    /// It had a rival in its own term, and collected its votes sooner.
    Faster,
    /// It had a rival with a lower term or ballot.
    Higher,
    /// It had a rival in the same round, whose lower ID made a lower ballot.
    HigherId,
}

/// The rule by which a Kafka controller picked a broker.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Appointment {
    InSync,
    Eligible,
    LastKnown,
    Unclean,
    Preferred,
    Requested,
}

impl Choice {
    /// Its ID in the JSON summary and in the catalogs.
    pub fn id(&self) -> &'static str {
        match self {
            Choice::Recovered(_) => "recovered",
            Choice::Votes { .. } => "votes",
            Choice::Rank { own, runner_up } if own.epoch != runner_up.epoch => "newest_epoch",
            Choice::Rank { own, runner_up } if own.zxid != runner_up.zxid => "newest_zxid",
            Choice::Rank { .. } => "highest_server_id",
            Choice::HighestId(_) => "highest_id",
            Choice::Discovered => "discovered",
            Choice::Standby => "standby",
            Choice::FirstInQueue(_) => "first_in_queue",
            Choice::KeptSession => "kept_session",
            Choice::FirstToAcquire => "first_to_acquire",
            Choice::OutwaitedOwnLease => "outwaited_own_lease",
            Choice::Appointed(Appointment::InSync, _) => "first_in_sync",
            Choice::Appointed(Appointment::Eligible, _) => "from_elr",
            Choice::Appointed(Appointment::LastKnown, _) => "last_known",
            Choice::Appointed(Appointment::Unclean, _) => "unclean",
            Choice::Appointed(Appointment::Preferred, _) => "preferred",
            Choice::Appointed(Appointment::Requested, _) => "requested",
            Choice::KeptKey => "kept_key",
            Choice::Named => "named",
            Choice::SynchronousStandby => "synchronous_standby",
            Choice::OnlyReplica => "only_replica",
            Choice::MostWal(..) => "most_wal",
            Choice::Priority(_) => "priority",
            Choice::FirstOfEquals { .. } => "first_of_equals",
            Choice::Unstated => "unstated",
        }
    }

    pub(crate) fn by_id(sim: &dyn Simulation, node: ProcessId) -> Choice {
        Choice::HighestId(higher_ids(sim, node))
    }
}

pub(crate) fn highest_id(sim: &dyn Simulation, nodes: NodeSet) -> Option<ProcessId> {
    nodes.nodes().reduce(|best, node| if sim.labels().ids.is_higher(node, best) { node } else { best })
}

pub(crate) fn higher_ids(sim: &dyn Simulation, node: ProcessId) -> NodeSet {
    sim.nodes_where(|other| sim.labels().ids.is_higher(other.id(), node))
}
