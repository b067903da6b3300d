//! What the placement of the nodes means: which region failures the cluster survives, and how long a commit takes.

use super::inspect_tab::DetailRow;
use conclave_engine::lab::{RegionLoss, commit_round_trip, region_loss};
use conclave_engine::sim::Simulation;
use conclave_text::region_loss::{describe_service_placement, explain_region_loss};
use conclave_text::{format_range, t, with_names};

/// Empty if the cluster has no regions.
pub fn region_facts(sim: &dyn Simulation) -> Vec<DetailRow> {
    let mut rows = Vec::new();
    for region in &sim.labels().regions {
        let count = region.nodes.len();
        let verdict = match region_loss(sim, region) {
            RegionLoss::Tolerated => Some(t!("panel-region-survived", count)),
            RegionLoss::TooFewReplicas(_) | RegionLoss::NoFailover => None,
            _ => Some(t!("panel-region-needed", count)),
        };
        let condition = sim.is_degraded().then(|| t!("region-loss-once-healthy").into());
        let sentences: Vec<String> =
            verdict.into_iter().chain(explain_region_loss(sim, region)).chain(condition).collect();
        rows.push((region.name.clone(), with_names(sim, sentences.join(" ")), false));
    }
    rows.extend(
        describe_service_placement(sim).map(|text| (t!("cluster-service").into(), with_names(sim, text), false)),
    );
    if rows.is_empty() || !sim.has_node_quorums() {
        return rows;
    }
    let commit = match sim.leader().map(|leader| (leader, commit_round_trip(sim, leader))) {
        Some((leader, Some(trip))) => {
            let time = format_range((trip.shortest, trip.longest));
            t!("panel-commit-round-trip", time, leader, follower = trip.last_to_reply)
        }
        Some((leader, None)) => t!("panel-commit-no-quorum", leader),
        None => t!("panel-commit-no-leader").into(),
    };
    rows.push((t!("panel-commit").into(), with_names(sim, commit), false));
    rows
}
