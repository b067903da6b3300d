//! Remembers which log entries were committed, because the nodes that know it can crash or truncate their logs.

use crate::sim::replica::EntryIdentity;
use crate::sim::{Log, ShortText};
use std::collections::BTreeSet;

/// The entries that nodes knew to be committed when they crashed or stepped down. Running nodes know the rest.
#[derive(Clone, Debug, Default)]
pub struct Commits {
    /// The first entry committed at each position.
    log: Vec<Option<EntryIdentity>>,
    /// The entries committed in place of a lost one, with their positions.
    replacements: BTreeSet<(usize, EntryIdentity)>,
    /// How many positions from the start have an entry.
    known_prefix: usize,
}

impl Commits {
    /// Whether the entry of `log` at `position`, counted from 0, was committed, even if its node doesn't know that.
    pub fn contains(&self, log: Log, position: usize) -> bool {
        log.identity(position).is_some_and(|entry| self.has(position, entry))
    }

    /// The position of the last entry of `log` that it [`contains`](Self::contains), if that is `from` or later.
    pub fn last_in(&self, log: Log, from: usize) -> Option<usize> {
        (from..log.len().min(self.log.len())).rfind(|&position| self.contains(log, position))
    }

    fn has(&self, position: usize, entry: EntryIdentity) -> bool {
        self.log.get(position) == Some(&Some(entry)) || self.replacements.contains(&(position, entry))
    }

    pub(in crate::sim) fn remember(&mut self, log: Log) {
        let known = self.known_prefix.min(log.committed_len()).min(log.matching_len());
        let first = if known > 0 && self.contains(log, known - 1) { known } else { 0 };
        for position in first..log.committed_end() {
            let is_committed = log.get(position).is_some_and(|entry| entry.is_committed);
            let Some(entry) = log.identity(position).filter(|_| is_committed) else { continue };
            self.log.resize(self.log.len().max(position + 1), None);
            if *self.log[position].get_or_insert(entry) != entry {
                self.replacements.insert((position, entry));
            }
        }
        self.known_prefix += self.log[self.known_prefix..].iter().take_while(|entry| entry.is_some()).count();
    }

    pub(super) fn values(&self) -> impl Iterator<Item = ShortText> {
        self.log.iter().flatten().chain(self.replacements.iter().map(|(_, entry)| entry)).filter_map(|entry| entry.1)
    }
}
