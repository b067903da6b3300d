//! Says what the loss of a region would mean for a cluster that relies on a coordination service.

use crate::action_text::format_range;
use crate::formatting::{format_bytes, format_list, format_nodes};
use crate::t;
use conclave_engine::lab::commit_round_trip;
use conclave_engine::lab::{RegionLoss, region_loss};
use conclave_engine::sim::{NodeSet, Region, Replication, Simulation};

/// Why the cluster can't tolerate losing `region`, or which node would then be the primary. `None` if counting the
/// nodes says it all.
pub fn explain_region_loss(sim: &dyn Simulation, region: &Region) -> Option<String> {
    let replication = sim.replication();
    let rest = NodeSet::up_to(sim.topology().nodes) - region.nodes;
    Some(match region_loss(sim, region) {
        RegionLoss::NoQuorum => return None,
        RegionLoss::NoService => {
            t!("region-loss-service", count = region.members.len(), total = sim.labels().service_size(sim.topology()))
        }
        RegionLoss::NoFailover => t!("region-loss-failsafe").into(),
        RegionLoss::TooFewReplicas(minimum) => t!("region-loss-min-isr", minimum),
        RegionLoss::NoCandidate => match replication.and_then(|state| state.standby()) {
            Some(node) if region.contains(node) => t!("region-loss-standby", node),
            _ => t!("region-loss-no-candidate").into(),
        },
        RegionLoss::Tolerated => describe_takeover(&replication?, rest)?,
    })
}

fn describe_takeover(replication: &Replication<'_>, rest: NodeSet) -> Option<String> {
    let primary = replication.primary?;
    if rest.contains(primary) {
        return Some(match replication.standby().filter(|&standby| !rest.contains(standby)) {
            Some(standby) => t!("region-loss-commits-wait", node = primary, standby),
            None => t!("region-loss-primary-stays", node = primary),
        });
    }
    let successors = replication.successors(rest);
    let first = replication.healthy_replicas.iter().find(|replica| successors.contains(&replica.node))?;
    if first.is_synchronous {
        return Some(t!("region-loss-standby-takes-over", node = first.node));
    }
    let takeover = t!("region-loss-takeover", nodes = format_nodes(&successors), count = successors.len());
    let loss = match first.lag {
        0 => t!("region-loss-asynchronous").into(),
        lag => t!("region-loss-lag", lag = format_bytes(lag)),
    };
    Some(format!("{takeover} {loss}"))
}

/// Where the service's members are. `None` if the cluster has no regions or no service.
pub fn describe_service_placement(sim: &dyn Simulation) -> Option<String> {
    let regions = &sim.labels().regions;
    let total = usize::from(sim.labels().service_size(sim.topology()));
    if regions.is_empty() || !sim.has_service() {
        return None;
    } else if total == 0 {
        return Some(t!("region-service-unplaced").into());
    }
    let hosts = || regions.iter().filter(|region| !region.members.is_empty());
    let share = |region: &Region| t!("region-service-share", count = region.members.len(), region = region.name);
    let elsewhere = total - hosts().map(|region| region.members.len()).sum::<usize>();
    let rest = (elsewhere > 0).then(|| t!("region-service-elsewhere", count = elsewhere));
    let shares: Vec<String> = hosts().map(share).chain(rest).collect();
    Some(t!("region-service-placed", total, shares = format_list(&shares)))
}

/// The network time of a commit while a region is down or cut off. `None` unless a leader can reach a quorum.
pub(crate) fn describe_write_latency(sim: &dyn Simulation) -> Option<String> {
    sim.labels().regions.iter().map(|region| sim.region(region)).find(|state| state.is_down || state.is_cut_off)?;
    let trip = commit_round_trip(sim, sim.leader()?)?;
    Some(t!("headline-write-latency", time = format_range((trip.shortest, trip.longest))))
}
