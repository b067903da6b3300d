//! A Raft server's timers.

use crate::sim::protocol;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Timer {
    /// The election timeout.
    Election,
    /// The leader's heartbeat interval.
    Heartbeat,
    /// Runs for the minimum election timeout after each AppendEntries, for leader stickiness.
    LeaderContact,
    /// The leader's CheckQuorum interval.
    QuorumCheck,
    /// The deadline for a leadership transfer.
    Transfer,
    /// Expires when a follower has finished installing a snapshot from the leader.
    Snapshot,
    /// A follower's retry interval for ReadIndex requests (R-16d).
    ReadIndex,
}

impl protocol::Timer for Timer {
    const NAMES: &'static [&'static str] =
        &["election", "heartbeat", "heard", "quorum_check", "transfer", "snapshot", "read_index"];
    const ROUTINE: &'static [&'static str] = &["heartbeat"];

    fn number(self) -> u8 {
        self as u8
    }

    fn from_number(number: u8) -> Timer {
        use Timer::*;
        [Election, Heartbeat, LeaderContact, QuorumCheck, Transfer, Snapshot, ReadIndex][usize::from(number).min(6)]
    }
}
