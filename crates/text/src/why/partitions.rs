//! Looks up in the journal which action cut a link.

use super::explainer::Explainer;
use conclave_engine::sim::journal::{Effect, Impairment};
use conclave_engine::sim::{Event, EventId, ProcessId};

impl<'a> Explainer<'a> {
    /// The action that cut the link from `from` to `to`, if the link was still cut just before event `end`.
    pub(super) fn last_partition(&self, from: ProcessId, to: ProcessId, end: EventId) -> Option<&'a Event> {
        let lasted =
            |it: &&Impairment| it.began.event < end && it.repair.as_ref().is_none_or(|it| it.mark.event >= end);
        let mut cuts = self.sim.journal().impairments(from, to).iter().filter(|it| it.effect == Effect::Cut);
        self.event(cuts.find(lasted)?.began.event)
    }

    /// The latest action that cut a link to or from `process`, among the links that were still cut just before event
    /// `end`.
    pub(super) fn last_partition_around(&self, process: ProcessId, end: EventId) -> Option<&'a Event> {
        let topology = self.sim.topology();
        let others = topology.processes();
        let links = others.filter(|&other| other != process).flat_map(|other| [(process, other), (other, process)]);
        links.filter_map(|(from, to)| self.last_partition(from, to, end)).max_by_key(|event| event.id)
    }
}
