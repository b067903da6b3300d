//! The lines of a run's timeline that say when writes were blocked, when they resumed, and when their margin changed.

use super::lines::Lines;
use conclave_engine::sim::facts::{Missing, Writability};
use conclave_engine::sim::{Micros, Simulation};
use conclave_text::writes::describe_writability;

#[derive(Default)]
pub(super) struct WriteLines {
    /// What the latest line said, or what held once the first leader was in place.
    listed: Option<Writability>,
    /// The next line. It waits for the end of its instant, because a later step can still change it.
    pending: Option<(Micros, Writability, String)>,
}

impl WriteLines {
    pub fn record(&mut self, sim: &dyn Simulation, at: Micros) {
        let Some(now) = sim.facts().writability() else { return };
        let is_news = match self.listed {
            // The lines about elections already say when a blocked cluster has no leader.
            Some(listed) if now.missing != listed.missing => {
                listed.can_commit() || now.missing != Some(Missing::Leader)
            }
            Some(listed) => now.can_commit() && (now.has, now.needs) != (listed.has, listed.needs),
            None => {
                self.listed = Some(now).filter(|it| it.can_commit());
                sim.accounts().current_stall().is_some()
            }
        };
        self.pending = is_news.then(|| describe_writability(sim)).flatten().map(|text| (at, now, text));
    }

    pub fn push_before(&mut self, time: Micros, lines: &mut Lines) {
        if let Some((at, fact, text)) = self.pending.take_if(|(at, ..)| *at < time) {
            self.listed = Some(fact);
            lines.push(at, &text);
        }
    }
}
