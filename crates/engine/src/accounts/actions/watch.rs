//! Waits for the timers that a fault affects, before the fault counts as survived.

use super::ActionKind;
use super::situation::{Situation, current_leader, uses_peers};
use crate::accounts::failover::{Faults, Mark};
use crate::sim::journal::Effect;
use crate::sim::{Fault, Micros, NodeSet, ProcessId, Reason, Role, Simulation};

/// The followers that have given up on a leader that stayed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Challenge {
    pub mark: Mark,
    pub nodes: NodeSet,
    /// Whether none of them reaches the quorum that it would need.
    pub is_hopeless: bool,
    /// A voter that has turned one of them down, and why.
    pub refusal: Option<(ProcessId, Reason)>,
    /// Whether they all follow the leader again.
    pub has_returned: bool,
}

/// The nodes and links that a fault has hit, as they concern the leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Reach {
    pub stopped: NodeSet,
    /// The nodes that lost their link to the leader, if the algorithm uses that link.
    pub from_leader: NodeSet,
    pub from_service: NodeSet,
    /// Whether the leader lost its link to a store, an app or a client that it works with.
    pub cuts_store: bool,
    /// Whether it cut links, but only ones that the leader doesn't need.
    pub cuts_others: bool,
}

impl Reach {
    fn of(sim: &dyn Simulation, actions: &Faults, leader: ProcessId) -> Reach {
        let crashes_store =
            actions.all().iter().any(|it| it.action.fault.crashes() && it.action.target == Some(ProcessId::Store));
        let loses_messages =
            actions.all().iter().any(|it| matches!(it.action.fault, Fault::Drop(_) | Fault::ConfigureLink { .. }));
        let silences_app = loses_messages && sim.facts().app().is_some_and(|app| !app.reaches(leader));
        let is_client_cut_off = sim.kernel().client_cuts.is_some_and(|nodes| nodes.contains(leader));
        let mut reach = Reach { cuts_store: crashes_store || silences_app, ..Reach::default() };
        let mut is_needed = sim.accounts().rules.relays();
        let own =
            sim.journal().all_impairments().filter(|(.., it)| it.fault.as_ref().is_some_and(|it| actions.contains(it)));
        for (from, to, impairment) in own {
            let (node, peer) = if to == leader || !from.is_node() { (to, from) } else { (from, to) };
            reach.cuts_others |= impairment.effect == Effect::Cut;
            match (impairment.effect, peer) {
                (Effect::Stopped, ProcessId::Node(_)) => reach.stopped = reach.stopped | peer.into(),
                (Effect::Cut, ProcessId::Store) => {
                    reach.cuts_store |= node == leader && (sim.has_workload() || sim.has_system() || is_client_cut_off)
                }
                (Effect::Cut, ProcessId::Server(_)) if node.is_node() && !sim.facts().reaches_working_server(node) => {
                    reach.from_service = reach.from_service | node.into();
                }
                (Effect::Cut, ProcessId::Server(_)) => is_needed |= node == leader || !node.is_node(),
                (Effect::Cut, _) if node == leader && uses_peers(sim) => {
                    reach.from_leader = reach.from_leader | peer.into()
                }
                _ => {}
            }
        }
        Reach { cuts_others: reach.cuts_others && !is_needed, ..reach }
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Watch {
    pub reach: Reach,
    /// The followers that no longer hear the leader, and whose timers are still running.
    pub awaited: NodeSet,
    pub challenge: Option<Challenge>,
    /// The step that showed the fault to be harmless. `None` while it is watched, or if something else happened first.
    pub settled: Option<Mark>,
    pub is_over: bool,
    /// Whether the fault came before the previous one's outcome was known.
    pub is_sequel: bool,
    pub(super) until: Micros,
}

impl Watch {
    /// `until` is the last moment at which an earlier fault can still depose the leader.
    pub(super) fn begin(sim: &dyn Simulation, actions: &Faults, situation: &Situation, until: Micros) -> Watch {
        let reach = situation.leader.map(|leader| Reach::of(sim, actions, leader)).unwrap_or_default();
        let mut watch = Watch { reach, until, is_sequel: until > sim.now(), ..Watch::default() };
        let Some(leader) = situation.leader.filter(|&leader| affects_timers(sim, actions, leader)) else {
            return watch;
        };
        if sim.has_node_quorums() {
            watch.awaited = situation.voters
                & sim.nodes_where(|node| {
                    node.is_up() && node.known_leader() == Some(leader) && node.id() != leader && !node.hears(leader)
                });
        }
        let timers = watch.awaited.nodes().filter_map(|node| sim.inspect(node).timer_progress);
        let latest = sim.now() + sim.failover_rules().longest_timeout();
        watch.until = timers.map(|timer| timer.due_at).fold(latest, Micros::max);
        watch
    }

    pub(super) fn update(&mut self, sim: &dyn Simulation, situation: &mut Situation, is_latest: bool) {
        let now = Mark::now(sim);
        if !is_latest || current_leader(sim) != situation.leader {
            self.is_over = true;
            return;
        }
        let was_waiting = !self.awaited.is_empty();
        if let Some(leader) = situation.leader {
            self.record_challenge(sim, leader);
        }
        let is_decided = self.challenge.is_some_and(|it| it.is_hopeless && was_waiting) && self.awaited.is_empty();
        self.is_over = is_decided || now.at >= self.until && sim.accounts().challenger().is_none_or(|it| !it.is_open);
        self.settled = self.is_over.then_some(now);
        if self.is_over || !sim.kernel().facts.step.is_routine(sim) {
            *situation = Situation::of(sim);
        }
    }

    fn record_challenge(&mut self, sim: &dyn Simulation, leader: ProcessId) {
        let now = Mark::now(sim);
        if let Some(node) =
            new_challenger(sim).filter(|&node| node != leader && sim.node(node).role() != Role::Follower)
        {
            let first =
                Challenge { mark: now, nodes: node.into(), is_hopeless: false, refusal: None, has_returned: false };
            let challenge = self.challenge.get_or_insert(first);
            challenge.nodes = challenge.nodes | node.into();
            self.awaited = self.awaited - node.into();
        }
        let Some(challenge) = &mut self.challenge else { return };
        let nodes = challenge.nodes;
        let refusal =
            nodes.nodes().find_map(|node| sim.facts().candidacies().latest_of(node)?.refusals.first().copied());
        challenge.refusal = challenge.refusal.or(refusal);
        challenge.is_hopeless = sim.has_node_quorums() && nodes.nodes().all(|node| !sim.facts().takes_part(node));
        challenge.has_returned = nodes.nodes().all(|node| sim.node(node).known_leader() == Some(leader));
    }
}

/// The node that has given up on its leader in the current step.
fn new_challenger(sim: &dyn Simulation) -> Option<ProcessId> {
    let mut reactions = sim.journal().reactions().rev();
    let latest = reactions.next().filter(|it| it.mark == Mark::now(sim) && it.suspicion.is_some() && !it.is_settled)?;
    reactions.find(|it| it.node == latest.node).filter(|it| it.is_settled).map(|it| it.node)
}

/// Whether the `actions` can keep a message from the leader or its service, or can make a timer run out earlier.
fn affects_timers(sim: &dyn Simulation, actions: &Faults, leader: ProcessId) -> bool {
    let kind = actions.all().first().map(|first| ActionKind::of(&first.action.fault));
    if matches!(kind, Some(ActionKind::Timing | ActionKind::Command)) {
        return true;
    }
    // In a ring, every node passes the heartbeat on.
    let is_relayed = sim.accounts().rules.relays();
    let matters = |from: ProcessId, to: ProcessId, effect| match effect {
        _ if from == ProcessId::Store || to == ProcessId::Store => false,
        Effect::Stopped => is_relayed || !from.is_node(),
        _ if sim.has_service() => [from, to].iter().all(|&end| end == leader || !end.is_node()),
        _ => is_relayed || from == leader || to == leader,
    };
    sim.journal().all_impairments().any(|(from, to, it)| {
        it.fault.as_ref().is_some_and(|fault| actions.contains(fault)) && matters(from, to, it.effect)
    })
}
