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

const ALL: [Timer; 7] = [
    Timer::Resend,
    Timer::FinalizeWait,
    Timer::HalfTick,
    Timer::Silence,
    Timer::InitLimit,
    Timer::Reconnect,
    Timer::OpenPort,
];

impl Timer {
    pub(super) fn all() -> [Timer; 7] {
        ALL
    }
}

impl protocol::Timer for Timer {
    const NAMES: &'static [&'static str] = &["resend", "settle", "tick", "silence", "limit", "retry", "open"];
    const ROUTINE: &'static [&'static str] = &["tick"];

    fn number(self) -> u8 {
        self as u8
    }

    fn from_number(number: u8) -> Timer {
        ALL[usize::from(number).min(ALL.len() - 1)]
    }
}
