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
    /// Server: the configured leaderless period (`outage`) is over, so try to become the leader of the next epoch.
    Takeover,
    /// Client: treat the session as expired without hearing from a server.
    LocalExpiry,
}

impl protocol::Timer for Timer {
    const NAMES: &'static [&'static str] =
        &["ping", "read", "connect", "beat", "expire", "silence", "takeover", "give_up"];
    const ROUTINE: &'static [&'static str] = &["ping", "beat", "expire"];

    fn number(self) -> u8 {
        self as u8
    }

    fn from_number(number: u8) -> Timer {
        use Timer::*;
        [Ping, Read, Connect, Heartbeat, Expire, Silence, Takeover, LocalExpiry][usize::from(number).min(7)]
    }
}
