//! Follows the nodes that a repair has brought back, until they follow the leader and have its data.

use super::situation::{Situation, current_leader};
use crate::accounts::algorithms::is_on;
use crate::accounts::failover::{Faults, Mark};
use crate::sim::facts::{Step, StepDown};
use crate::sim::journal::Effect;
use crate::sim::{CoordinationState, LogEntry, LogKind, NodeSet, Note, ProcessId, Role, Simulation};

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Recovery {
    /// The nodes that run again, or have their link to the leader or the service back.
    pub nodes: NodeSet,
    /// Those of them that have yet to find the leader, or their place in line.
    pub searching: NodeSet,
    /// Those of them that lack some of the leader's data, or that Kafka doesn't count as in sync.
    pub behind: NodeSet,
    /// The old primaries among them that can't catch up, because they have diverged and nothing will rewind them.
    pub stranded: NodeSet,
    /// When the last of them had found the leader.
    pub rejoined: Option<Mark>,
    /// When the last of them had caught up. `None` unless the nodes replicate writes.
    pub caught_up: Option<Mark>,
    /// How one of them gave up a leadership that it had lost while it was away.
    pub step_down: Option<StepDown>,
    /// The first time that one of them had to discard log entries, and how many.
    pub truncation: Option<(Mark, ProcessId, u64)>,
    /// When it was complete, or a later action stopped or cut off one of the nodes again.
    pub ended: Option<Mark>,
    heard: NodeSet,
}

impl Recovery {
    /// `None` unless the `actions` bring a node back.
    pub(super) fn begin(sim: &dyn Simulation, actions: &Faults, situation: &Situation) -> Option<Recovery> {
        let is_needed = |peer: ProcessId| Some(peer) == situation.leader || !peer.is_node() && peer != ProcessId::Store;
        let repaired = sim.journal().all_impairments().filter(|(.., it)| {
            matches!(it.effect, Effect::Stopped | Effect::Cut)
                && it.repair.as_ref().is_some_and(|it| actions.contains(it))
        });
        let ends = repaired.flat_map(|(from, to, _)| [(from, to), (to, from)]);
        let returned = ends.filter(|&(node, peer)| node.is_node() && (node == peer || is_needed(peer)));
        let mut nodes: NodeSet = returned.map(|(node, _)| node).filter(|&node| sim.node(node).is_up()).collect();
        nodes = nodes - situation.leader.into_iter().collect();
        (sim.elects_leader() && !nodes.is_empty()).then(|| Recovery {
            nodes,
            searching: nodes,
            behind: if sim.replicates_writes() { nodes } else { NodeSet::default() },
            ..Recovery::default()
        })
    }

    pub fn is_open(&self) -> bool {
        self.ended.is_none()
    }

    pub(super) fn update(&mut self, sim: &dyn Simulation, step: &Step, situation: &mut Situation, is_latest: bool) {
        let now = Mark::now(sim);
        let leader = current_leader(sim);
        let is_disturbed = !is_latest && step.is_action() && !(Situation::of(sim).unreached & self.nodes).is_empty();
        let has_lost_leader = situation.leader.is_some() && leader != situation.leader;
        if is_disturbed || has_lost_leader || self.nodes.nodes().any(|node| !sim.node(node).is_up()) {
            self.ended = Some(now);
            return;
        }
        self.record_step(sim, step);
        let Some(leader) = leader else { return };
        let before = (self.searching, self.behind);
        self.searching = self.searching.nodes().filter(|&node| !self.has_rejoined(sim, node, leader)).collect();
        let is_behind = |&node: &ProcessId| self.searching.contains(node) || !has_caught_up(sim, node, leader);
        self.behind = self.behind.nodes().filter(is_behind).collect();
        self.stranded = (self.behind - self.searching) & stranded(sim);
        if (self.searching, self.behind) == before && situation.leader.is_some() {
            return;
        }
        *situation = Situation::of(sim);
        if self.searching.is_empty() {
            self.rejoined = self.rejoined.or(Some(now));
            self.ended = self.behind.is_empty().then_some(now);
            self.caught_up = self.ended.filter(|_| sim.replicates_writes());
        }
    }

    fn record_step(&mut self, sim: &dyn Simulation, step: &Step) {
        let now = Mark::now(sim);
        let step_down =
            sim.facts().step_downs().last().filter(|it| it.step == now.event && self.nodes.contains(it.node));
        self.step_down = self.step_down.or(step_down.copied());
        let Some(node) = step.process.filter(|&it| it.is_node() && self.nodes.contains(it)) else { return };
        if step
            .delivery
            .is_some_and(|flight| !flight.message.from.is_node() || !self.nodes.contains(flight.message.from))
        {
            self.heard = self.heard | node.into();
        }
        for &note in &step.notes {
            let count = match note {
                Note::EntriesTruncated { first, last } => last + 1 - first,
                Note::TransactionsTruncated { count, .. } | Note::RecordsTruncated { count } => count,
                _ => continue,
            };
            self.truncation = self.truncation.or((count > 0).then_some((now, node, count)));
        }
    }

    fn has_rejoined(&self, sim: &dyn Simulation, id: ProcessId, leader: ProcessId) -> bool {
        let node = sim.node(id);
        if id == leader || !self.heard.contains(id) || node.is_leader() {
            return id == leader;
        }
        if !sim.has_service() {
            return node.role() == Role::Follower
                && node.known_leader() == Some(leader)
                && node.term() == sim.node(leader).term();
        }
        match (sim.inspect(id).coordination, sim.service_record()) {
            (Some(CoordinationState::Session { sequence, .. }), Some(CoordinationState::Queue { owners, .. })) => {
                sequence.is_some() && owners.contains(&id)
            }
            (
                Some(
                    CoordinationState::Lease { holder: known, .. } | CoordinationState::Partition { leader: known, .. },
                ),
                _,
            ) => known == Some(leader),
            _ => node.known_leader() == Some(leader),
        }
    }
}

fn stranded(sim: &dyn Simulation) -> NodeSet {
    let databases = sim.replication().filter(|_| !is_on(sim, "use_pg_rewind")).map(|it| it.databases);
    databases.into_iter().flatten().filter(|it| it.is_diverged).map(|it| it.node).collect()
}

fn has_caught_up(sim: &dyn Simulation, node: ProcessId, leader: ProcessId) -> bool {
    if let Some(replication) = sim.replication() {
        return node == leader || replication.databases.iter().any(|it| it.node == node && it.streams_from.is_some());
    }
    match sim.service_record() {
        Some(CoordinationState::Partition { in_sync, .. }) if !in_sync.contains(&node) => false,
        _ => has_committed_entries(sim, node, leader),
    }
}

/// Whether `node` has all of the leader's committed entries.
fn has_committed_entries(sim: &dyn Simulation, node: ProcessId, leader: ProcessId) -> bool {
    let Some((own, led)) = sim.node(node).log().zip(sim.node(leader).log()) else { return true };
    // Paxos proposes a slot's value again in later ballots.
    let is_same = |a: LogEntry, b: LogEntry| match led.kind() {
        LogKind::Slots => a.value == b.value && (a.term.is_some() || a.is_committed),
        _ => (a.term, a.value) == (b.term, b.value),
    };
    let has_entry = |position| {
        let committed = led.get(position).filter(|entry| entry.is_committed);
        committed.is_none_or(|entry| own.get(position).is_some_and(|it| is_same(it, entry)))
    };
    // The first entry that the logs aren't known to share, or else the last committed one, usually decides.
    let common = own.known_common_len(led);
    has_entry(common)
        && (common..led.committed_len()).rev().all(has_entry)
        && (led.committed_len()..led.committed_end()).all(has_entry)
}
