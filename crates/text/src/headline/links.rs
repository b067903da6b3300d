//! Says what is cut off in a cluster that still has its leader.

use crate::formatting::format_node_set;
use crate::t;
use conclave_engine::sim::{Node, ProcessId, Simulation};

/// One sentence, or `None` if no link is cut or waits for TCP.
pub fn describe_cuts(sim: &dyn Simulation) -> Option<String> {
    let network = sim.network();
    let topology = sim.topology();
    if network.cut_count == 0 && !network.config.is_tcp() {
        return None;
    }
    let pairs = topology.all().flat_map(|a| topology.all().filter(move |&b| a < b).map(move |b| (a, b)));
    let is_drawn = |process| process != ProcessId::Store || sim.has_workload();
    let mut cuts: Vec<_> = pairs.filter(|&(a, b)| is_drawn(a) && is_drawn(b) && !network.is_linked(a, b)).collect();
    let &(a, b) = cuts.first()?;
    if network.cut_count == 0 {
        return Some(t!("headline-links-backing-off", count = cuts.len(), a, b));
    }
    cuts.retain(|&(a, b)| !network.is_intact(a, b));
    let one_way =
        |from, to| t!("headline-link-cut-one-way", from = name(from), to = name(to), tcp = network.uses_tcp(from, to));
    let is_cut_off = |node: Node| match sim.leader() {
        _ if sim.has_service() => topology.servers().all(|server| !network.is_intact(node.id(), server)),
        _ if sim.facts().has_rival_claims() => false,
        leader => leader.is_some_and(|leader| !network.is_intact(leader, node.id())),
    };
    let nodes = sim.nodes_where(|node| node.is_up() && is_cut_off(node));
    Some(match cuts[..] {
        [(a, b)] if !network.is_cut(b, a) => one_way(a, b),
        [(a, b)] if !network.is_cut(a, b) => one_way(b, a),
        _ if !nodes.is_empty() => {
            t!("headline-cut-off", nodes = format_node_set(nodes), count = nodes.len(), has_service = sim.has_service())
        }
        [(a, b)] => t!("headline-link-cut", a = name(a), b = name(b)),
        _ => t!("headline-many-links-cut", count = cuts.len()),
    })
}

pub(super) fn name(process: ProcessId) -> String {
    if process == ProcessId::Store { t!("headline-the-store").into() } else { process.to_string() }
}
