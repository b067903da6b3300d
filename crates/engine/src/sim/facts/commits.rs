//! Remembers which log entries were committed, because the nodes that know it can crash or truncate their logs.

use crate::sim::cluster::term_and_role::Term;
use crate::sim::{LogKind, Replica, ShortText};

/// What tells apart the entries at one position of the log.
type Identity = (Option<Term>, Option<ShortText>);

/// The entries that nodes knew to be committed when they crashed or stepped down. Running nodes know the rest.
#[derive(Clone, Debug, Default)]
pub struct Commits {
    /// The first entry committed at each position.
    log: Vec<Option<Identity>>,
    /// The entries committed in place of a lost one, with their positions.
    replacements: Vec<(usize, Identity)>,
    known_prefix: usize,
}

impl Commits {
    /// Whether the entry of `replica` at `position`, counted from 0, was committed, even if its node doesn't know that.
    pub fn contains(&self, replica: &Replica, position: usize) -> bool {
        self.has(position, identity(replica, position))
    }

    fn has(&self, position: usize, entry: Identity) -> bool {
        self.log.get(position) == Some(&Some(entry)) || self.replacements.contains(&(position, entry))
    }

    /// How many positions from the start have an entry.
    pub(in crate::sim) fn known_prefix(&self) -> usize {
        self.known_prefix
    }

    /// `replica` lacks the first `skipped` entries of its node's log.
    pub(in crate::sim) fn remember(&mut self, replica: Option<&Replica>, skipped: usize) {
        let Some(replica) = replica else { return };
        self.log.resize(self.log.len().max(skipped + replica.entries.len()), None);
        for index in (0..replica.entries.len()).filter(|&index| replica.entries[index].is_committed) {
            let position = skipped + index;
            let entry = identity(replica, index);
            match self.log[position] {
                None => self.log[position] = Some(entry),
                Some(_) if self.has(position, entry) => {}
                Some(_) => self.replacements.push((position, entry)),
            }
        }
        self.known_prefix += self.log[self.known_prefix..].iter().take_while(|entry| entry.is_some()).count();
    }

    pub(super) fn values(&self) -> impl Iterator<Item = ShortText> {
        self.log.iter().flatten().chain(self.replacements.iter().map(|(_, entry)| entry)).filter_map(|entry| entry.1)
    }
}

pub(super) fn is_same_log(one: &Replica, other: &Replica) -> bool {
    let length = one.entries.len();
    length == other.entries.len() && (0..length).all(|position| identity(one, position) == identity(other, position))
}

fn identity(replica: &Replica, position: usize) -> Identity {
    let entry = replica.entries[position];
    // Paxos proposes a slot's value again in later ballots.
    (entry.term.filter(|_| replica.kind != LogKind::Slots), entry.value)
}
