//! Captures everything that the picture needs from a simulation. The state has no geometry, and it changes only when an
//! event occurs.

use super::board::BoardFacts;
use super::sides::{Side, find_sides};
use super::sites::Site;
use super::store_state::StoreState;
use super::system::{self, SystemState};
use super::timing::CustomTiming;
use super::values::Values;
use super::{Layers, StageOptions, zab_ranking};
use crate::model::motion::is_between_steps;
use crate::model::scene::Scene;
use crate::model::{LinkModel, NodeModel, RivalColors, Tally, build_tally};
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::facts::Standing;
use conclave_engine::sim::legend::LegendItem;
use conclave_engine::sim::network::message::MessageKind;
use conclave_engine::sim::{
    ClusterLabels, CoordinationState, DatabaseStatus, Inspection, Members, Micros, ProcessId, ServerRank,
    ServiceQuorum, ShortText, Simulation, Status, TimerProgress,
};
use conclave_text::Names;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::Arc;

/// What a coordination service keeps on record.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum ServiceKind {
    ZnodeQueue,
    Lease,
    /// A controller, with its in-sync replicas and its eligible leader replicas.
    Controller(Vec<ProcessId>, Vec<ProcessId>),
}

/// What the picture knows about a process beyond its `NodeModel`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct NodeFacts {
    /// The term that gives the node its color. Without terms, it is the number of its leader's tenure.
    pub color: Option<Term>,
    pub tally: Option<Tally>,
    /// The next node in a ring election.
    pub successor: Option<ProcessId>,
    /// During a failover, when the lease ends by this standby's own clock.
    pub lease_expiry: Option<Micros>,
    pub standing: Standing,
    /// Whether it is one of several leaders that can all write.
    pub is_rival_writer: bool,
    /// `None` unless the node is a leader that needs a quorum.
    pub reaches_quorum: Option<bool>,
    /// Whether it leads, but lacks the replicas or the standby that a commit needs.
    pub lacks_replicas: bool,
    pub crashed_as_leader: bool,
    /// Whether the node's link to the store is cut, as (outbound, inbound).
    pub store_cut: (bool, bool),
    pub board: BoardFacts,
    pub database: Option<DatabaseStatus>,
    /// Whether it holds acknowledged writes that the cluster has lost, or is about to.
    pub has_lost_writes: bool,
    /// What the node is and does in the system around the election, in place of its usual role and label.
    pub role_word: Option<&'static str>,
    pub own_notes: Option<Vec<Vec<String>>>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StageState {
    pub scene: Scene,
    pub(super) facts: Vec<NodeFacts>,
    pub(super) rivals: RivalColors,
    pub(super) names: Names,
    pub(super) labels: Arc<ClusterLabels>,
    pub(super) timing: CustomTiming,
    /// The sides of a partition. Empty if there is none.
    pub(super) sides: Vec<Side>,
    pub(super) service: Option<ServiceKind>,
    pub(super) leader_on_record: Option<ProcessId>,
    /// The regions of a cluster that has a service.
    pub(super) sites: Vec<Site>,
    /// `None` if the service's members are in no region.
    pub(super) service_quorum: Option<ServiceQuorum>,
    pub(super) store: Option<StoreState>,
    pub(super) system: Option<Arc<SystemState>>,
    /// The latest writes, from `Boxes::capture_values`.
    pub(super) values: Option<Arc<Values>>,
    /// The contenders in a Zab election, best first. `None` for a protocol that has no ranking.
    pub(super) ranking: Option<Vec<ServerRank>>,
    pub(super) members: Members,
    /// The log index and the value of each acknowledged write that is lost.
    pub(super) lost_writes: Vec<(u64, ShortText)>,
    pub(super) has_disabled_rules: bool,
    pub(super) is_ring: bool,
    pub(super) needs_majority: bool,
    pub(super) has_terms: bool,
    pub(super) kinds: &'static [MessageKind],
    /// Empty for a cluster that is known only from its logs.
    pub(super) legend: Vec<LegendItem>,
}

impl StageState {
    pub fn from_sim(sim: &dyn Simulation) -> StageState {
        let inspections: Vec<Inspection> = sim.topology().processes().map(|process| sim.inspect(process)).collect();
        let mut state = StageState::from_inspections(sim, &inspections);
        if is_between_steps(sim) {
            state.color_rivals(sim);
        }
        state
    }

    /// Like `from_sim`, with the latest writes if `options` can draw them.
    pub fn for_options(sim: &dyn Simulation, options: &StageOptions) -> StageState {
        let mut state = StageState::from_sim(sim);
        options.boxes.capture_values(sim, &mut state);
        state
    }

    /// Gives each candidate or proposer the color that it has in the step diagram.
    pub fn color_rivals(&mut self, sim: &dyn Simulation) {
        self.rivals = RivalColors::among_steps(sim);
        for (node, facts) in sim.topology().nodes().zip(&mut self.facts) {
            let candidacy = sim.facts().candidacies().latest_of(node).filter(|candidacy| candidacy.is_open);
            let term = candidacy.and_then(|candidacy| candidacy.proposed_term()).or(facts.color);
            facts.color = self.rivals.of(sim.node(node).role_state().leader.unwrap_or(node), term);
        }
    }

    /// Like `from_sim`, for a caller that keeps each process's inspection and refreshes only those that changed.
    pub fn from_inspections(sim: &dyn Simulation, inspections: &[Inspection]) -> StageState {
        let scene = Scene::from_inspections(sim, inspections);
        let has_terms = sim.has_terms();
        let felt_losses = sim.clients().lost_writes().filter(|&(id, ..)| sim.facts().reaches_client(id));
        let lost_writes: Vec<_> =
            felt_losses.map(|(_, index, (_, value))| (index, ShortText::from_u64(value))).collect();
        let sorted_losses = BTreeSet::from_iter(lost_writes.iter().copied());
        let facts = |((process, inspection), node)| NodeFacts {
            board: BoardFacts::new(sim, process, inspection, &sorted_losses),
            ..node_facts(sim, process, inspection, node)
        };
        let service = inspections.get(usize::from(sim.topology().nodes)).map(|server| match &server.coordination {
            Some(CoordinationState::Lease { .. }) => ServiceKind::Lease,
            Some(CoordinationState::Partition { in_sync, elr, .. }) => {
                ServiceKind::Controller(in_sync.clone(), elr.clone())
            }
            _ => ServiceKind::ZnodeQueue,
        });
        let is_ranked = inspections.iter().any(|inspection| inspection.rank.is_some());
        let mut state = StageState {
            system: None,
            values: None,
            rivals: RivalColors::default(),
            facts: sim.topology().processes().zip(inspections).zip(&scene.nodes).map(facts).collect(),
            names: Names::from_sim(sim),
            labels: sim.labels().clone(),
            timing: CustomTiming::from_sim(sim),
            sides: find_sides(sim, inspections),
            service,
            leader_on_record: sim.facts().leader_on_record(),
            sites: Site::all(sim),
            service_quorum: sim.service_quorum(),
            store: StoreState::from_sim(sim),
            ranking: is_ranked.then(|| zab_ranking::ranking(sim, inspections)),
            is_ring: inspections.iter().any(|inspection| inspection.ring.is_some()),
            needs_majority: sim.requires_majority(),
            members: sim.members(),
            lost_writes,
            has_disabled_rules: sim.disabled_rules() != 0,
            has_terms,
            kinds: sim.message_kinds(),
            legend: sim.legend(),
            scene,
        };
        for (facts, database) in state.facts.iter_mut().zip(sim.replication().map_or(Vec::new(), |it| it.databases)) {
            facts.database = Some(database);
            // Once a client has written, only its writes count, and not those of `wal_rate`.
            facts.has_lost_writes = database.has_lost_writes && {
                let writes = sim.clients().write_counts();
                writes.written == 0 || writes.lost > 0
            };
        }
        if sim.has_system() {
            (system::renderers().capture)(sim, &mut state);
        }
        state
    }

    /// The state of a cluster that is known only from its logs, which record no links or messages.
    pub fn from_observed(nodes: Vec<NodeModel>) -> StageState {
        let facts =
            nodes.iter().map(|node| NodeFacts { color: node.role_state.term, ..NodeFacts::default() }).collect();
        let mut names = Names::default();
        for (process, member) in nodes.iter().filter_map(|node| node.process.zip(node.observed.as_ref())) {
            names.insert(process, &member.name);
        }
        let scene = Scene { rings: vec![None; nodes.len()], nodes, ..Scene::default() };
        StageState { scene, facts, names, has_terms: true, ..StageState::default() }
    }

    /// Each process with its model and facts, nodes first.
    pub(super) fn processes(&self) -> impl Iterator<Item = (ProcessId, &NodeModel, &NodeFacts)> + Clone {
        self.scene.nodes.iter().zip(&self.facts).filter_map(|(node, facts)| Some((node.process?, node, facts)))
    }

    pub(super) fn find(&self, process: ProcessId) -> Option<(&NodeModel, &NodeFacts)> {
        self.processes().find(|(other, ..)| *other == process).map(|(_, node, facts)| (node, facts))
    }

    /// Whether the log layer is on and the nodes have something to show in it.
    pub(crate) fn has_board(&self, layers: Layers) -> bool {
        layers.shows(StageLayer::Log) && self.facts.first().is_some_and(|facts| facts.board.log.is_some())
    }

    /// Whether the stage has a card below the cluster, for the store or for the results of a system.
    pub(super) fn has_store_place(&self, layers: Layers) -> bool {
        self.system.is_some() || self.store.is_some() && layers.shows(StageLayer::Store)
    }

    /// Whether the database on `replica` receives the WAL of `primary`.
    pub(super) fn streams(&self, primary: ProcessId, replica: ProcessId) -> bool {
        self.find(replica).and_then(|(_, facts)| facts.database?.streams_from) == Some(primary)
    }

    pub(super) fn is_single_decree(&self) -> bool {
        self.scene.nodes.first().is_some_and(|node| node.is_proposer.is_some())
    }

    pub(super) fn timer(&self, process: ProcessId) -> Option<TimerProgress> {
        self.scene.rings[self.scene.nodes.iter().position(|node| node.process == Some(process))?]
    }

    pub(super) fn is_down(&self, process: ProcessId) -> bool {
        self.find(process).is_some_and(|(node, _)| node.status == Status::Down)
    }

    /// The nodes that have `role` and have not crashed.
    pub(super) fn with_role(&self, role: Role) -> impl Iterator<Item = ProcessId> {
        let has_role = move |node: &NodeModel| node.role_state.role == role && node.status != Status::Down;
        self.processes()
            .filter(move |(process, node, _)| process.is_node() && has_role(node))
            .map(|(process, ..)| process)
    }

    pub(super) fn link(&self, a: ProcessId, b: ProcessId) -> Option<&LinkModel> {
        self.scene.links.iter().find(|link| (link.a, link.b) == (a.min(b), a.max(b)))
    }

    /// The candidate that is most likely to win.
    pub(super) fn leading_candidate(&self) -> Option<ProcessId> {
        let ranked = self.ranking.as_ref().and_then(|ranks| ranks.first()).map(|rank| rank.server);
        let prospects = |&process: &ProcessId| {
            let tally = self.find(process).and_then(|(_, facts)| facts.tally.as_ref());
            // Without votes, the highest ID wins. With votes, a tie shows the first node.
            let standing = |tally: &Tally| {
                (!tally.lacks_quorum, tally.term.map(|term| term.number), tally.granted(), Reverse(process))
            };
            (tally.map(standing), self.labels.ids.of(process))
        };
        ranked.or_else(|| self.with_role(Role::Candidate).max_by_key(prospects))
    }
}

fn node_facts(sim: &dyn Simulation, process: ProcessId, inspection: &Inspection, node: &NodeModel) -> NodeFacts {
    let role_state = inspection.role_state;
    let is_down = sim.node(process).is_down();
    NodeFacts {
        color: match sim.has_terms() {
            _ if node.is_late_writer => tenure_color(sim, process, sim.now()),
            true => role_state.term,
            false => sim.facts().tenure_number(process, role_state),
        },
        tally: inspection
            .quorum
            .as_ref()
            .filter(|_| !is_down)
            .map(|votes| build_tally(sim, process, inspection, votes)),
        successor: inspection.ring.and_then(|ring| ring.successor),
        lease_expiry: inspection.leader_expiry.filter(|_| is_waiting_for_lease(sim, process)).map(|(_, end)| end),
        standing: sim.node(process).standing(),
        is_rival_writer: sim.node(process).is_leader()
            && sim.facts().has_split_brain()
            && sim.facts().can_write(process),
        reaches_quorum: (sim.has_node_quorums() && sim.node(process).is_leader())
            .then(|| sim.node(process).reaches_quorum()),
        lacks_replicas: sim.has_service()
            && sim.node(process).is_leader()
            && sim.facts().writability().is_some_and(|it| it.leader == Some(process) && !it.can_commit()),
        crashed_as_leader: is_down && sim.node(process).stopped_as_leader(),
        store_cut: (sim.network().is_cut(process, ProcessId::Store), sim.network().is_cut(ProcessId::Store, process)),
        ..NodeFacts::default()
    }
}

fn is_waiting_for_lease(sim: &dyn Simulation, process: ProcessId) -> bool {
    let facts = sim.facts();
    let is_open =
        sim.accounts().latest_failover().is_some_and(|it| it.win.is_none() && it.previous == facts.leader_on_record());
    is_open && process.is_node() && sim.node(process).is_up() && sim.node(process).reaches_service()
}

/// The color of the last tenure that `leader` began by the time `at`.
pub(super) fn tenure_color(sim: &dyn Simulation, leader: ProcessId, at: Micros) -> Option<Term> {
    let tenures = sim.facts().tenures();
    let index = tenures.iter().rposition(|tenure| tenure.process == leader && tenure.from <= at)?;
    if sim.has_terms() { tenures[index].term } else { Some(Term::new(index as u64 + 1)) }
}
