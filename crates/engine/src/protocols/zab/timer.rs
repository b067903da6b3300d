//! Timers of a Zab server.

use crate::sim::protocol;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Timer {
    /// LOOKING: resend the vote after a period without notifications.
    Resend,
    /// LOOKING: wait for a better vote after a quorum agrees (ZooKeeper's `finalizeWait`).
    FinalizeWait,
    /// LEADING: ping the learners, and check the quorum every second time.
    HalfTick,
    /// FOLLOWING: the leader has been silent for too long.
    Silence,
    /// LEADING: discovery or synchronization has taken too long.
    InitLimit,
    /// FOLLOWING: retry a refused connection.
    Reconnect,
    /// LEADING: start accepting connections.
    OpenPort,
}

pub(super) const ALL_TIMERS: [Timer; 7] = {
    use Timer::*;
    [Resend, FinalizeWait, HalfTick, Silence, InitLimit, Reconnect, OpenPort]
};

impl protocol::Timer for Timer {
    const NAMES: &'static [&'static str] = &["resend", "settle", "tick", "silence", "limit", "retry", "open"];
    const ROUTINE: &'static [&'static str] = &["tick"];

    fn number(self) -> u8 {
        self as u8
    }

    fn from_number(number: u8) -> Timer {
        ALL_TIMERS[usize::from(number).min(ALL_TIMERS.len() - 1)]
    }
}
