//! The moments that a script or a caption can wait for, each with the process that it happened to.

use super::Facts;
use super::loss_detector::LossDetector;
use crate::sim::journal::Mark;
use crate::sim::system::app::outages::OutageCount;
use crate::sim::{CommitRule, CoordinationState, EventKind, NodeSet, Note, ProcessId, Simulation};
use std::mem::discriminant;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TransitionKind {
    /// A node or the service concludes that it has no working leader.
    Detected,
    /// A node wins a vote. In Zab, it must still synchronize its followers before it leads.
    VoteWon,
    /// A node begins to follow the leader with an identical log. In Zab, it has also finished synchronizing.
    CaughtUp,
    /// A running leader gives up its role.
    StepsDown,
    /// The controller adds a broker to the in-sync replicas, or removes it. With an app, the leader also knows of it.
    IsrChanged,
    /// A node acknowledges a client's write, or its confirmation reaches the app. In single-decree Paxos, a node learns
    /// the chosen value.
    Committed,
    /// A process handles a message of this kind.
    Received(u8),
    /// One of the app's [outages](super::AppFacts::outages) becomes apparent.
    AppStalled,
    /// A confirmation ends the app's outage.
    AppRecovered,
    /// A node or the proxy refuses one of the app's attempts.
    AppRefused,
    /// The app stops waiting for the response to an attempt.
    AppTimedOut,
}

impl TransitionKind {
    /// Every kind, with its name in scenario files. Links store a kind as its index, so only append to this list.
    pub const ALL: [(TransitionKind, &str); 11] = [
        (TransitionKind::Detected, "detected"),
        (TransitionKind::VoteWon, "vote won"),
        (TransitionKind::CaughtUp, "caught up"),
        (TransitionKind::StepsDown, "steps down"),
        (TransitionKind::IsrChanged, "ISR changed"),
        (TransitionKind::Committed, "committed"),
        (TransitionKind::Received(0), "received"),
        (TransitionKind::AppStalled, "app stalled"),
        (TransitionKind::AppRecovered, "app recovered"),
        (TransitionKind::AppRefused, "app refused"),
        (TransitionKind::AppTimedOut, "app timed out"),
    ];

    pub fn index(self) -> usize {
        TransitionKind::ALL.iter().take_while(|(kind, _)| discriminant(kind) != discriminant(&self)).count()
    }

    pub fn name(self) -> &'static str {
        TransitionKind::ALL[self.index()].1
    }

    /// Whether it means anything in this cluster.
    pub fn applies_to(self, sim: &dyn Simulation) -> bool {
        let has_logs = || sim.nodes().any(|node| node.log().is_some());
        match self {
            TransitionKind::Detected | TransitionKind::StepsDown => sim.elects_leader(),
            TransitionKind::VoteWon => !sim.has_service() && !sim.failover_rules().commits_alone,
            TransitionKind::CaughtUp => sim.elects_leader() && (has_logs() || sim.replication().is_some()),
            TransitionKind::IsrChanged => sim.facts().isr().is_some(),
            TransitionKind::Committed => has_logs() || !sim.elects_leader() || sim.replication().is_some(),
            TransitionKind::Received(_) => true,
            TransitionKind::AppStalled
            | TransitionKind::AppRecovered
            | TransitionKind::AppRefused
            | TransitionKind::AppTimedOut => sim.facts().app().is_some(),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Transition {
    pub kind: TransitionKind,
    pub process: ProcessId,
    pub mark: Mark,
    /// Whether it holds for the cluster, and not only for this process. That is false for a detection other than the
    /// first of its loss, and for a follower that catches up while another one within the leader's reach is still behind.
    pub is_decisive: bool,
}

/// # Transitions
impl<'a> Facts<'a> {
    /// The latest transitions of each kind and process, oldest first. Empty unless the run waits for one.
    pub fn transitions(self) -> &'a [Transition] {
        self.kernel.facts.transitions.as_ref().map_or(&[], |tracker| &tracker.latest)
    }

    /// The transition that ends a wait which began at `from`: the last one of `nodes` once each has had one,
    /// or a decisive one if `nodes` is empty.
    pub fn awaited_transition(self, kind: TransitionKind, nodes: NodeSet, from: Mark) -> Option<Transition> {
        let mut missing = nodes;
        let mut matching = self.transitions().iter().copied().filter(|it| it.kind == kind && it.mark >= from);
        matching.find(|it| {
            if it.process.is_node() {
                missing.set(it.process, false);
            }
            if nodes.is_empty() { it.is_decisive } else { missing.is_empty() }
        })
    }

    /// Kafka's in-sync replicas, according to the controller. `None` in other algorithms.
    pub fn isr(self) -> Option<NodeSet> {
        match self.sim.service_record()? {
            CoordinationState::Partition { in_sync, .. } => Some(in_sync.into_iter().collect()),
            _ => None,
        }
    }
}

/// The ISR as the appointed leader sees it. `None` if that leader isn't running as one.
fn leaders_isr(sim: &dyn Simulation) -> Option<NodeSet> {
    let leader = sim.facts().leader_on_record().filter(|&leader| sim.facts().running_leaders().contains(leader))?;
    let CommitRule::InSync { isr, .. } = sim.write_path(leader)?.rule else { return None };
    Some(isr)
}

#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct TransitionTracker {
    detector: LossDetector,
    latest: Vec<Transition>,
    tenure_count: usize,
    /// The winner of a vote that doesn't lead yet.
    chosen: Option<ProcessId>,
    /// The proposers of single-decree Paxos that are in phase 2.
    proposing: NodeSet,
    /// The nodes that have the leader's log, or know the chosen value.
    caught_up: NodeSet,
    isr: NodeSet,
    /// The brokers that have joined or left `isr` without the leader knowing yet.
    isr_news: NodeSet,
    app_outages: OutageCount,
}

impl TransitionTracker {
    /// Accounts for the step that `sim` has just finished.
    pub fn update(&mut self, sim: &dyn Simulation) {
        let facts = &sim.kernel().facts;
        let Some(process) = facts.step.process else { return };
        let now = Mark::now(sim);
        let tenure_count = sim.facts().tenures().len();
        let has_winner = std::mem::replace(&mut self.tenure_count, tenure_count) < tenure_count;
        let winner = sim.facts().last_elected().filter(|_| has_winner);
        if let Some(own) = sim.journal().latest_detection() {
            self.add(TransitionKind::Detected, own.process, own.mark, false);
        }
        if let Some(first) = self.detector.update(sim, &facts.step, winner) {
            self.add(TransitionKind::Detected, first.process, first.mark, true);
        }
        if let Some(step_down) = facts.step_downs.last() {
            self.add(TransitionKind::StepsDown, step_down.node, Mark { at: step_down.at, event: step_down.step }, true);
        }
        if let Some(EventKind::Delivered { message }) = facts.step.trigger {
            self.add(TransitionKind::Received(message.kind), process, now, true);
        }
        if !sim.elects_leader() {
            return self.update_single_decree(sim, process);
        }
        if let Some(id) = facts.step.acknowledged.filter(|&id| !sim.facts().is_app_attempt(id)) {
            // A database can commit a write in one of the app's steps.
            let request = sim.clients().request(id).filter(|_| !process.is_node());
            self.add(TransitionKind::Committed, request.map_or(process, |it| it.process), now, true);
        }
        let is_chosen = self.detector.awaits_winner()
            && sim.members().voters.len() > 1
            && facts
                .step
                .notes
                .iter()
                .any(|note| matches!(*note, Note::VoteSettled { leader, .. } if leader == process));
        if let Some(winner) = self.vote_winner(winner, process, is_chosen) {
            self.add(TransitionKind::VoteWon, winner, now, true);
        }
        self.update_isr(sim);
        self.update_followers(sim);
        self.update_app(sim);
    }

    /// Adds a transition in place of the previous one of its kind and process.
    fn add(&mut self, kind: TransitionKind, process: ProcessId, mark: Mark, is_decisive: bool) {
        let new = Transition { kind, process, mark, is_decisive };
        if !self.latest.contains(&new) {
            self.latest.retain(|&old| Transition { mark, ..old } != new);
            self.latest.push(new);
        }
    }

    fn update_app(&mut self, sim: &dyn Simulation) {
        let Some(system) = sim.kernel().system else { return };
        let count = (system.count_outages)(sim);
        let before = std::mem::replace(&mut self.app_outages, count);
        let process = count.node.unwrap_or(ProcessId::Store);
        if count.confirmations > before.confirmations {
            self.add(TransitionKind::Committed, process, Mark::now(sim), true);
        }
        if count.begun > before.begun {
            self.add(TransitionKind::AppStalled, process, Mark::now(sim), true);
        }
        for (kind, failures, earlier) in [
            (TransitionKind::AppRefused, count.refusals, before.refusals),
            (TransitionKind::AppTimedOut, count.timeouts, before.timeouts),
        ] {
            if failures.count > earlier.count {
                self.add(kind, failures.node.unwrap_or(ProcessId::Store), Mark::now(sim), true);
            }
        }
        if count.ended > before.ended {
            self.add(TransitionKind::AppRecovered, process, Mark::now(sim), true);
        }
    }

    fn update_single_decree(&mut self, sim: &dyn Simulation, node: ProcessId) {
        let Some(state) = node.is_node().then(|| sim.inspect(node).acceptor).flatten() else { return };
        if state.proposing.is_some() && !self.proposing.contains(node) {
            self.add(TransitionKind::VoteWon, node, Mark::now(sim), true);
        }
        self.proposing.set(node, state.proposing.is_some());
        if state.first_chosen.is_some() && self.caught_up.insert(node) {
            self.add(TransitionKind::Committed, node, Mark::now(sim), true);
        }
    }

    fn vote_winner(&mut self, elected: Option<ProcessId>, process: ProcessId, is_chosen: bool) -> Option<ProcessId> {
        if elected.is_some() {
            return elected.filter(|_| elected != self.chosen.take());
        }
        is_chosen.then(|| *self.chosen.insert(process))
    }

    fn update_isr(&mut self, sim: &dyn Simulation) {
        let Some(isr) = sim.facts().isr() else { return };
        let before = std::mem::replace(&mut self.isr, isr);
        // Creating the partition isn't a change.
        if sim.facts().has_had_leader() {
            self.isr_news = self.isr_news | ((isr | before) - (isr & before));
        }
        for broker in self.isr_news.nodes() {
            // The app's writes depend on the ISR that the leader knows.
            let awaits_leader = sim.facts().app().is_some()
                && leaders_isr(sim).is_some_and(|known| known.contains(broker) != isr.contains(broker));
            if !awaits_leader {
                self.isr_news.set(broker, false);
                self.add(TransitionKind::IsrChanged, broker, Mark::now(sim), true);
            }
        }
    }

    fn update_followers(&mut self, sim: &dyn Simulation) {
        let before = std::mem::take(&mut self.caught_up);
        let Some(leader) = self.chosen.or(sim.leader()) else { return };
        let members = sim.members();
        let followers = (sim.node(leader).connected_nodes() & (members.voters | members.learners)) - leader.into();
        let is_serving = |&node: &ProcessId| sim.node(node).proposed_leader().is_none();
        self.caught_up = (followers & up_to_date_nodes(sim, leader)).nodes().filter(is_serving).collect();
        for follower in (self.caught_up - before).nodes() {
            self.add(TransitionKind::CaughtUp, follower, Mark::now(sim), self.caught_up == followers);
        }
    }
}

/// The nodes that follow `leader` and have its data. A database replica may keep the lag that its settings give it.
fn up_to_date_nodes(sim: &dyn Simulation, leader: ProcessId) -> NodeSet {
    if let Some(state) = sim.replication() {
        return sim.nodes_where(|node| {
            let slot = sim.topology().slot(node.id());
            state.databases.iter().any(|it| it.node == node.id() && it.streams_from == Some(leader))
                && state.replicas[slot].lag <= state.healthy_replicas[slot].lag
        });
    }
    let Some(log) = sim.node(leader).log() else { return NodeSet::default() };
    sim.nodes_where(|node| node.known_leader() == Some(leader) && node.log().is_some_and(|own| own.equals(log)))
}
