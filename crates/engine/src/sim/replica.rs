//! What a node reveals about its replicated log and its voter lists.

use super::cluster::term_and_role::Term;
use super::{NodeSet, ShortText};

/// How far a node's copy of the replicated log reaches.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LogExtent {
    pub kind: LogKind,
    /// The number of entries from index 1, including those in a snapshot.
    pub length: usize,
    /// How many entries from the start the node knows to be committed. Paxos may know of later ones, after a gap.
    pub committed: usize,
}

/// What a log consists of, which also decides how its leader is chosen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LogKind {
    /// Entries with terms. A voter refuses a candidate whose log is less up to date than its own.
    Entries,
    /// Slots with ballots. Any node can lead.
    Slots,
    /// Transactions with epochs. The server with the highest `ServerRank` leads.
    Transactions,
    /// Records with leader epochs, at offsets from 0. A controller appoints an in-sync replica.
    Records,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LogEntry {
    /// `None` for a slot that is empty, or whose chosen value the node has learned without accepting it.
    pub term: Option<Term>,
    /// Whether this node knows that the entry is committed.
    pub is_committed: bool,
    pub changes_members: bool,
    /// The client's write. `None` for a no-op, a membership change or an entry that was on the initial disk.
    pub value: Option<ShortText>,
}

impl LogEntry {
    /// The `value` of an entry whose write is packed into `number`, which is 0 if there is none.
    pub(crate) fn unpack(number: u64) -> Option<ShortText> {
        (number != 0).then(|| ShortText::from_u64(number))
    }
}

/// What tells apart the entries at one position of the log.
pub(crate) type EntryIdentity = (Option<Term>, Option<ShortText>);

/// A change of the voters that a node doesn't know to be committed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct VoterChange {
    pub old: NodeSet,
    pub new: NodeSet,
}
