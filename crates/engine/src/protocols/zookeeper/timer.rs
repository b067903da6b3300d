//! Timers of ZooKeeper clients and servers.

use crate::sim::protocol;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Timer {
    /// Makes a client ping its server after sending nothing for a third of the session timeout (at most 10 s).
    Ping,
    /// Makes a client disconnect after receiving nothing for two thirds of the session timeout.
    Read,
    /// Makes a disconnected client try to connect to the next ZooKeeper server.
    Connect,
    /// Fires every half tick on the ensemble's leader, which then sends heartbeats to its followers.
    Heartbeat,
    /// Fires every tick on the ensemble's leader, which then expires the client sessions that have timed out.
    Expire,
    /// Makes a follower server look for a new leader after `sync_limit` ticks without hearing from its leader.
    Silence,
    /// Makes a server try to lead the next epoch once the configured leaderless period (`outage`) is over.
    Takeover,
    /// Makes a client that cannot reach any server treat its own session as expired.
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
