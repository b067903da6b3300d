//! Timers of ZooKeeper clients and servers.

use crate::sim::protocol;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Timer {
    /// Client: nothing was sent for a third of the session timeout.
    Ping,
    /// Client: nothing was received for two thirds of the session timeout.
    Read,
    /// Client: try the next server.
    Connect,
    /// Ensemble leader: send heartbeats, every half tick.
    Heartbeat,
    /// Ensemble leader: expire sessions, every tick.
    Expire,
    /// Ensemble follower: the leader has been silent for too long.
    Silence,
    /// Server: the outage is over, so claim the next epoch.
    Takeover,
    /// Client: treat the session as expired without hearing from a server.
    LocalExpiry,
}

const ALL: [Timer; 8] = [
    Timer::Ping,
    Timer::Read,
    Timer::Connect,
    Timer::Heartbeat,
    Timer::Expire,
    Timer::Silence,
    Timer::Takeover,
    Timer::LocalExpiry,
];

impl protocol::Timer for Timer {
    const NAMES: &'static [&'static str] =
        &["ping", "read", "connect", "beat", "expire", "silence", "takeover", "give_up"];
    const ROUTINE: &'static [&'static str] = &["ping", "beat", "expire"];

    fn number(self) -> u8 {
        self as u8
    }

    fn from_number(number: u8) -> Timer {
        ALL[usize::from(number).min(ALL.len() - 1)]
    }
}
