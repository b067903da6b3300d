//! The failovers that have been played to their end. Unlike the facts, they stay when the player rewinds.

use crate::accounts::failover::{Failover, Phase};
use crate::sim::{EventId, Simulation};
use std::sync::Arc;

#[derive(Clone, Debug)]
pub struct PlayedFailover {
    pub failover: Arc<Failover>,
    pub phases: Vec<Phase>,
}

impl PlayedFailover {
    fn new(sim: &dyn Simulation, failover: &Arc<Failover>) -> PlayedFailover {
        PlayedFailover { failover: failover.clone(), phases: sim.accounts().phases(failover) }
    }
}

#[derive(Clone, Debug, Default)]
pub struct PlayedFailovers(Vec<PlayedFailover>);

impl PlayedFailovers {
    pub(super) fn update(&mut self, sim: &dyn Simulation) {
        let failovers = sim.accounts().failovers();
        // A failover can be reopened just after its end.
        let last = self.0.len().checked_sub(1).and_then(|index| failovers.get(index));
        self.0.pop_if(|played| last.is_some_and(|last| last.ended != played.failover.ended));
        for failover in failovers.iter().skip(self.0.len()).filter(|failover| failover.ended.is_some()) {
            self.0.push(PlayedFailover::new(sim, failover));
        }
    }

    pub(super) fn truncate(&mut self, event: EventId) {
        self.0.retain(|played| played.failover.ended.is_some_and(|mark| mark.event < event));
    }

    /// The last failover that has been played, which may be in progress in `sim`. `None` if it was a stall, or an
    /// uneventful first election.
    pub fn latest(&self, sim: &dyn Simulation) -> Option<PlayedFailover> {
        let open = sim.accounts().failovers().get(self.0.len()).map(|failover| PlayedFailover::new(sim, failover));
        open.or_else(|| self.0.last().cloned())
            .filter(|played| played.failover.is_eventful() && !played.failover.is_stall)
    }
}
