//! The lines of a run's timeline that say when writes were blocked, and when they resumed.

use super::lines::Lines;
use conclave_engine::sim::facts::Missing;
use conclave_engine::sim::{Micros, Simulation};
use conclave_text::writes::describe_writability;

#[derive(Default)]
pub(super) struct WriteLines {
    /// Whether the wait for the first leader is over.
    has_started: bool,
    /// What the latest line said was missing.
    listed: Option<Missing>,
    /// The next line. It waits for the end of its instant, because a later step can still change it.
    pending: Option<(Micros, Option<Missing>, String)>,
}

impl WriteLines {
    pub fn record(&mut self, sim: &dyn Simulation, at: Micros) {
        let outage = sim.facts().write_outages().last().filter(|it| it.period.until.is_none());
        let missing = outage.and_then(|it| it.stages.last()).map(|&(_, missing)| missing);
        self.has_started |= missing.is_none() || sim.accounts().current_stall().is_some();
        // The lines about elections already say when a blocked cluster has no leader.
        let is_news = missing != self.listed && (self.listed.is_none() || missing != Some(Missing::Leader));
        let text = (self.has_started && is_news).then(|| describe_writability(sim)).flatten();
        self.pending = text.map(|text| (at, missing, text));
    }

    pub fn push_before(&mut self, time: Micros, lines: &mut Lines) {
        if let Some((at, missing, text)) = self.pending.take_if(|(at, ..)| *at < time) {
            self.listed = missing;
            lines.push(at, &text);
        }
    }
}
