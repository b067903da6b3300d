//! Counts the scheduler's jobs against its schedule. A job is due every `interval`, starting with the first that ran.

use super::push_bounded;
use crate::sim::Micros;
use crate::sim::facts::Period;
use std::collections::VecDeque;

#[derive(Clone, Debug, Default)]
pub struct Schedule {
    pub(in crate::sim) interval: Micros,
    /// `None` until a job has started.
    next_due: Option<Micros>,
    missed: u64,
    /// The latest gaps that are over.
    gaps: VecDeque<MissedRuns>,
}

/// Runs in a row that never started, because the next one was due first.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MissedRuns {
    /// From when the first of them was due, until a job started again.
    pub period: Period,
    pub count: u64,
    interval: Micros,
}

impl MissedRuns {
    /// How many of them had been missed by the time `at`.
    pub fn count_by(self, at: Micros) -> u64 {
        self.count.min(at.saturating_sub(self.period.from) / self.interval)
    }
}

impl Schedule {
    pub(super) fn record_start(&mut self, now: Micros) {
        let gap = self.open_gap(now);
        let missed = gap.map_or(0, |gap| gap.count);
        if let Some(gap) = gap {
            self.missed += missed;
            push_bounded(&mut self.gaps, MissedRuns { period: Period { until: Some(now), ..gap.period }, ..gap });
        }
        // A job that starts early moves the schedule, so that it can't make up for a later one.
        let started_for = self.next_due.map_or(now, |due| now.min(due + missed * self.interval));
        self.next_due = Some(started_for + self.interval);
    }

    /// Ends the schedule, because the kind or pace of the work has changed. The next job begins a new one.
    pub(in crate::sim) fn restart(&mut self, now: Micros, interval: Micros) {
        self.record_start(now);
        self.next_due = None;
        self.interval = interval;
    }

    fn open_gap(&self, now: Micros) -> Option<MissedRuns> {
        let from = self.next_due?;
        let count = now.saturating_sub(from).checked_div(self.interval)?;
        (count > 0).then_some(MissedRuns { period: Period { from, until: None }, count, interval: self.interval })
    }

    /// The number of runs that have been missed by the time `now`.
    pub(in crate::sim) fn missed(&self, now: Micros) -> u64 {
        self.missed + self.open_gap(now).map_or(0, |gap| gap.count)
    }

    pub(in crate::sim) fn gaps(&self, now: Micros) -> impl Iterator<Item = MissedRuns> {
        self.gaps.iter().copied().chain(self.open_gap(now))
    }
}
