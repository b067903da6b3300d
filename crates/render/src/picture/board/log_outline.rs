//! A log as stretches of entries that look alike, so that capturing it takes no longer as it grows.

use conclave_engine::sim::{Log, LogEntry, LogKind};
use std::ops::Range;

/// This many of the latest entries are each a stretch of their own, with their values.
const EXACT_ENTRIES: usize = 64;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Stretch {
    /// Counted from 0.
    pub positions: Range<usize>,
    /// The first entry. The others differ from it only in their values.
    pub entry: LogEntry,
    /// Whether the entries are acknowledged writes that the cluster has lost.
    pub is_lost: bool,
}

impl Stretch {
    fn looks_like(&self, other: &Stretch) -> bool {
        let look = |it: &Stretch| (LogEntry { value: None, ..it.entry }, it.entry.value.is_some(), it.is_lost);
        look(self) == look(other)
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(in crate::picture) struct LogOutline {
    pub kind: LogKind,
    stretches: Vec<Stretch>,
}

impl LogOutline {
    pub(super) const EMPTY: &LogOutline = &LogOutline { kind: LogKind::Entries, stretches: Vec::new() };

    /// `is_lost` judges the entry at a position.
    pub(super) fn new(log: Log, is_lost: impl Fn(usize, LogEntry) -> bool) -> LogOutline {
        let read = |position: usize| {
            let entry = log.get(position)?;
            Some(Stretch { positions: position..position + 1, entry, is_lost: is_lost(position, entry) })
        };
        let exact = log.len().saturating_sub(EXACT_ENTRIES);
        let mut stretches = Vec::new();
        let mut next = 0;
        while let Some(mut stretch) = read(next) {
            // Terms and commits only advance along a log, so bisection finds the end of a stretch.
            let mut limit = exact;
            while stretch.positions.end < limit {
                let middle = stretch.positions.end.midpoint(limit);
                if read(middle).is_some_and(|other| other.looks_like(&stretch)) {
                    stretch.positions.end = middle + 1;
                } else {
                    limit = middle;
                }
            }
            next = stretch.positions.end;
            stretches.push(stretch);
        }
        LogOutline { kind: log.kind(), stretches }
    }

    pub(super) fn len(&self) -> usize {
        self.stretches.last().map_or(0, |last| last.positions.end)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.stretches.is_empty()
    }

    pub(super) fn stretches(&self) -> &[Stretch] {
        &self.stretches
    }

    /// One entry of each stretch.
    pub(super) fn entries(&self) -> impl DoubleEndedIterator<Item = LogEntry> {
        self.stretches.iter().map(|stretch| stretch.entry)
    }

    pub(super) fn at(&self, position: usize) -> Option<&Stretch> {
        self.stretches.get(self.stretches.partition_point(|stretch| stretch.positions.end <= position))
    }

    /// The first position at which both logs have an entry, and the two entries `differ`.
    pub(super) fn first_difference(&self, other: &LogOutline, differ: fn(LogEntry, LogEntry) -> bool) -> Option<usize> {
        let starts = self.stretches.iter().chain(&other.stretches).map(|stretch| stretch.positions.start);
        starts.filter(|&at| self.at(at).zip(other.at(at)).is_some_and(|(a, b)| differ(a.entry, b.entry))).min()
    }
}
