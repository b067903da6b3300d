//! Brings the facts and the accounts of a run with a history up to date after each step.

use super::World;
use crate::sim::Simulation;
use crate::sim::journal::ACTION_READER;
use crate::sim::protocol::Protocol;

impl<P: Protocol> World<P> {
    #[inline]
    pub(super) fn update_facts(&mut self) {
        if self.kernel.history.is_enabled() {
            let is_eventful = self.kernel.facts.needs_update(&self.kernel, self.message_kinds());
            if is_eventful || self.kernel.facts.is_attentive() || self.kernel.tracks_transitions {
                self.record_facts(is_eventful);
            }
            if is_eventful || self.kernel.facts.is_action_reader_attentive {
                self.read_actions();
            }
            if self.kernel.facts.write_outages.has_rival_writers() {
                self.recount_writers();
            }
        }
    }

    /// A database can finish stopping in a routine step.
    #[inline(never)]
    fn recount_writers(&mut self) {
        let count = self.kernel.topology.nodes().filter(|&node| self.write_path(node).is_some()).count();
        self.kernel.facts.write_outages.set_writers(self.kernel.now, count);
    }

    #[inline(never)]
    fn read_actions(&mut self) {
        let facts = &mut self.kernel.facts;
        let new_reader = ACTION_READER.get().filter(|_| facts.step.is_action() && self.new_reader.is_some());
        let mut reader = facts.action_reader.lend().or_else(|| new_reader.map(|new| new()));
        self.kernel.facts.is_action_reader_attentive = reader.as_mut().is_some_and(|reader| reader.read(self));
        self.kernel.facts.action_reader.restore(reader);
    }

    /// Each part leaves the kernel for its update, because it reads the rest of the run.
    #[inline(never)]
    fn record_facts(&mut self, is_eventful: bool) {
        if is_eventful {
            let mut facts = self.kernel.facts.lend();
            facts.update(self);
            self.kernel.facts.restore(facts);
        }
        let is_watched = is_eventful || self.kernel.facts.is_attentive();
        if is_watched && self.replicates_writes() {
            let mut outages = self.kernel.facts.write_outages.lend();
            outages.update(self);
            self.kernel.facts.write_outages.restore(outages);
        }
        if self.kernel.tracks_transitions {
            let mut transitions = self.kernel.facts.transitions.lend().unwrap_or_default();
            transitions.update(self);
            self.kernel.facts.transitions.restore(Some(transitions));
        }
        if let Some(new_reader) = self.new_reader.filter(|_| is_watched) {
            let mut reader = self.kernel.facts.reader.lend().unwrap_or_else(new_reader);
            self.kernel.facts.is_reader_attentive = reader.read(self);
            self.kernel.facts.reader.restore(Some(reader));
        }
    }
}
