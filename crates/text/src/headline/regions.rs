//! Says which regions have failed, and whether a quorum remains.

use crate::formatting::format_list;
use crate::t;
use conclave_engine::sim::{NodeSet, Simulation};

/// Names the regions that are down or cut off, and says whether a quorum remains. `None` if there is no such region.
pub fn describe_region_failures(sim: &dyn Simulation) -> Option<String> {
    if sim.labels().regions.is_empty() {
        return None;
    }
    let all = NodeSet::up_to(sim.topology().nodes);
    // After a forced recovery, each side of a partition can have a quorum of its own.
    let centers = || {
        all.nodes().filter(|&node| {
            sim.has_node_quorums() && sim.members_of(node).may_vote(node) && sim.node(node).reaches_quorum()
        })
    };
    let (mut down, mut cut_off) = (Vec::new(), Vec::new());
    for region in sim.labels().regions.iter().filter(|region| region.nodes != all) {
        // Of two separated sites, the one with the quorum or with the service's majority carries on.
        let carries_on = centers().any(|node| !(sim.node(node).connected_nodes() & region.nodes).is_empty())
            || sim.region(region).reaches_service;
        if sim.region(region).is_down {
            down.push(region.name.clone());
        } else if sim.region(region).is_cut_off && !carries_on {
            cut_off.push(region.name.clone());
        }
    }
    let mut sentences = Vec::new();
    if !down.is_empty() {
        sentences.push(t!("headline-regions-down", regions = format_list(&down), count = down.len()));
    }
    if !cut_off.is_empty() {
        sentences.push(t!("headline-regions-cut-off", regions = format_list(&cut_off), count = cut_off.len()));
    }
    if let Some(service) = sim.service_quorum().filter(|service| !sentences.is_empty() || !service.has_majority()) {
        sentences.push(t!(
            "headline-service-majority",
            remains = service.has_majority(),
            count = service.available,
            total = service.total
        ));
    }
    if sentences.is_empty() {
        return None;
    }
    if let Some(node) = centers().min_by_key(|&node| sim.members_of(node) != sim.members()) {
        let voters = sim.members_of(node).voters;
        sentences.push(t!(
            "headline-quorum-remains",
            count = (sim.node(node).connected_nodes() & voters).len(),
            total = voters.len()
        ));
    } else if sim.has_node_quorums() {
        sentences.push(t!("headline-quorum-lost").into());
    }
    Some(sentences.join(" "))
}
