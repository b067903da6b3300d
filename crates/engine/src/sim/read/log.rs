//! Reads a node's replicated log in place.

use crate::sim::replica::EntryIdentity;
use crate::sim::{LogEntry, LogExtent, LogKind, Simulation};

/// One node's copy of the replicated log, from [`Node::log`](super::Node::log). Positions count from 0.
#[derive(Clone, Copy)]
pub struct Log<'a> {
    sim: &'a dyn Simulation,
    slot: usize,
    extent: LogExtent,
}

impl<'a> Log<'a> {
    pub(super) fn new(sim: &'a dyn Simulation, slot: usize) -> Option<Log<'a>> {
        Some(Log { sim, slot, extent: sim.log_extent(slot)? })
    }

    /// What the log consists of.
    pub fn kind(self) -> LogKind {
        self.extent.kind
    }

    /// The number of entries, including those in a snapshot.
    pub fn len(self) -> usize {
        self.extent.length
    }

    /// Whether it has no entries.
    pub fn is_empty(self) -> bool {
        self.len() == 0
    }

    /// How many entries from the start the node knows to be committed.
    pub fn committed_len(self) -> usize {
        self.extent.committed.min(self.len())
    }

    /// The position after the last entry that the node may know to be committed. Only Paxos commits out of order.
    pub fn committed_end(self) -> usize {
        if self.kind() == LogKind::Slots { self.len() } else { self.committed_len() }
    }

    /// The entry at `position`, or `None` past the end.
    pub fn get(self, position: usize) -> Option<LogEntry> {
        if position < self.len() { self.sim.log_entry(self.slot, position) } else { None }
    }

    /// The last entry.
    pub fn last(self) -> Option<LogEntry> {
        self.get(self.len().checked_sub(1)?)
    }

    /// Every entry in order. Don't walk them after each step, because the log grows with the run.
    pub fn entries(self) -> impl DoubleEndedIterator<Item = LogEntry> + 'a {
        (0..self.len()).filter_map(move |position| self.get(position))
    }

    pub(crate) fn identity(self, position: usize) -> Option<EntryIdentity> {
        let entry = self.get(position)?;
        // Paxos proposes a slot's value again in later ballots.
        Some((entry.term.filter(|_| self.kind() != LogKind::Slots), entry.value))
    }

    /// How many entries from the start identify all earlier ones, as in Raft's Log Matching Property: another log that
    /// has the same entry there has the same entries before it. In Paxos, that only holds for chosen slots.
    pub(crate) fn matching_len(self) -> usize {
        let is_violated = self.sim.invariants().iter().any(|status| status.verdict.violation().is_some());
        if is_violated || self.sim.disabled_rules() != 0 {
            0
        } else if self.kind() == LogKind::Slots {
            self.committed_len()
        } else {
            self.len()
        }
    }

    /// The length of a prefix that `other` has too, found without walking either log. They may share more.
    pub fn known_common_len(self, other: Log) -> usize {
        let length = self.matching_len().min(other.matching_len());
        if length > 0 && self.identity(length - 1) == other.identity(length - 1) { length } else { 0 }
    }

    /// Whether `other` has the same entries, committed or not.
    pub(crate) fn equals(self, other: Log) -> bool {
        let is_same = |position| self.identity(position) == other.identity(position);
        self.len() == other.len() && (self.known_common_len(other)..self.len()).rev().all(is_same)
    }
}
