//! What has become of each client write, and which log entries are stored but not committed.

use super::Facts;
use crate::sim::cluster::term_and_role::Term;
use crate::sim::{Log, LogKind, NodeSet, ProcessId, RequestId, RequestOutcome, ShortText, Simulation};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    Committed,
    /// It was acknowledged or committed, but the cluster no longer has it.
    Lost,
    /// A node stores it, so it may still commit.
    Stored,
    /// No node stores it, because it was discarded or hasn't reached a log.
    Absent,
    Rejected,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Write {
    pub id: RequestId,
    pub value: ShortText,
    /// What the client was told.
    pub outcome: RequestOutcome,
    pub fate: Fate,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct UncommittedEntry {
    /// Counted from 1, like the index in an acknowledgment.
    pub index: u64,
    pub term: Term,
    pub value: Option<ShortText>,
    pub holders: NodeSet,
}

#[derive(Clone, Debug)]
pub struct Writes {
    /// `None` if the algorithm keeps no log.
    pub log_kind: Option<LogKind>,
    /// Every write that reached a node, in order, except the app's. Those are in [`Facts::app`].
    pub requests: Vec<Write>,
    /// In log order.
    pub uncommitted: Vec<UncommittedEntry>,
}

/// # Client writes
impl Facts<'_> {
    /// The fate of each client write. This needs a history and reads every node's log, so don't call it after each step.
    pub fn writes(self) -> Writes {
        Writes::of(self.sim)
    }

    /// The writes that their clients know to be confirmed, and that the cluster no longer has.
    pub fn lost_writes(self) -> Vec<RequestId> {
        self.felt_losses(self.kernel.clients.lost_writes().map(|(id, ..)| id).collect())
    }

    /// Of the `lost` writes that a node acknowledged, those that a client has lost. The app hasn't if the confirmation
    /// never reached it, or if another of its attempts survives.
    pub fn felt_losses(self, mut lost: Vec<RequestId>) -> Vec<RequestId> {
        if let Some(system) = self.kernel.system.filter(|_| !lost.is_empty()) {
            (system.keep_felt_losses)(self.sim, &mut lost);
        }
        lost
    }

    /// The most writes that were [lost](Self::lost_writes) at any one time. A later leader can bring a lost write back.
    pub fn peak_lost_writes(self) -> u64 {
        // Only the app's own record tells which acknowledgments reached it.
        if self.kernel.app.is_some() { self.lost_writes().len() as u64 } else { self.kernel.clients.peak_lost_writes }
    }
}

impl Writes {
    fn of(sim: &dyn Simulation) -> Writes {
        let logs: Vec<(ProcessId, Log)> = sim.nodes().filter_map(|node| Some((node.id(), node.log()?))).collect();
        let log_kind = logs.first().map(|(_, log)| log.kind());
        let mut commits = sim.facts().commits().clone();
        logs.iter().for_each(|&(_, log)| commits.remember(log));
        let holders = |position: usize, term: Option<Term>, value| -> NodeSet {
            let holds = |(_, log): &&(ProcessId, Log)| {
                let entry = log.get(position).filter(|entry| entry.term.is_some());
                entry.is_some_and(|entry| entry.value == value && (term.is_none() || entry.term == term))
            };
            logs.iter().filter(holds).map(|&(node, _)| node).collect()
        };
        let (mut uncommitted, mut stored) = (BTreeSet::new(), BTreeSet::new());
        for &(_, log) in &logs {
            for (position, entry) in log.entries().enumerate() {
                let term = entry.term.filter(|_| log.kind() != LogKind::Slots);
                stored.extend(entry.value.map(|value| (value, position as u64, term)));
                let Some(term) = entry.term.filter(|_| !commits.contains(log, position)) else { continue };
                // In Paxos, a majority can have chosen a value although no node has heard of it.
                if log.kind() != LogKind::Slots
                    || !sim.kernel().members.is_majority(holders(position, None, entry.value))
                {
                    let holders = holders(position, entry.term, entry.value);
                    uncommitted.insert(UncommittedEntry {
                        index: position as u64 + 1,
                        term,
                        value: entry.value,
                        holders,
                    });
                }
            }
        }
        let mut committed: Vec<ShortText> = commits.values().collect();
        // A database has no log to inspect. A write in the primary's WAL takes effect once no standby holds it up.
        let primary = sim.facts().writability().filter(|it| it.can_commit()).and_then(|it| it.leader);
        for (index, &(_, value)) in (1..).zip(&sim.kernel().database_writes) {
            if sim.topology().nodes().any(|node| sim.has_database_write(node, index)) {
                stored.insert((value, index, None));
            }
            if primary.is_some_and(|node| sim.has_database_write(node, index)) {
                committed.push(value);
            }
        }
        let stored = stored.into_iter().map(|(value, ..)| value).collect();
        Writes { log_kind, requests: find_fates(sim, committed, stored), uncommitted: Vec::from_iter(uncommitted) }
    }
}

fn count_values(values: Vec<ShortText>) -> BTreeMap<ShortText, usize> {
    let mut counts = BTreeMap::new();
    values.into_iter().for_each(|value| *counts.entry(value).or_default() += 1);
    counts
}

/// Logs identify a write only by its value. Among equal values, the acknowledged writes account for the entries first,
/// and then the latest attempts. `stored` has a value once for each distinct entry.
fn find_fates(sim: &dyn Simulation, committed: Vec<ShortText>, stored: Vec<ShortText>) -> Vec<Write> {
    let [mut unclaimed, mut unclaimed_entries] = [committed, stored].map(count_values);
    let requests =
        sim.kernel().clients.all().filter(|&(id, request)| !request.is_read && !sim.facts().is_app_attempt(id));
    let mut writes: Vec<Write> = requests
        .map(|(id, request)| Write {
            id,
            value: ShortText::from_u64(request.value),
            outcome: request.outcome,
            fate: Fate::Rejected,
        })
        .collect();
    let accepted = writes.iter_mut().filter(|write| write.outcome != RequestOutcome::Rejected);
    let (acknowledged, others): (Vec<_>, Vec<_>) =
        accepted.partition(|write| matches!(write.outcome, RequestOutcome::Written { .. }));
    for write in acknowledged.into_iter().chain(others.into_iter().rev()) {
        let commits = unclaimed.entry(write.value).or_default();
        let entries = unclaimed_entries.entry(write.value).or_default();
        write.fate = match (write.outcome, *commits > 0, *entries > 0) {
            (RequestOutcome::Written { is_lost: true, .. }, ..) | (_, true, false) => Fate::Lost,
            (RequestOutcome::Written { .. }, ..) | (_, true, true) => Fate::Committed,
            (_, false, true) => Fate::Stored,
            (_, false, false) => Fate::Absent,
        };
        *commits = commits.saturating_sub(1);
        *entries = entries.saturating_sub(usize::from(write.fate != Fate::Lost));
    }
    writes
}
