//! The stretches of a run in which a condition held.

use crate::sim::Micros;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Period {
    pub from: Micros,
    /// `None` while it lasts.
    pub until: Option<Micros>,
}

impl Period {
    pub fn length(self, now: Micros) -> Micros {
        self.until.unwrap_or(now) - self.from
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Periods(Vec<Period>);

impl Periods {
    /// Every period in order, even one that ended at the instant when it began.
    pub fn all(&self) -> &[Period] {
        &self.0
    }

    /// The periods that took some time or haven't ended.
    pub fn lasting(&self) -> impl Iterator<Item = Period> {
        self.0.iter().copied().filter(|period| period.until != Some(period.from))
    }

    /// When the current period began.
    pub fn ongoing_since(&self) -> Option<Micros> {
        self.0.last().filter(|period| period.until.is_none()).map(|period| period.from)
    }

    pub fn is_ongoing(&self) -> bool {
        self.ongoing_since().is_some()
    }

    /// For how long the condition held between the times `from` and `until`, which must not be in the future.
    pub fn total_between(&self, from: Micros, until: Micros) -> Micros {
        let share = |period: &Period| period.until.unwrap_or(until).min(until).saturating_sub(period.from.max(from));
        self.0.iter().map(share).sum()
    }

    /// Continues the latest period if it ended at `now`.
    pub(super) fn reopen(&mut self, now: Micros) {
        if let Some(period) = self.0.last_mut() {
            period.until.take_if(|until| *until == now);
        }
    }

    pub(crate) fn set(&mut self, now: Micros, holds: bool) {
        match self.0.last_mut().filter(|period| period.until.is_none()) {
            Some(period) if !holds => period.until = Some(now),
            None if holds => self.0.push(Period { from: now, until: None }),
            _ => {}
        }
    }
}
