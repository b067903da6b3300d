//! Timers of a Zab server.

use crate::sim::protocol;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Timer {
    /// Makes a LOOKING server resend its vote after a period without election notifications from its peers.
    Resend,
    /// A LOOKING server's wait for a better vote after a quorum agrees (ZooKeeper's `finalizeWait`).
    FinalizeWait,
    /// Every half tick, makes the leader ping followers and observers. Every second time, it checks its quorum.
    HalfTick,
    /// Fires on a follower whose leader has been silent for too long, which makes it start a new election.
    Silence,
    /// Makes a new leader step down if discovery or synchronization takes more than `init_limit` ticks.
    InitLimit,
    /// Makes a follower try again to connect to its leader after the connection was refused.
    Reconnect,
    /// Makes a newly elected leader start accepting connections from followers, after `port_open_delay`.
    OpenPort,
}

pub(super) const ALL_TIMERS: [Timer; 7] = {
    use Timer::*;
    [Resend, FinalizeWait, HalfTick, Silence, InitLimit, Reconnect, OpenPort]
};

impl protocol::Timer for Timer {
    const NAMES: &'static [&'static str] = &["resend", "settle", "tick", "silence", "limit", "retry", "open"];
    const FAILURE_DETECTORS: &'static [&'static str] = &["silence"];
    const ROUTINE: &'static [&'static str] = &["tick"];

    fn number(self) -> u8 {
        self as u8
    }

    fn from_number(number: u8) -> Timer {
        ALL_TIMERS[usize::from(number).min(ALL_TIMERS.len() - 1)]
    }
}
