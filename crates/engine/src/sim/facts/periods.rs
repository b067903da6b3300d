//! The stretches of a run in which a condition held.

use crate::sim::Micros;

/// A stretch of simulated time. Times are in microseconds since the start of the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Period {
    /// When it began.
    pub from: Micros,
    /// When it ended, or `None` while it lasts.
    pub until: Option<Micros>,
}

impl Period {
    pub(super) fn is_instant(self) -> bool {
        self.until == Some(self.from)
    }

    /// Its duration, up to `now` if it hasn't ended.
    pub fn length(self, now: Micros) -> Micros {
        self.until.unwrap_or(now) - self.from
    }

    /// How much of it lies between the times `from` and `until`, which must not be in the future.
    pub fn share_of(self, from: Micros, until: Micros) -> Micros {
        self.until.unwrap_or(until).min(until).saturating_sub(self.from.max(from))
    }
}

/// The stretches of a run in which a condition held.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Periods(Vec<Period>);

impl Periods {
    /// Every period in order, even one that ended at the instant when it began.
    pub fn all(&self) -> &[Period] {
        &self.0
    }

    /// The periods that took some time or haven't ended.
    pub fn lasting(&self) -> impl Iterator<Item = Period> {
        self.0.iter().copied().filter(|period| !period.is_instant())
    }

    /// When the current period began.
    pub fn ongoing_since(&self) -> Option<Micros> {
        self.0.last().filter(|period| period.until.is_none()).map(|period| period.from)
    }

    /// Whether the condition holds now.
    pub fn is_ongoing(&self) -> bool {
        self.ongoing_since().is_some()
    }

    /// For how long the condition held between the times `from` and `until`, which must not be in the future.
    pub fn total_between(&self, from: Micros, until: Micros) -> Micros {
        self.0.iter().map(|period| period.share_of(from, until)).sum()
    }

    /// Continues the latest period if it ended at `now`, and returns whether it did.
    pub(super) fn reopen(&mut self, now: Micros) -> bool {
        self.0.last_mut().is_some_and(|period| period.until.take_if(|until| *until == now).is_some())
    }

    pub(crate) fn set(&mut self, now: Micros, holds: bool) {
        match self.0.last_mut().filter(|period| period.until.is_none()) {
            Some(period) if !holds => period.until = Some(now),
            None if holds => self.0.push(Period { from: now, until: None }),
            _ => {}
        }
    }
}
