//! When writes were blocked, as far as the run has been played. Unlike the facts, this stays when the player rewinds.

use crate::sim::facts::Period;
use crate::sim::{EventId, Micros, Simulation};

/// Each step in which writes were blocked (`true`) or resumed.
#[derive(Clone, Debug, Default)]
pub struct PlayedWriteOutages(Vec<(EventId, Micros, bool)>);

impl PlayedWriteOutages {
    pub(super) fn update(&mut self, sim: &dyn Simulation) {
        let is_blocked = sim.facts().write_outages().last().is_some_and(|it| it.period.until.is_none());
        if is_blocked != self.0.last().is_some_and(|&(.., was_blocked)| was_blocked) {
            self.0.push((sim.event_count() - 1, sim.now(), is_blocked));
        }
    }

    pub(super) fn truncate(&mut self, event: EventId) {
        self.0.truncate(self.0.partition_point(|&(at, ..)| at < event));
    }

    /// The outages in order. The last one may still be open.
    pub fn periods(&self) -> impl DoubleEndedIterator<Item = Period> {
        self.0.chunks(2).map(|pair| Period { from: pair[0].1, until: pair.get(1).map(|&(_, at, _)| at) })
    }
}
