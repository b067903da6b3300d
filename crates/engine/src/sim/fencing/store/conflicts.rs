//! Applies writes and detects conflicts between leaders: lost updates, duplicate jobs and diverged logs.

use super::config::Job;
use super::{Conflict, LedgerEntry, Store, push_bounded};
use crate::sim::{Micros, ProcessId};

/// A database update, job run or log record that the store has accepted.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct WorkItem {
    number: u64,
    writer: ProcessId,
    at: Micros,
    done: bool,
}

impl WorkItem {
    fn to_conflict(self) -> Conflict {
        Conflict { writer: self.writer, at: self.at, number: self.number }
    }
}

impl Store {
    /// Applies a write and returns the other leader's write that it overwrote or duplicated, if any.
    pub(super) fn apply_write(&mut self, entry: &LedgerEntry) -> Option<Conflict> {
        let LedgerEntry { at: now, writer: from, number, finishes, .. } = *entry;
        match self.job {
            // Claiming a run again does no harm in itself.
            Job::None | Job::Invoices => None,
            Job::Database | Job::Payments => self.apply_update(now, from, number),
            Job::Scheduler => self.apply_job(now, from, number, finishes),
            Job::Partition => self.apply_record(now, from, number),
        }
    }

    /// Applies a database update based on row version `number`, creating the next version. Returns the other leader's
    /// update that it overwrote, if any.
    fn apply_update(&mut self, now: Micros, from: ProcessId, number: u64) -> Option<Conflict> {
        let lost = self.latest_by_other_writer(number, from);
        self.latest = self.latest.max(number + 1);
        push_bounded(&mut self.recent_work, WorkItem { number, writer: from, at: now, done: true });
        self.stats.lost_updates += u64::from(lost.is_some());
        lost.map(WorkItem::to_conflict)
    }

    fn apply_job(&mut self, now: Micros, from: ProcessId, number: u64, finishes: bool) -> Option<Conflict> {
        if finishes {
            if let Some(item) = self.recent_work.iter_mut().find(|item| item.number == number && item.writer == from) {
                item.done = true;
            }
            if let Some(index) = self.unfinished_jobs.iter().position(|&job| job == number) {
                // The job finished after all.
                self.unfinished_jobs.remove(index);
                self.stats.unfinished_runs -= 1;
            }
            return None;
        }
        let duplicated = self.recent_work.iter().find(|item| item.number == number && item.writer != from).copied();
        if number > self.latest {
            self.schedule.record_start(now);
            let abandoned = self.recent_work.iter().any(|item| item.number == self.latest && !item.done)
                && !self.recent_work.iter().any(|item| item.number == self.latest && item.done);
            if abandoned {
                self.unfinished_jobs.push(self.latest);
                self.stats.unfinished_runs += 1;
            }
        }
        self.latest = self.latest.max(number);
        push_bounded(&mut self.recent_work, WorkItem { number, writer: from, at: now, done: false });
        self.stats.duplicate_runs += u64::from(duplicated.is_some());
        duplicated.map(WorkItem::to_conflict)
    }

    /// Appends a log record at offset `number`, which the writer expects to be next. Returns another leader's
    /// conflicting record at that offset, if any.
    fn apply_record(&mut self, now: Micros, from: ProcessId, number: u64) -> Option<Conflict> {
        let diverged = self.latest_by_other_writer(number, from);
        self.latest = self.latest.max(number);
        push_bounded(&mut self.recent_work, WorkItem { number, writer: from, at: now, done: true });
        self.stats.diverged += u64::from(diverged.is_some());
        diverged.map(WorkItem::to_conflict)
    }

    /// The latest accepted write with this row version or log offset, if a writer other than `from` made it.
    fn latest_by_other_writer(&self, number: u64, from: ProcessId) -> Option<WorkItem> {
        self.recent_work.iter().rev().find(|item| item.number == number).filter(|item| item.writer != from).copied()
    }
}
