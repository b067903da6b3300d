//! What went wrong with a leader, and which faults did it.

use super::Faults;
use crate::sim::facts::StepDownCause;
use crate::sim::{NodeSet, ProcessId};

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Cause {
    pub problem: Problem,
    /// The actions that brought it about, which can include repairs. Empty if the journal shows none, as with the
    /// scenario's own packet loss.
    pub faults: Faults,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Problem {
    /// The cluster starts without a leader.
    #[default]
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
    /// It gave way to this node's old messages, although that node no longer led.
    FormerRival(ProcessId),
    /// An operator asked it to give way.
    Handover,
    /// The voters have changed.
    Reconfigured,
    /// An operator made this node's timer run out.
    Forced(ProcessId),
    /// This node has started, and claims the leadership.
    Joined(ProcessId),
    /// This node timed out while it was cut off, and has brought its election back.
    Returned(ProcessId),
    /// This node has acted on a message that a pause or the network had held up.
    Outdated(ProcessId),
    /// The leader was running, but this process didn't hear from it in time.
    Unheard(ProcessId, Silence),
    /// This node timed out before the result of the leader's election reached it.
    Unannounced(ProcessId, Silence),
    /// This node gets no heartbeats, because it was removed from the cluster without learning of that.
    Removed(ProcessId),
    /// The leader's election had gone ahead without this node, whose answer didn't arrive in time.
    Skipped(ProcessId, Silence),
    /// This `node` followed a `rival` of the leader, and didn't hear from that one in time.
    RivalUnheard {
        node: ProcessId,
        rival: ProcessId,
        silence: Silence,
    },
    /// The leader was running, but didn't get its replies in time.
    Unanswered(Silence),
    /// The controller prefers another broker.
    NotPreferred,
    /// It stepped down, and the trail ends there.
    SteppedDown(StepDownCause),
    /// It lost its place without any one process having given up on it.
    Displaced,
}

/// Why messages didn't arrive in time.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Silence {
    Cut,
    /// This process was paused or down.
    Stopped(ProcessId),
    /// This many were dropped or lost at random.
    Lost(usize),
    /// A connection with packet loss had to retransmit them.
    Retransmitted,
    /// The network took longer.
    Delayed,
    /// They waited for this process's disk.
    Disk(ProcessId),
    /// This process's clock was off.
    Clock(ProcessId),
    /// The timeout was too short, whether or not an action made it so.
    Late,
    /// The journal doesn't say.
    #[default]
    Unknown,
}

impl Problem {
    /// Its ID in the catalogs, and the cause's `reason` in the JSON summary.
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
            Problem::Outdated(_) | Problem::FormerRival(_) => "outdated",
            Problem::Unheard(..)
            | Problem::Unannounced(..)
            | Problem::Removed(_)
            | Problem::Skipped(..)
            | Problem::RivalUnheard { .. } => "unheard",
            Problem::Unanswered(_) => "unanswered",
            Problem::NotPreferred => "not_preferred",
            Problem::SteppedDown(_) => "stepped_down",
            Problem::Displaced => "displaced",
        }
    }
}

impl From<Problem> for Cause {
    fn from(problem: Problem) -> Cause {
        Cause { problem, faults: Faults::default() }
    }
}
