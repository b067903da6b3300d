//! Long work on a run, such as a far seek, can be done in slices, so that the web app responds in between.

use std::ops::ControlFlow;

pub type Percent = u8;

/// The result of the work, or else how much of it is done.
pub type Progress<T> = ControlFlow<T, Percent>;

/// How much work is left in a slice, measured in simulated events.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Allowance(pub u64);

impl Allowance {
    pub const UNLIMITED: Allowance = Allowance(u64::MAX);

    pub fn is_spent(self) -> bool {
        self.0 == 0
    }

    pub fn spend(&mut self, events: u64) {
        self.0 = self.0.saturating_sub(events);
    }
}

/// How far `current` has come on the way from `start` to `end`.
pub fn percent(start: u64, current: u64, end: u64) -> Percent {
    let done = u128::from(current.min(end).saturating_sub(start));
    (100 * done / u128::from(end.saturating_sub(start).max(1))) as Percent
}
