//! Says which regions have failed, whether a quorum remains, and how long a write takes without them.

use super::has_quorum;
use crate::formatting::{append_sentence, format_list};
use crate::{format_range, t};
use conclave_engine::lab::commit_round_trip;
use conclave_engine::sim::{NodeSet, Simulation, Target};

/// Names the regions that are down or cut off, and says whether a quorum remains. `None` if there is no such region.
pub fn describe_region_failures(sim: &dyn Simulation) -> Option<String> {
    describe_failures(sim, true)
}

/// `mentions_lost_quorum` is false if the surrounding text already says that there is no quorum.
pub(crate) fn describe_failures(sim: &dyn Simulation, mentions_lost_quorum: bool) -> Option<String> {
    let kernel = sim.kernel();
    if kernel.labels.regions.is_empty() {
        return None;
    }
    let all = NodeSet::up_to(kernel.topology.nodes);
    // After a forced recovery, each side of a partition can have a quorum of its own.
    let centers = || {
        all.nodes()
            .filter(|&node| sim.has_node_quorums() && sim.members_of(node).may_vote(node) && has_quorum(sim, node))
    };
    let (mut down, mut cut_off) = (Vec::new(), Vec::new());
    for region in kernel.labels.regions.iter().filter(|region| region.nodes != all) {
        // Of two separated sites, the one with the quorum or with the service's majority carries on.
        let carries_on = centers().any(|node| !(kernel.connected_nodes(node) & region.nodes).is_empty())
            || kernel.is_region_with_service(region);
        if kernel.is_region_down(region) {
            down.push(region.name.clone());
        } else if kernel.is_region_cut_off(region) && !carries_on {
            cut_off.push(region.name.clone());
        }
    }
    let mut text = String::new();
    if !down.is_empty() {
        text = t!("headline-regions-down", regions = format_list(&down), count = down.len());
    }
    if !cut_off.is_empty() {
        let sentence = t!("headline-regions-cut-off", regions = format_list(&cut_off), count = cut_off.len());
        append_sentence(&mut text, &sentence);
    }
    if let Some(service) = kernel.service_quorum().filter(|service| !text.is_empty() || !service.has_majority()) {
        let (count, total) = (service.available, service.total);
        append_sentence(&mut text, &t!("headline-service-majority", remains = service.has_majority(), count, total));
    }
    if text.is_empty() {
        return None;
    }
    if let Some(node) = centers().min_by_key(|&node| sim.members_of(node) != kernel.members) {
        let (quorum, voters) = (kernel.connected_nodes(node), sim.members_of(node).voters);
        append_sentence(
            &mut text,
            &t!("headline-quorum-remains", count = (quorum & voters).len(), total = voters.len()),
        );
    } else if mentions_lost_quorum && sim.has_node_quorums() {
        append_sentence(&mut text, t!("headline-quorum-lost"));
    }
    Some(text)
}

/// The network time of a commit. Empty unless a leader can reach a quorum.
pub(crate) fn describe_write_latency(sim: &dyn Simulation) -> String {
    let trip = sim.kernel().resolve(Target::Leader).and_then(|leader| commit_round_trip(sim, leader));
    trip.map(|trip| t!("headline-write-latency", time = format_range((trip.shortest, trip.longest))))
        .unwrap_or_default()
}
