//! Captures everything that the picture needs from a simulation. The state has no geometry, and it changes only when an
//! event occurs.

use super::Layers;
use super::board::BoardFacts;
use super::sides::{Side, find_sides};
use super::sites::Site;
use super::store_state::StoreState;
use super::timing::CustomTiming;
use crate::model::scene::{Scene, all_processes};
use crate::model::{LinkModel, NodeModel, Tally, build_tally};
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::legend::LegendItem;
use conclave_engine::sim::network::message::MessageKind;
use conclave_engine::sim::{
    ClusterLabels, CoordinationState, Inspection, Kernel, Members, Micros, ProcessId, ServerRank, ServiceQuorum,
    Simulation, Status, TimerProgress,
};
use conclave_text::Names;
use conclave_text::narrators::zab;
use std::cmp::Reverse;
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
    /// Whether the node acts as leader although a later leader has been elected.
    pub is_stale_leader: bool,
    pub crashed_as_leader: bool,
    /// Whether the node's link to the store is cut, as (outbound, inbound).
    pub store_cut: (bool, bool),
    pub board: BoardFacts,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StageState {
    pub scene: Scene,
    pub(super) facts: Vec<NodeFacts>,
    pub(super) names: Names,
    pub(super) labels: Arc<ClusterLabels>,
    pub(super) timing: CustomTiming,
    /// The sides of a partition. Empty if there is none.
    pub(super) sides: Vec<Side>,
    pub(super) service: Option<ServiceKind>,
    /// The regions of a cluster that has a service.
    pub(super) sites: Vec<Site>,
    /// `None` if the service's members are in no region.
    pub(super) service_quorum: Option<ServiceQuorum>,
    pub(super) store: Option<StoreState>,
    /// The contenders in a Zab election, best first. `None` for a protocol that has no ranking.
    pub(super) ranking: Option<Vec<ServerRank>>,
    pub(super) members: Members,
    /// The log index and the value of each acknowledged write that is lost.
    pub(super) lost_writes: Vec<(u64, u64)>,
    pub(super) has_disabled_rules: bool,
    pub(super) is_ring: bool,
    pub(super) has_terms: bool,
    pub(super) kinds: &'static [MessageKind],
    /// Empty for a cluster that is known only from its logs.
    pub(super) legend: Vec<LegendItem>,
}

impl StageState {
    pub fn from_sim(sim: &dyn Simulation) -> StageState {
        let inspections: Vec<Inspection> = all_processes(sim).map(|process| sim.inspect(process)).collect();
        StageState::from_inspections(sim, &inspections)
    }

    /// Like `from_sim`, for a caller that keeps each process's inspection and refreshes only those that changed.
    pub fn from_inspections(sim: &dyn Simulation, inspections: &[Inspection]) -> StageState {
        let (kernel, scene) = (sim.kernel(), Scene::from_inspections(sim, inspections));
        let has_terms = kernel.has_terms();
        let facts = |((process, inspection), node)| node_facts(sim, process, inspection, node);
        let service = inspections.get(usize::from(kernel.topology.nodes)).map(|server| match &server.coordination {
            Some(CoordinationState::Lease { .. }) => ServiceKind::Lease,
            Some(CoordinationState::Partition { in_sync, elr, .. }) => {
                ServiceKind::Controller(in_sync.clone(), elr.clone())
            }
            _ => ServiceKind::ZnodeQueue,
        });
        let is_ranked = inspections.iter().any(|inspection| inspection.rank.is_some());
        StageState {
            facts: all_processes(sim).zip(inspections).zip(&scene.nodes).map(facts).collect(),
            names: Names::from_sim(sim),
            labels: kernel.labels.clone(),
            timing: CustomTiming::from_sim(sim),
            sides: find_sides(sim, inspections),
            service,
            sites: Site::all(kernel),
            service_quorum: kernel.service_quorum(),
            store: StoreState::from_kernel(kernel),
            ranking: is_ranked.then(|| zab::ranking(sim, inspections)),
            is_ring: inspections.iter().any(|inspection| inspection.ring.is_some()),
            members: kernel.members,
            lost_writes: kernel.clients.lost_writes().map(|(_, index, (_, value))| (index, value)).collect(),
            has_disabled_rules: kernel.disabled_rules != 0,
            has_terms,
            kinds: sim.message_kinds(),
            legend: sim.legend(),
            scene,
        }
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
        layers.shows(StageLayer::Log) && self.facts.first().is_some_and(|facts| facts.board.replica.is_some())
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
    let kernel = sim.kernel();
    let slot = kernel.topology.slot(process);
    let (role_state, is_down) = (inspection.role_state, kernel.statuses[slot] == Status::Down);
    let is_replaced = || match kernel.has_terms() {
        true => kernel.metrics.tenures.iter().any(|tenure| tenure.term > role_state.term),
        false => is_replaced_without_terms(kernel, process, node),
    };
    NodeFacts {
        color: match kernel.has_terms() {
            _ if node.is_late_writer => tenure_color(kernel, process, kernel.now),
            true => role_state.term,
            false => kernel.tenure_number(process, role_state),
        },
        tally: inspection
            .quorum
            .as_ref()
            .filter(|_| !is_down)
            .map(|votes| build_tally(sim, process, inspection, votes)),
        successor: inspection.ring.and_then(|ring| ring.successor),
        is_stale_leader: !is_down && role_state.role == Role::Leader && is_replaced(),
        crashed_as_leader: is_down && kernel.runtimes[slot].role_when_stopped == Role::Leader,
        board: BoardFacts::new(kernel, slot, inspection),
        store_cut: (kernel.network.is_cut(process, ProcessId::Store), kernel.network.is_cut(ProcessId::Store, process)),
    }
}

/// Without terms, neither of two leaders outranks the other. The earlier one counts as replaced if it has lost all its
/// followers, or is still finishing a task from before the later one took over.
fn is_replaced_without_terms(kernel: &Kernel, leader: ProcessId, node: &NodeModel) -> bool {
    let mut later = kernel.metrics.tenures.iter().rev().take_while(|tenure| tenure.process != leader);
    let has_no_followers = node.followers.as_ref().is_some_and(Vec::is_empty);
    let task_start = kernel.workers.get(kernel.topology.slot(leader)).map(|worker| worker.started_at);
    later.any(|tenure| {
        has_no_followers && tenure.until.is_none() || task_start < Some(tenure.from) && kernel.has_open_write(leader)
    })
}

/// The color of the last tenure that `leader` began by the time `at`.
pub(super) fn tenure_color(kernel: &Kernel, leader: ProcessId, at: Micros) -> Option<Term> {
    let tenures = &kernel.metrics.tenures;
    let index = tenures.iter().rposition(|tenure| tenure.process == leader && tenure.from <= at)?;
    if kernel.has_terms() { tenures[index].term } else { Some(Term::new(index as u64 + 1)) }
}
