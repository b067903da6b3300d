//! Who noticed that the leader was lost, and how.

use super::Mark;
use crate::sim::facts::StepDownCause;
use crate::sim::{Micros, ProcessId, Simulation};

/// The first observation that could lead to a new leader. It precedes the failover if the leader was healthy.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Detection {
    pub mark: Mark,
    pub process: ProcessId,
    pub means: Means,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Means {
    /// Its timer ran out this long after it last heard from its leader.
    Timeout(Micros),
    /// Its timer ran out after this long, while it knew of no leader.
    Leaderless(Micros),
    /// Its connection to this node closed.
    ConnectionClosed(ProcessId),
    /// A message from this node prompted it.
    Message(ProcessId),
    /// It heard from another leader, and gave way.
    Rival(ProcessId),
    /// It heard from a leader with a lower ID, and challenged it.
    LowerRival(ProcessId),
    /// It looks for a leader whenever it starts.
    Started,
    /// It was still in an earlier election.
    AlreadyElecting,
    /// An operator or the old leader told it to act.
    Ordered,
    /// The leader itself gave up.
    SteppedDown(StepDownCause),
    /// The service ended the leader's session or lease after this long without a renewal.
    Expired(Micros),
    /// The same, for a session from before the node's restart.
    OldSessionExpired(Micros),
    /// A candidate had seen no renewal of the lease for this long.
    LeaseLapsed(Micros),
    /// The lease or the head of the queue was free.
    Vacant,
    /// The lease still named this candidate.
    OwnLease,
    /// The controller checks regularly whether the preferred leader leads.
    Rebalance,
}

impl Means {
    /// The expiry of the session with which `leader` last led.
    pub(crate) fn expiry(sim: &dyn Simulation, leader: ProcessId) -> Means {
        let timeout = sim.failover_rules().timeout;
        let node = sim.node(leader);
        let tenure = sim.facts().tenures().iter().rfind(|tenure| tenure.process == leader);
        let has_restarted = node.is_up() && tenure.is_some_and(|tenure| tenure.from < node.started_at());
        if has_restarted { Means::OldSessionExpired(timeout) } else { Means::Expired(timeout) }
    }

    /// Its ID in the JSON summary and in the catalogs.
    pub fn id(self) -> &'static str {
        match self {
            Means::Timeout(_) | Means::Leaderless(_) => "timeout",
            Means::ConnectionClosed(_) => "connection_closed",
            Means::Message(_) => "message",
            Means::Rival(_) => "rival",
            Means::LowerRival(_) => "lower_rival",
            Means::AlreadyElecting => "already_electing",
            Means::Started => "started",
            Means::Ordered => "ordered",
            Means::SteppedDown(_) => "stepped_down",
            Means::Expired(_) => "expired",
            Means::OldSessionExpired(_) => "old_session_expired",
            Means::LeaseLapsed(_) => "lease_lapsed",
            Means::Vacant => "vacant",
            Means::OwnLease => "own_lease",
            Means::Rebalance => "rebalance",
        }
    }

    /// The length of the timeout that ran out, if one did.
    pub fn timeout(self) -> Option<Micros> {
        match self {
            Means::Timeout(time)
            | Means::Leaderless(time)
            | Means::Expired(time)
            | Means::OldSessionExpired(time)
            | Means::LeaseLapsed(time) => Some(time),
            _ => None,
        }
    }
}
