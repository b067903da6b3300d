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
}

impl Commits {
    /// Whether the entry of `replica` at `position`, counted from 0, was committed, even if its node doesn't know that.
    pub fn contains(&self, replica: &Replica, position: usize) -> bool {
        let entry = identity(replica, position);
        self.log.get(position) == Some(&Some(entry)) || self.replacements.contains(&(position, entry))
    }

    pub(in crate::sim) fn remember(&mut self, replica: Option<&Replica>) {
        let Some(replica) = replica else { return };
        self.log.resize(self.log.len().max(replica.entries.len()), None);
        for (position, entry) in replica.entries.iter().enumerate() {
            if entry.is_committed && !self.contains(replica, position) {
                match self.log[position] {
                    None => self.log[position] = Some(identity(replica, position)),
                    Some(_) => self.replacements.push((position, identity(replica, position))),
                }
            }
        }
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
