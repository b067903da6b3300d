//! The lines of a run's timeline that say when writes were blocked, when they resumed, and when their margin changed.

use super::lines::Lines;
use conclave_engine::sim::facts::{Missing, Writability};
use conclave_engine::sim::{Micros, NodeSet, Simulation};
use conclave_text::writes::describe_writability;

/// The nodes that slow every commit down, and how many leaders confirm writes.
type Caveats = (NodeSet, usize);

#[derive(Default)]
pub(super) struct WriteLines {
    /// What the latest line says, or what held when the first leader was in place.
    listed: Option<(Writability, Caveats)>,
    /// The next line. It waits for the end of its instant, because a later step can still change it.
    pending: Option<(Micros, (Writability, Caveats), String)>,
    latest_text: String,
}

impl WriteLines {
    pub fn record(&mut self, sim: &dyn Simulation, at: Micros) {
        let Some(now) = sim.facts().writability() else { return };
        let caveats = (sim.facts().slow_acknowledgers(now), sim.facts().confirming_leaders().len());
        // Until the first fault, the margin only grows as the followers join.
        if now.can_commit() && sim.facts().last_fault_at() == 0 && self.listed.is_none_or(|(it, _)| it.can_commit()) {
            self.listed = Some((now, caveats));
        }
        let is_news = match self.listed {
            // The lines about elections already say when a blocked cluster has no leader.
            Some((listed, _)) if now.missing != listed.missing => {
                listed.can_commit() || now.missing != Some(Missing::Leader)
            }
            Some((listed, earlier)) => {
                now.can_commit() && (now.has, now.needs, caveats) != (listed.has, listed.needs, earlier)
            }
            None => {
                self.listed = now.can_commit().then_some((now, caveats));
                sim.accounts().current_stall().is_some()
            }
        };
        self.pending = is_news.then(|| describe_writability(sim)).flatten().map(|text| (at, (now, caveats), text));
    }

    pub fn push_before(&mut self, time: Micros, lines: &mut Lines) {
        if let Some((at, fact, text)) = self.pending.take_if(|(at, ..)| *at < time) {
            self.listed = Some(fact);
            if text != self.latest_text {
                lines.push(at, &text);
                self.latest_text = text;
            }
        }
    }
}
