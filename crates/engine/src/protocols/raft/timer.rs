//! A Raft server's timers.

use super::rule_switches::RULES_CAN_GO;
use crate::protocols::rule_switches::prefix;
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
    /// Expires when a snapshot has been installed.
    Snapshot,
    /// A follower's retry interval for ReadIndex requests (R-16d).
    ReadIndex,
}

const ALL: [Timer; 7] = [
    Timer::Election,
    Timer::Heartbeat,
    Timer::LeaderContact,
    Timer::QuorumCheck,
    Timer::Transfer,
    Timer::Snapshot,
    Timer::ReadIndex,
];

const NAMES: [&str; 7] = ["election", "heartbeat", "heard", "quorum_check", "transfer", "snapshot", "read_index"];

impl protocol::Timer for Timer {
    const NAMES: &'static [&'static str] = if RULES_CAN_GO { &NAMES } else { &prefix::<&str, 5>(&NAMES) };
    const ROUTINE: &'static [&'static str] = &["heartbeat"];

    fn number(self) -> u8 {
        self as u8
    }

    fn from_number(number: u8) -> Timer {
        ALL[usize::from(number).min(ALL.len() - 1)]
    }
}
