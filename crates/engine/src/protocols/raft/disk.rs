//! Persistent state: term, vote and log (Raft figure 2), and the commit index if R-26b needs it.

use super::log::{Command, Entry, Log};
use crate::sim::{CompactSort, DataValue, DiskKind, ProcessId, Topology, ValidationError, WriteDigest, protocol};

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    pub term: u64,
    pub vote: Option<ProcessId>,
    pub log: Log,
    /// A lower bound on the commit index. Always 0 unless membership changes apply on commit (R-26b).
    pub commit_index: u64,
}

/// One atomic write to a Raft server's disk: either its term and vote, or a change to its log.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Record {
    /// Stores the current term and vote. They are written together, because a new term clears the vote.
    Vote { term: u64, vote: Option<ProcessId> },
    /// Truncates the log after `keep_up_to`, appends `entries` and stores the other fields.
    Log { keep_up_to: u64, entries: Vec<Entry>, snapshot_index: u64, trailing_entries: u64, commit_index: u64 },
}

impl protocol::Disk for Disk {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        match record {
            Record::Vote { term, vote } => (self.term, self.vote) = (*term, *vote),
            Record::Log { keep_up_to, entries, snapshot_index, trailing_entries, commit_index } => {
                self.log.truncate(*keep_up_to);
                for &entry in entries {
                    self.log.push(entry);
                }
                self.log.snapshot_index = *snapshot_index;
                self.log.trailing_entries = *trailing_entries;
                self.commit_index = self.log.last_index().min(*commit_index);
            }
        }
    }

    /// Sets one field of a server's initial disk from a scenario file: `term`, `vote`, `log` (a list of terms) or
    /// `snapshot` (the index and term of the last entry in the snapshot, which precedes the log).
    fn set_initial_field(
        &mut self,
        topology: Topology,
        _: ProcessId,
        field: &str,
        value: &DataValue,
    ) -> Result<(), ValidationError> {
        match field {
            "term" => self.term = value.as_number()?,
            "vote" => {
                self.vote = match value {
                    DataValue::Null => None,
                    value => Some(parse_node(value, topology)?),
                }
            }
            "log" => {
                let terms = value.as_numbers()?;
                if terms.windows(2).any(|pair| pair[0] > pair[1]) || terms.first() == Some(&0) {
                    return Err(ValidationError::InitialTerms);
                }
                self.log = replace_entries(&self.log, &terms)?;
            }
            "snapshot" => {
                let invalid = || ValidationError::InitialSnapshot { max: MAX_SNAPSHOT_INDEX };
                let [index, term] = value.as_numbers().map_err(|_| invalid())?[..] else { return Err(invalid()) };
                let terms: Vec<u64> = self.log.entries().iter().map(|entry| entry.term).collect();
                let is_in_range = term > 0 && (1..=MAX_SNAPSHOT_INDEX).contains(&index);
                if !is_in_range || terms.first().is_some_and(|&first| first < term) {
                    return Err(invalid());
                }
                let mut snapshot = Log::from_entries(noop_entries(&vec![term; index as usize]));
                snapshot.compact(index, 0);
                self.log = replace_entries(&snapshot, &terms)?;
            }
            _ => return Err(DiskKind::Raft.unknown_field(field)),
        }
        // A server's term is at least the term of its last entry.
        self.term = self.term.max(self.log.last_term());
        Ok(())
    }

    /// Gives all initial snapshots the same entries, since those entries are committed. They are copied from a log
    /// that still has them, or else filled in with each snapshot's last term.
    fn reconcile(disks: &mut Vec<(ProcessId, Disk)>) {
        let mut snapshots: Vec<(u64, u64)> = disks.iter().filter_map(|(_, disk)| disk.log.snapshot()).collect();
        snapshots.sort_compactly();
        let mut prefix: Vec<Entry> = Vec::new();
        for (index, term) in snapshots {
            let len = index as usize;
            let covers_snapshot = |log: &Log| {
                log.snapshot_index() == 0 && log.term_at(index) == Some(term) && log.entries().starts_with(&prefix)
            };
            match disks.iter().map(|(_, disk)| &disk.log).find(|log| covers_snapshot(log)) {
                Some(log) => prefix = log.entries_after(0, len).to_vec(),
                None => prefix.resize(len.max(prefix.len()), Entry { term, command: Command::Noop }),
            }
        }
        for (_, disk) in disks {
            let Some((index, _)) = disk.log.snapshot() else { continue };
            let suffix = disk.log.entries_after(index, usize::MAX).to_vec();
            disk.log = Log::from_entries(prefix[..index as usize].iter().copied().chain(suffix).collect());
            disk.log.compact(index, 0);
        }
    }

    fn digest_at(&self, index: u64) -> Option<WriteDigest> {
        self.log.digest(index)
    }
}

/// The highest snapshot index that a scenario file may give a server.
const MAX_SNAPSHOT_INDEX: u64 = 10_000;

fn noop_entries(terms: &[u64]) -> Vec<Entry> {
    terms.iter().map(|&term| Entry { term, command: Command::Noop }).collect()
}

/// Returns a copy of `log` in which no-op entries with the given terms replace everything after the snapshot.
fn replace_entries(log: &Log, terms: &[u64]) -> Result<Log, ValidationError> {
    let snapshot_index = log.snapshot_index();
    let snapshot_term = log.term_at(snapshot_index).unwrap_or(0);
    if terms.first().is_some_and(|&first| first < snapshot_term) {
        return Err(ValidationError::InitialTerms);
    }
    let mut replaced = log.clone();
    replaced.truncate(snapshot_index);
    noop_entries(terms).into_iter().for_each(|entry| replaced.push(entry));
    Ok(replaced)
}

fn parse_node(value: &DataValue, topology: Topology) -> Result<ProcessId, ValidationError> {
    let number = value.as_number().ok().and_then(|number| u8::try_from(number).ok());
    let node = number.map(ProcessId::Node).filter(|&node| topology.contains(node));
    node.ok_or(ValidationError::NodeOutOfRange { max: topology.nodes })
}
