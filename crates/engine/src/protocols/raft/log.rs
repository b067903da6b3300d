//! The replicated log.

use crate::sim::{Members, RequestId, ShortText, WriteDigest};

/// The payload of a log entry.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// A no-op entry that a new leader appends at the start of its term.
    Noop,
    Write(ShortText),
    /// A write that a follower forwarded. The follower recognizes the entry by the request ID (R-15b).
    ForwardedWrite(ShortText, RequestId),
    /// A new cluster configuration (R-26, R-26b).
    Members(Members),
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Entry {
    pub term: u64,
    pub command: Command,
}

/// Log entries, indexed from 1. Index 0 is the empty prefix that all logs share, and has term 0.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Log {
    entries: Vec<Entry>,
    /// The log index of the latest membership configuration entry, or 0 if there is none.
    config_index: u64,
    /// The last log index that the snapshot covers, or 0 if there is no snapshot.
    pub(super) snapshot_index: u64,
    /// How many entries up to `snapshot_index` can still be replicated individually.
    pub(super) trailing_entries: u64,
}

impl Log {
    pub fn from_entries(entries: Vec<Entry>) -> Log {
        let mut log = Log::default();
        entries.into_iter().for_each(|entry| log.push(entry));
        log
    }

    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    pub fn last_index(&self) -> u64 {
        self.entries.len() as u64
    }

    pub fn last_term(&self) -> u64 {
        self.entries.last().map_or(0, |entry| entry.term)
    }

    pub fn entry(&self, index: u64) -> Option<&Entry> {
        let position = index.checked_sub(1)?;
        self.entries.get(usize::try_from(position).ok()?)
    }

    /// Identifies the entry at `index` as (term, written value), to compare it with other logs' entries at that index.
    /// The value is 0 unless the entry is a client write. `None` if there is no such entry.
    pub(crate) fn digest(&self, index: u64) -> Option<WriteDigest> {
        self.entry(index).map(|entry| match entry.command {
            Command::Write(text) | Command::ForwardedWrite(text, _) => (entry.term, text.to_u64()),
            _ => (entry.term, 0),
        })
    }

    /// The term of the entry at `index`: 0 at index 0, and `None` past the end.
    pub fn term_at(&self, index: u64) -> Option<u64> {
        if index == 0 { Some(0) } else { self.entry(index).map(|entry| entry.term) }
    }

    /// Up to `limit` entries that follow `index`.
    pub(crate) fn entries_after(&self, index: u64, limit: usize) -> &[Entry] {
        let start = usize::try_from(index).unwrap_or(usize::MAX).min(self.entries.len());
        let end = start.saturating_add(limit).min(self.entries.len());
        &self.entries[start..end]
    }

    pub fn push(&mut self, entry: Entry) {
        self.entries.push(entry);
        if let Command::Members(_) = entry.command {
            self.config_index = self.last_index();
        }
    }

    /// Removes every entry after `index`.
    pub fn truncate(&mut self, index: u64) {
        self.entries.truncate(usize::try_from(index).unwrap_or(usize::MAX));
        self.snapshot_index = self.snapshot_index.min(index);
        if self.config_index() > index {
            // revert to the previous configuration.
            self.config_index = self.config_up_to(index).map_or(0, |(at, _)| at);
        }
    }

    /// The last log index that the snapshot covers, or 0 if there is no snapshot.
    pub(crate) fn snapshot_index(&self) -> u64 {
        self.snapshot_index
    }

    /// The snapshot's last included index and term.
    pub(super) fn snapshot(&self) -> Option<(u64, u64)> {
        let index = self.snapshot_index();
        (index > 0).then(|| (index, self.term_at(index).unwrap_or(0)))
    }

    /// The last index that a follower can only get from the snapshot, or 0 if the whole log is available.
    pub(super) fn compacted_index(&self) -> u64 {
        self.snapshot_index.saturating_sub(self.trailing_entries)
    }

    /// Records a snapshot through `index`, and keeps up to `keep` of the entries that it covers.
    pub(super) fn compact(&mut self, index: u64, keep: u64) {
        self.trailing_entries = keep.min(index.saturating_sub(self.compacted_index()));
        self.snapshot_index = index;
    }

    /// The log index of the latest membership configuration entry, or 0 if there is none.
    pub(crate) fn config_index(&self) -> u64 {
        self.config_index
    }

    /// The latest configuration entry at or before `index`, with its index.
    #[inline]
    pub(crate) fn config_up_to(&self, index: u64) -> Option<(u64, Members)> {
        if self.config_index() == 0 {
            return None;
        }
        (1..=index.min(self.config_index())).rev().find_map(|at| match self.entry(at)?.command {
            Command::Members(members) => Some((at, members)),
            _ => None,
        })
    }

    /// The highest index up to `index` whose term is at most `term`. After a rejected AppendEntries, this is the last
    /// place where the two logs can still match.
    pub(crate) fn find_conflict_by_term(&self, index: u64, term: u64) -> u64 {
        let mut index = index.min(self.last_index());
        while self.term_at(index).is_some_and(|found| found > term) {
            index -= 1;
        }
        index
    }

    /// Whether a candidate's log that ends at `last_term` and `last_index` is at least as up to date as this one.
    /// Compares last terms, then lengths (R-5, Raft 5.4.1).
    pub(crate) fn is_no_newer_than(&self, last_term: u64, last_index: u64) -> bool {
        (last_term, last_index) >= (self.last_term(), self.last_index())
    }
}
