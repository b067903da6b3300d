//! The lines of a run's timeline that say when writes were blocked, when they resumed, and when their margin changed.

use super::lines::Lines;
use conclave_engine::sim::facts::{Missing, Writability};
use conclave_engine::sim::{Micros, NodeSet, Simulation};
use conclave_text::writes::describe_writability;

#[derive(Default)]
pub(super) struct WriteLines {
    /// The fact and the slow nodes of the latest line, or of the moment when the first leader was in place.
    listed: Option<(Writability, NodeSet)>,
    /// The next line. It waits for the end of its instant, because a later step can still change it.
    pending: Option<(Micros, (Writability, NodeSet), String)>,
}

impl WriteLines {
    pub fn record(&mut self, sim: &dyn Simulation, at: Micros) {
        let Some(now) = sim.facts().writability() else { return };
        let slow = sim.facts().slow_acknowledgers(now);
        // Until the first fault, the margin only grows as the followers join.
        if now.can_commit() && sim.facts().last_fault_at() == 0 && self.listed.is_none_or(|(it, _)| it.can_commit()) {
            self.listed = Some((now, slow));
        }
        let is_news = match self.listed {
            // The lines about elections already say when a blocked cluster has no leader.
            Some((listed, _)) if now.missing != listed.missing => {
                listed.can_commit() || now.missing != Some(Missing::Leader)
            }
            Some((listed, was_slow)) => {
                now.can_commit() && (now.has, now.needs, slow) != (listed.has, listed.needs, was_slow)
            }
            None => {
                self.listed = now.can_commit().then_some((now, slow));
                sim.accounts().current_stall().is_some()
            }
        };
        self.pending = is_news.then(|| describe_writability(sim)).flatten().map(|text| (at, (now, slow), text));
    }

    pub fn push_before(&mut self, time: Micros, lines: &mut Lines) {
        if let Some((at, fact, text)) = self.pending.take_if(|(at, ..)| *at < time) {
            self.listed = Some(fact);
            lines.push(at, &text);
        }
    }
}
