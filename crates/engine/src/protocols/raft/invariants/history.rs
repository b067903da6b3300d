//! Cluster-wide history of a run: the leader of each term, and the entries that were appended and committed.

use super::first_seen::FirstSeen;
use super::observed_node::{LogDigest, ObservedNode};
use crate::sim::ProcessId;

#[derive(Clone, Copy, Debug)]
struct CommittedEntry {
    digest: LogDigest,
    node: ProcessId,
    /// The current term of the first server that was seen to commit the entry.
    commit_term: u64,
}

#[derive(Clone, Debug, Default)]
pub struct History {
    /// The leader of each term, with its incarnation (the number of times that the node had started).
    leaders: FirstSeen<u64, (ProcessId, u32)>,
    /// By index and term: the digest of the log up to that entry, and the first node that had it.
    entries: FirstSeen<(u64, u64), (LogDigest, ProcessId)>,
    /// The committed entries, starting at index 1.
    committed: Vec<CommittedEntry>,
    newly_committed: Vec<u64>,
}

impl History {
    /// Records the leader of `term`. If another node, or this one before a restart, already led that term, returns that
    /// node and its incarnation (start count).
    pub(crate) fn record_leader(&mut self, term: u64, node: ProcessId, incarnation: u32) -> Option<(ProcessId, u32)> {
        let first = self.leaders.get_or_insert(term, (node, incarnation));
        (first != (node, incarnation)).then_some(first)
    }

    /// Records that `node` has an entry with this `index` and `term`. `digest` is a hash of its log up to that entry.
    /// Returns a node that had the same index and term but a different digest, which violates Log Matching.
    pub(crate) fn record_entry(
        &mut self,
        index: u64,
        term: u64,
        digest: LogDigest,
        node: ProcessId,
    ) -> Option<ProcessId> {
        let (first, first_node) = self.entries.get_or_insert((index, term), (digest, node));
        (first != digest).then_some(first_node)
    }

    /// Records an entry that `node` committed in `term`. Returns a node that committed a different one at that index.
    pub(crate) fn record_commit(
        &mut self,
        index: u64,
        digest: LogDigest,
        node: ProcessId,
        term: u64,
    ) -> Option<ProcessId> {
        let position = index as usize - 1;
        if let Some(first) = self.committed.get(position) {
            return (first.digest != digest).then_some(first.node);
        }
        self.committed.push(CommittedEntry { digest, node, commit_term: term });
        self.newly_committed.push(index);
        None
    }

    pub(crate) fn take_newly_committed(&mut self) -> Vec<u64> {
        std::mem::take(&mut self.newly_committed)
    }

    /// The first index that was committed before `term` and is missing from the leader's log.
    pub(crate) fn first_missing_commit(&self, term: u64, leader: &ObservedNode) -> Option<u64> {
        let position = self.committed.iter().rposition(|committed| committed.commit_term < term)?;
        let index = position as u64 + 1;
        if leader.digest_at(index) == self.committed[position].digest {
            return None;
        }
        let is_missing = |index: &u64| leader.digest_at(*index) != self.committed[*index as usize - 1].digest;
        (1..=index).find(is_missing)
    }
}
