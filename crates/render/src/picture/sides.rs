//! Finds the sides of a network partition and names them.

use super::StageOptions;
use super::state::StageState;
use conclave_engine::sim::{Inspection, Members, Node, NodeSet, ProcessId, Simulation};
use conclave_text::t;

/// A set of processes that has no working link to any other process.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Side {
    pub members: Vec<ProcessId>,
    /// Versions of the side's title, longest first.
    titles: Vec<String>,
    /// A title that doesn't say whether the side has a quorum.
    neutral_title: String,
}

impl Side {
    pub fn titles(&self, options: &StageOptions) -> &[String] {
        if options.hides_outcome { std::slice::from_ref(&self.neutral_title) } else { &self.titles }
    }
}

/// The sides of the partition, or nothing if the processes are connected, even indirectly or in one direction only.
pub(super) fn find_sides(sim: &dyn Simulation, inspections: &[Inspection]) -> Vec<Side> {
    let network = sim.network();
    // The only link between two nodes reads better as a broken line.
    let is_single_cut = sim.topology().process_count() == 2 && network.groups.is_empty() && network.isolated.is_empty();
    if network.cut_count == 0 || is_single_cut {
        return Vec::new();
    }
    let groups = connected_groups(sim);
    if groups.len() < 2 {
        return Vec::new();
    }
    // While any node is in joint consensus, both voter lists matter.
    let joint = inspections.iter().filter_map(|node| node.members).find(|members| !members.outgoing_voters.is_empty());
    let config = joint.unwrap_or(sim.members());
    let crashed = sim.nodes_where(Node::is_down);
    let has_majority = groups.iter().any(|group| config.is_majority(nodes_in(group) - crashed));
    let side = |members: Vec<ProcessId>| {
        let nodes = nodes_in(&members);
        let total = sim.topology().nodes;
        let titles = match sim.topology().servers {
            0 if !sim.requires_majority() => vec![t!("stage-side-nodes", count = nodes.len())],
            0 => quorum_titles(config, nodes, crashed, has_majority),
            servers => service_titles(&members, servers),
        };
        let neutral_title = match sim.topology().servers {
            0 if sim.members().voters.len() == usize::from(total) => {
                t!("stage-side-share", count = nodes.len(), total)
            }
            // A count would include the nodes that have no vote.
            0 => String::new(),
            _ => titles[1].clone(),
        };
        Side { members, titles, neutral_title }
    };
    groups.into_iter().map(side).collect()
}

/// The sets of processes that are connected, even indirectly or in one direction only. The store is in none.
pub fn connected_groups(sim: &dyn Simulation) -> Vec<Vec<ProcessId>> {
    let network = sim.network();
    let mut groups: Vec<Vec<ProcessId>> = Vec::new();
    for first in sim.topology().processes() {
        if groups.iter().any(|group| group.contains(&first)) {
            continue;
        }
        let mut reached = vec![first];
        let is_linked = |a, b| !network.is_cut(a, b) || !network.is_cut(b, a);
        while let Some(next) = sim
            .topology()
            .processes()
            .find(|process| !reached.contains(process) && reached.iter().any(|&other| is_linked(*process, other)))
        {
            reached.push(next);
        }
        groups.push(sim.topology().processes().filter(|process| reached.contains(process)).collect());
    }
    groups
}

/// The title of a side that a gesture is about to form.
pub(super) fn future_title(side: &[ProcessId], state: &StageState, crashed: NodeSet, servers: u8) -> String {
    if servers > 0 {
        service_titles(side, servers).swap_remove(0)
    } else if state.needs_majority {
        quorum_titles(state.members, nodes_in(side), crashed, false).swap_remove(0)
    } else {
        t!("stage-side-nodes", count = nodes_in(side).len())
    }
}

fn nodes_in(group: &[ProcessId]) -> NodeSet {
    group.iter().copied().filter(|process| process.is_node()).collect()
}

/// Titles such as "Majority: 3 of 5". `has_majority` is whether any side has one.
fn quorum_titles(members: Members, nodes: NodeSet, crashed: NodeSet, has_majority: bool) -> Vec<String> {
    let voters = members.voters | members.outgoing_voters;
    let running = nodes - crashed;
    let is_majority_of = |voters: NodeSet| 2 * (running & voters).len() > voters.len();
    let side = match () {
        () if members.is_majority(running) => t!("stage-side-majority"),
        () if is_majority_of(members.outgoing_voters) => {
            return vec![t!("stage-side-old-majority").into(), t!("stage-side-old-majority-short").into()];
        }
        () if is_majority_of(members.voters) => {
            return vec![t!("stage-side-new-majority").into(), t!("stage-side-new-majority-short").into()];
        }
        () if (nodes & voters).is_empty() => t!("stage-side-no-voters"),
        () if has_majority => t!("stage-side-minority"),
        () => t!("stage-side-no-majority"),
    };
    if !(nodes & voters & crashed).is_empty() {
        let share = t!("stage-side-running", count = (running & voters).len());
        return vec![t!("stage-side-title", side, share), side.to_owned(), share];
    }
    let share = t!("stage-side-share", count = (nodes & voters).len(), total = voters.len());
    // The count leaves out the side's other nodes, so it says what it counts.
    let of_voters = (!(nodes - voters).is_empty()).then(|| t!("stage-side-title-voters", side, share));
    of_voters.into_iter().chain([t!("stage-side-title", side, share), side.to_owned(), share]).collect()
}

fn service_titles(members: &[ProcessId], total_servers: u8) -> Vec<String> {
    let clients = nodes_in(members).len();
    let servers = members.len() - clients;
    let titles = match (2 * servers > usize::from(total_servers), clients, servers) {
        (true, 0, _) => [t!("stage-side-no-clients"), t!("stage-side-cut-off-short")],
        (true, ..) => [t!("stage-side-reaches-service"), t!("stage-side-reaches-service-short")],
        (false, _, 0) => [t!("stage-side-cut-off"), t!("stage-side-cut-off-short")],
        (false, ..) => [t!("stage-side-no-service-quorum"), t!("stage-side-cut-off-short")],
    };
    titles.map(str::to_owned).to_vec()
}
