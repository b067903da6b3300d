//! Follows the nodes that a repair has brought back by their own steps, until they lead, or follow a leader and have its data.

use super::situation::{Situation, current_leader, uses_peers};
use crate::accounts::algorithms::is_on;
use crate::accounts::blame::service::reaches_majority;
use crate::accounts::failover::{Faults, Mark, Overwritten};
use crate::sim::facts::{Standing, Step, StepDown};
use crate::sim::journal::Effect;
use crate::sim::{
    CoordinationState, LogEntry, LogKind, Micros, NodeSet, Note, ProcessId, Reason, Role, Simulation, Term,
};

/// Why a ZooKeeper client discards a reply.
const CLOSED_CONNECTION: Reason = Reason("connection_closed_before");

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Recovery {
    /// The nodes that run again, or have their link to the leader, the service or the larger side back.
    pub nodes: NodeSet,
    /// Those of them that have yet to find a leader or their place in line, or to show that they still lead.
    pub searching: NodeSet,
    /// Those of them that lack some of the leader's data, or that Kafka doesn't count as in sync.
    pub behind: NodeSet,
    /// The old primaries among them that can't catch up, because they have diverged and nothing will rewind them.
    pub stranded: NodeSet,
    /// Those of them that have led ever since the repair.
    pub leading: NodeSet,
    /// Those of them that have found a leader or their place in line.
    pub followers: NodeSet,
    /// When the last follower was back with the leader, or had connected to ZooKeeper.
    pub rejoined: Option<Mark>,
    /// The leader that it found. A ZooKeeper client may join the queue while there is none.
    pub leader: Option<(ProcessId, Option<Term>)>,
    pub win: Option<(Mark, ProcessId)>,
    /// When the last of them had caught up. `None` unless the nodes replicate writes.
    pub caught_up: Option<Mark>,
    /// How one of them gave up a leadership that it had lost while it was away.
    pub step_down: Option<StepDown>,
    /// The first time that one of them had to discard log entries, and how many.
    pub truncation: Option<(Mark, ProcessId, u64)>,
    /// When it was complete, or a later action stopped or cut off a node that was still recovering.
    pub ended: Option<Mark>,
    heard: NodeSet,
    connected: Mark,
    /// Until then, a follower that missed the leader's heartbeats can still time out.
    disputed_until: Micros,
}

impl Recovery {
    /// `None` unless the `actions` bring a node back.
    pub(super) fn begin(sim: &dyn Simulation, actions: &Faults, situation: &Situation) -> Option<Recovery> {
        let leader = situation.leader.filter(|_| sim.accounts().failover_during(Mark::now(sim)).is_none());
        let repaired = sim.journal().all_impairments().filter(|(.., it)| {
            matches!(it.effect, Effect::Stopped | Effect::Cut)
                && it.repair.as_ref().is_some_and(|it| actions.contains(it))
        });
        let ends: Vec<_> = repaired.flat_map(|(from, to, _)| [(from, to), (to, from)]).collect();
        let side = |node| sim.node(node).connected_nodes().nodes().filter(|&it| !ends.contains(&(node, it))).count();
        let was_connected = |a, b| !ends.contains(&(a, b)) && sim.node(b).is_up() && sim.network().is_linked(a, b);
        let returns = |&&(node, peer): &&(ProcessId, ProcessId)| match peer {
            _ if !node.is_node() || !sim.node(node).is_up() || Some(node) == leader => false,
            ProcessId::Node(_) if leader.is_some() && !sim.accounts().rules.relays() => {
                node == peer || Some(peer) == leader && uses_peers(sim)
            }
            ProcessId::Node(_) => node == peer || !sim.has_service() && side(node) < side(peer),
            _ => peer != ProcessId::Store && !reaches_majority(sim, node, &was_connected),
        };
        let nodes: NodeSet = ends.iter().filter(returns).map(|&(node, _)| node).collect();
        let leading: NodeSet =
            sim.facts().open_tenures().filter(|it| it.from < sim.now()).map(|it| it.process).collect();
        (sim.elects_leader() && !nodes.is_empty()).then(|| Recovery {
            nodes,
            searching: nodes,
            behind: if sim.replicates_writes() { nodes } else { NodeSet::default() },
            leading: nodes & leading,
            disputed_until: sim.now() + sim.failover_rules().longest_timeout(),
            ..Recovery::default()
        })
    }

    pub fn is_open(&self) -> bool {
        self.ended.is_none()
    }

    /// The nodes that can still get further.
    pub fn pending(&self) -> NodeSet {
        (self.searching | self.behind) - self.stranded
    }

    pub(super) fn update(&mut self, sim: &dyn Simulation, step: &Step, situation: &mut Situation, is_latest: bool) {
        let now = Mark::now(sim);
        if !step.is_routine(sim) || situation.leader != current_leader(sim) {
            *situation = Situation::of(sim);
        }
        let is_cut_off = |node| !is_latest && step.is_action() && situation.unreached.contains(node);
        if (self.searching | self.behind).nodes().any(|node| !sim.node(node).is_up() || is_cut_off(node)) {
            self.ended = Some(now);
            return;
        }
        self.record_step(sim, step, situation.leader);
        let promoted = self.followers & sim.facts().running_leaders();
        (self.followers, self.searching) = (self.followers - promoted, self.searching | promoted);
        for node in self.searching.nodes() {
            if self.has_settled(sim, step, node, situation.leader) {
                self.searching = self.searching - node.into();
            }
        }
        let leader = situation.leader.or(self.leader.map(|it| it.0)).filter(|&it| sim.node(it).is_leader());
        let lacks_data = |node| !sim.node(node).is_leader() && leader.is_none_or(|it| !has_caught_up(sim, node, it));
        self.behind = self.behind.nodes().filter(|&node| self.searching.contains(node) || lacks_data(node)).collect();
        self.stranded = (self.behind - self.searching) & stranded(sim);
        self.ended = (self.searching | self.behind).is_empty().then_some(now);
        self.caught_up = self.ended.filter(|_| sim.replicates_writes());
    }

    fn record_step(&mut self, sim: &dyn Simulation, step: &Step, leader: Option<ProcessId>) {
        let now = Mark::now(sim);
        let step_down =
            sim.facts().step_downs().last().filter(|it| it.step == now.event && self.leading.contains(it.node));
        self.step_down = self.step_down.or(step_down.copied());
        self.leading = self.leading.nodes().filter(|&node| sim.node(node).is_leader()).collect();
        let Some(node) = step.process.filter(|&it| it.is_node() && self.nodes.contains(it)) else { return };
        let is_informed = |peer: ProcessId| !peer.is_node() || !self.searching.contains(peer) || Some(peer) == leader;
        let delivery = step.delivery.filter(|_| step.reason != Some(CLOSED_CONNECTION));
        if !self.heard.contains(node) && delivery.is_some_and(|flight| is_informed(flight.message.from)) {
            self.heard.insert(node);
            self.connected = now;
        }
        if step.notes.iter().any(|note| matches!(note, Note::SessionOpened { .. } | Note::Reconnected { .. })) {
            self.connected = now;
        }
        self.truncation = self.truncation.or(Overwritten::in_step(step).map(|it| (now, node, it.count)));
    }

    /// Whether a searching node has now won, kept its leadership or become a follower.
    fn has_settled(&mut self, sim: &dyn Simulation, step: &Step, id: ProcessId, current: Option<ProcessId>) -> bool {
        let node = sim.node(id);
        if self.leading.contains(id) {
            return current == Some(id) && sim.now() >= self.disputed_until && sim.accounts().challenger().is_none();
        }
        if node.is_leader() && node.standing() != Standing::ReplacedLeader {
            self.win = Some((Mark::now(sim), id));
            return true;
        }
        // The rest of a resumed node's inbox may contradict its first messages.
        let has_inbox = || sim.messages_in_flight().any(|it| it.message.to == id && it.arrives_at <= sim.now());
        if step.process != Some(id) || step.delivery.is_none() || !self.heard.contains(id) || has_inbox() {
            return false;
        }
        let (mark, leader) = match (sim.inspect(id).coordination, sim.service_record()) {
            (Some(CoordinationState::Session { sequence, .. }), Some(CoordinationState::Queue { owners, .. })) => {
                if sequence.is_none() || !owners.iter().skip(1).any(|&owner| owner == id) {
                    return false;
                }
                (self.connected, current)
            }
            (state, _) => match followed_leader(sim, id, state) {
                None => return false,
                leader => (Mark::now(sim), leader),
            },
        };
        self.followers.insert(id);
        self.rejoined = Some(mark);
        self.leader = leader.map(|leader| (leader, sim.node(leader).term()));
        true
    }
}

/// The leader that a node knows of, unless that one has stopped or been replaced.
fn followed_leader(sim: &dyn Simulation, id: ProcessId, state: Option<CoordinationState>) -> Option<ProcessId> {
    let node = sim.node(id);
    let leader = sim.node(match state {
        Some(CoordinationState::Lease { holder: known, .. } | CoordinationState::Partition { leader: known, .. }) => {
            known
        }
        _ if node.role() != Role::Follower || is_awaited(sim, id) => None,
        _ => node.known_leader().filter(|&it| node.term() == sim.node(it).term()),
    }?);
    let leads =
        if sim.has_service() { sim.facts().leader_on_record() == Some(leader.id()) } else { leader.is_leader() };
    (leads && leader.id() != id && leader.is_up() && leader.standing() != Standing::ReplacedLeader).then(|| leader.id())
}

/// Whether `node` can't acknowledge the leader's writes yet.
fn is_awaited(sim: &dyn Simulation, node: ProcessId) -> bool {
    sim.facts().writability().is_some_and(|it| it.absent.contains(node))
}

fn stranded(sim: &dyn Simulation) -> NodeSet {
    let databases = sim.replication().filter(|_| !is_on(sim, "use_pg_rewind")).map(|it| it.databases);
    databases.into_iter().flatten().filter(|it| it.is_diverged).map(|it| it.node).collect()
}

fn has_caught_up(sim: &dyn Simulation, node: ProcessId, leader: ProcessId) -> bool {
    if let Some(replication) = sim.replication() {
        return replication.databases.iter().any(|it| it.node == node && it.streams_from.is_some());
    }
    match sim.service_record() {
        Some(CoordinationState::Partition { in_sync, .. }) if !in_sync.contains(&node) || is_awaited(sim, node) => {
            false
        }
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
