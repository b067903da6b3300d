//! A tenure: the time span in which one member led.

use crate::parse::{LeaderKind, MemberId, StepDownReason};
use crate::time::{LogTime, SECOND};

/// A handover or election completes within this time or not at all.
pub const TRANSITION_WINDOW: LogTime = 30 * SECOND;

#[derive(Clone, Debug)]
pub struct Tenure {
    pub leader: MemberId,
    pub term: Option<u64>,
    /// `None` if the tenure began before the first line.
    pub from: Option<LogTime>,
    /// `None` if the tenure lasts to the end of the logs.
    pub until: Option<LogTime>,
    pub leader_kind: LeaderKind,
    /// Only the peers' logs show this tenure.
    pub reported_by_peers: bool,
    /// An operator or the previous leader requested the handover.
    pub planned: bool,
    /// A stale leader resumed after a pause and still considers itself the leader.
    pub resumed: bool,
    pub end: Option<TenureEnd>,
    /// The previous leader of the same shard.
    pub replaces: Option<MemberId>,
}

/// How a tenure ended according to the leader's own log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TenureEnd {
    SteppedDown(StepDownReason),
    Followed,
    Restarted,
    /// The leader logged nothing, but its peers lost it.
    Lost,
}

impl Tenure {
    /// Whether the tenure began with an unplanned election that the logs cover.
    pub fn is_elected(&self) -> bool {
        self.from.is_some() && self.leader_kind != LeaderKind::Configured && !self.planned && !self.resumed
    }
}
