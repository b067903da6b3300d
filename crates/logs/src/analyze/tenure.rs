//! A tenure: the time span in which one member led.

use crate::parse::{LeaderKind, MemberId, StepDownReason};
use crate::time::{LogTime, SECOND};

/// Maximum duration assumed for a handover or election. It completes within this time or not at all.
pub const TRANSITION_WINDOW: LogTime = 30 * SECOND;

#[derive(Clone, Debug)]
pub struct Tenure {
    pub leader: MemberId,
    pub term: Option<u64>,
    /// When the member became leader, or `None` if that was before the first log line.
    pub from: Option<LogTime>,
    /// When the member stopped being leader, or `None` if it leads through the end of the logs.
    pub until: Option<LogTime>,
    pub leader_kind: LeaderKind,
    /// Whether only the peers' logs, and not the member's own, show that it led.
    pub reported_by_peers: bool,
    /// An operator or the previous leader requested the handover.
    pub planned: bool,
    /// Whether this period began when a replaced leader resumed from a pause, still considering itself leader.
    pub resumed: bool,
    pub end: Option<TenureEnd>,
    /// The member that led the same shard before this leader took over, if known.
    pub replaces: Option<MemberId>,
}

/// How a member's period as leader ended, according to its own log or, failing that, its peers' logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TenureEnd {
    SteppedDown(StepDownReason),
    Followed,
    Restarted,
    /// The leader did not log the end of its leadership, but its peers lost contact with it.
    Lost,
}

impl Tenure {
    /// Whether the member became leader through an unplanned election that the logs cover.
    pub fn is_elected(&self) -> bool {
        self.from.is_some() && self.leader_kind != LeaderKind::Configured && !self.planned && !self.resumed
    }
}
