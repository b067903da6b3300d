//! Blames the crashes, pauses and cuts that keep processes apart.

use super::Faults;
use crate::sim::journal::Impairment;
use crate::sim::{Micros, NodeSet, ProcessId, Simulation};

/// The cluster as it would be now if only these `faults` had been injected.
pub struct Only<'a> {
    sim: &'a dyn Simulation,
    pub faults: &'a Faults,
}

impl Only<'_> {
    fn is_open(&self, from: ProcessId, to: ProcessId) -> bool {
        let remains = |it: &Impairment| it.fault.as_ref().is_none_or(|fault| self.faults.contains(fault));
        !self
            .sim
            .journal()
            .impairments(from, to)
            .iter()
            .any(|it| it.is_break() && it.until > self.sim.now() && remains(it))
    }

    fn runs(&self, process: ProcessId) -> bool {
        // A scenario can begin with a process that is down.
        self.sim.kernel().runtimes[self.sim.topology().slot(process)].incarnation > 0 && self.is_open(process, process)
    }

    /// Whether a message from `from` reaches `to`. TCP needs the way back too.
    pub fn passes(&self, from: ProcessId, to: ProcessId) -> bool {
        self.runs(to) && self.is_open(from, to) && (!self.sim.network().config.is_tcp() || self.is_open(to, from))
    }

    pub fn connects(&self, one: ProcessId, other: ProcessId) -> bool {
        self.passes(one, other) && self.passes(other, one)
    }

    pub fn connected_nodes(&self, process: ProcessId) -> NodeSet {
        self.sim.nodes_where(|node| self.connects(process, node.id()))
    }
}

/// Starts from every crash, pause and cut that is still in effect, and leaves out each one without which `is_broken` still holds.
/// It tries the newest first, so of two faults that each suffice, the earlier remains. Empty if even all of them don't suffice.
pub fn needed(sim: &dyn Simulation, is_broken: &dyn Fn(&Only) -> bool) -> Faults {
    needed_among(sim, &Faults::default(), is_broken)
}

/// Like `needed`, but also starts from the `suspects`.
pub fn needed_among(sim: &dyn Simulation, suspects: &Faults, is_broken: &dyn Fn(&Only) -> bool) -> Faults {
    let mut faults = breaks_since(sim, sim.now(), &|_, _| true);
    faults.merge(suspects);
    if !is_broken(&Only { sim, faults: &faults }) {
        return Faults::default();
    }
    for index in (0..faults.0.len()).rev() {
        let fault = faults.0.remove(index);
        if !is_broken(&Only { sim, faults: &faults }) {
            faults.0.insert(index, fault);
        }
    }
    faults
}

/// The faults that keep `process` from running.
pub fn stopping(sim: &dyn Simulation, process: ProcessId) -> Faults {
    stops_since(sim, sim.now(), process)
}

/// The faults that have kept `process` from running past the time `since`.
pub fn stops_since(sim: &dyn Simulation, since: Micros, process: ProcessId) -> Faults {
    breaks_since(sim, since, &|from, to| from == process && to == process)
}

/// The faults that keep any of the `nodes` from any of the `peers`.
pub fn separating(sim: &dyn Simulation, nodes: NodeSet, peers: NodeSet) -> Faults {
    let gains_nothing =
        |only: &Only, node| (peers - sim.node(node).connected_nodes()).nodes().all(|peer| !only.connects(node, peer));
    needed(sim, &|only| nodes.nodes().all(|node| gains_nothing(only, node)))
}

/// Selects directed links. A process counts as the link to itself.
type Links<'a> = &'a dyn Fn(ProcessId, ProcessId) -> bool;

fn breaks<'a>(sim: &'a dyn Simulation, links: Links<'a>) -> impl Iterator<Item = &'a Impairment> {
    sim.journal().all_impairments().filter(move |&(from, to, it)| it.is_break() && links(from, to)).map(|(.., it)| it)
}

/// The faults that have kept any of the `links` broken past the time `since`.
pub fn breaks_since(sim: &dyn Simulation, since: Micros, links: Links) -> Faults {
    Faults::of(breaks(sim, links).filter(|it| it.until > since).flat_map(|it| &it.fault))
}

/// The actions that have repaired any of the `links` from the time `since` on.
pub fn repairs_since(sim: &dyn Simulation, since: Micros, links: Links) -> Faults {
    Faults::of(breaks(sim, links).filter(|it| it.until >= since).flat_map(|it| &it.repair))
}
