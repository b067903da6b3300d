//! Summarizes the current state of a run as a title and a short explanation, using only facts that the run shows.

mod elections;
mod faults;
mod leaderless;
mod leaders;
pub mod notes;
mod refusals;
mod regions;
mod store;
mod violations;

pub use crate::connectivity::{is_isolated_candidate, reachable_voters};
pub use crate::headline_text::{Headline, Severity};
pub(crate) use leaderless::describe_next_timeout;
pub use regions::describe_region_failures;
pub use violations::describe_violation;

use crate::formatting::append_sentence;
use crate::lookup::Words;
use crate::names::{Names, with_names};
use crate::narrators::Narrator;
use crate::t;
use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::{Inspection, ProcessId, Simulation, Status};

/// The headline shown above a run. If several apply, the most severe one wins.
pub fn headline(words: &Words, sim: &dyn Simulation) -> Headline {
    let cluster = ClusterView::new(words, sim);
    let key_moment =
        cluster.invariant_violation().or_else(|| cluster.corrupted_store()).or_else(|| cluster.fenced_write());
    let is_key_moment = key_moment.is_some();
    if !is_key_moment && let Some(mut result) = Narrator::of(words).and_then(|narrator| (narrator.leaderless)(sim)) {
        append_sentence(&mut result.details, &with_names(sim, cluster.fault_notes()));
        append_sentence(&mut result.details, &notes::disabled_rules(words, sim));
        return result;
    }
    let (mut result, reports_no_quorum) = key_moment.map_or_else(|| cluster.leadership(), |moment| (moment, false));
    if !is_key_moment && let Some(mut step_down) = cluster.recent_step_down() {
        append_sentence(&mut step_down, &result.details);
        result.details = step_down;
    }
    if result.severity < Severity::Corruption
        && let Some(mut failures) = regions::describe_failures(sim, !reports_no_quorum)
    {
        append_sentence(&mut failures, &regions::describe_write_latency(sim));
        append_sentence(&mut failures, &result.details);
        result.details = failures;
    }
    if !is_key_moment {
        if let Some(rejection) = cluster.recent_rejection() {
            result.details = format!("{rejection} {}", result.details);
        }
        append_sentence(&mut result.details, &cluster.fault_notes());
    }
    if result.severity < Severity::Corruption {
        append_sentence(&mut result.details, &notes::cluster_notes(sim, &cluster.inspections));
        append_sentence(&mut result.details, &notes::read_note(words, sim).unwrap_or_default());
    }
    append_sentence(&mut result.details, &notes::disabled_rules(words, sim));
    if result.severity < Severity::Corruption && sim.store().stats.corrupted > 0 {
        append_sentence(&mut result.details, &cluster.recent_damage().unwrap_or_default());
        append_sentence(&mut result.details, t!("headline-store-still-corrupted"));
    }
    let lost = sim.clients().write_counts().lost;
    if lost > 0 {
        append_sentence(&mut result.details, &t!("headline-acknowledged-writes-lost", count = lost));
    }
    let names = Names::from_sim(sim);
    Headline { title: names.apply(result.title), details: names.apply(result.details), ..result }
}

/// Says who leads, or why no node does, and which links are cut. Unlike `headline`, it leaves out the past, any damage
/// and the list of stopped servers. Pass its text through `with_names`.
pub fn leadership_headline(words: &Words, sim: &dyn Simulation) -> Headline {
    let cluster = ClusterView { lists_stopped_services: false, ..ClusterView::new(words, sim) };
    let (mut result, _) = cluster.leadership();
    append_sentence(&mut result.details, &cluster.network_notes());
    result
}

/// Whether the headline is about an election among the nodes, even if an old leader has yet to step down.
pub(crate) fn reports_election(words: &Words, sim: &dyn Simulation) -> bool {
    let has_own_headline = || Narrator::of(words).is_some_and(|narrator| (narrator.election)(sim).is_some());
    sim.has_node_quorums() && (has_own_headline() || ClusterView::new(words, sim).election().is_some())
}

struct ClusterView<'a> {
    words: &'a Words,
    sim: &'a dyn Simulation,
    nodes: Vec<ProcessId>,
    inspections: Vec<Inspection>,
    lists_stopped_services: bool,
}

impl<'a> ClusterView<'a> {
    fn new(words: &'a Words, sim: &'a dyn Simulation) -> ClusterView<'a> {
        let nodes: Vec<ProcessId> = sim.topology().nodes().collect();
        let inspections = nodes.iter().map(|&node| sim.inspect(node)).collect();
        ClusterView { words, sim, nodes, inspections, lists_stopped_services: true }
    }

    fn status(&self, process: ProcessId) -> Status {
        self.sim.node(process).status()
    }

    fn inspection(&self, node: ProcessId) -> &Inspection {
        &self.inspections[self.sim.topology().slot(node)]
    }

    /// The size of a majority of the voters.
    fn quorum(&self) -> usize {
        self.sim.members().quorum()
    }

    fn voter_count(&self) -> usize {
        self.sim.members().voters.len()
    }

    /// The headline's word for `count` voters: "nodes" if every node votes, otherwise "voters".
    fn voter_noun(&self, count: usize) -> &'static str {
        if count == self.nodes.len() { t!("headline-nodes") } else { t!("headline-voters") }
    }

    fn live_nodes_with_role(&self, role: Role) -> Vec<ProcessId> {
        let has_role =
            |&node: &ProcessId| self.status(node) != Status::Down && self.inspection(node).role_state.role == role;
        self.nodes.iter().copied().filter(has_role).collect()
    }

    fn is_running_voter(&self, node: ProcessId) -> bool {
        self.status(node) == Status::Up && self.sim.members().may_vote(node)
    }

    /// With voting weights, a minority of the nodes can be enough.
    fn reaches_quorum(&self, node: ProcessId) -> bool {
        self.sim.members_of(node).may_vote(node) && self.sim.node(node).reaches_quorum()
    }

    fn running_voters(&self) -> usize {
        let voters = self.sim.members().voters;
        self.nodes.iter().filter(|&&node| self.status(node) == Status::Up && voters.contains(node)).count()
    }

    fn term(&self, node: ProcessId) -> Option<Term> {
        self.inspection(node).role_state.term
    }

    fn in_term(&self, term: Option<Term>) -> String {
        self.words.in_term(term)
    }

    /// The headline about who leads, and whether it says that there is no quorum.
    fn leadership(&self) -> (Headline, bool) {
        let mut reports_no_quorum = false;
        let headline = self
            .all_nodes_down()
            .or_else(|| self.multiple_leaders())
            .or_else(|| (Narrator::of(self.words)?.election)(self.sim))
            .or_else(|| self.election())
            .or_else(|| self.single_leader())
            .or_else(|| self.no_quorum().inspect(|_| reports_no_quorum = true))
            .or_else(|| self.conceded_election())
            .unwrap_or_else(|| self.no_leader());
        (headline, reports_no_quorum)
    }
}
