//! Picks the built-in simulation that shows a cause in the system's own algorithm.

use super::finding::{Cause, Finding, Incident};
use crate::parse::Failure;

/// What happens in a simulation.
#[derive(Clone, Copy)]
enum Fault {
    LeaderPaused,
    LeaderCrashed,
    LeaderIsolated,
    NoQuorum,
    Disruption,
    Transfer,
}

/// The URL fragment of a simulation that matches `finding`, or `None` if Conclave has none for this system.
/// `is_cut_off` if the finding's member is a follower that lost contact with a working leader and its other peers.
pub fn simulation_for(system: &str, finding: &Finding, is_cut_off: bool) -> Option<&'static str> {
    let is_raft = matches!(system, "etcd" | "hashicorp-raft" | "nats-jetstream" | "kafka-kraft");
    let is_lease = matches!(system, "kubernetes-lease" | "patroni");
    let fault = if is_cut_off { Fault::Disruption } else { simulated_fault(finding)? };
    Some(match (fault, system) {
        // The built-in scenarios about pauses turn fencing off and end in data corruption, which the logs don't show.
        (Fault::LeaderPaused, _) if is_raft => "#/compare/raft+zab/pause",
        (Fault::LeaderPaused, _) if is_lease => "#/compare/lease+raft/pause",
        (Fault::LeaderPaused, "zookeeper") => "#/compare/zab+raft/pause",
        (Fault::LeaderPaused, "kafka") => "#/compare/zookeeper+raft/pause",
        (Fault::LeaderCrashed, _) if is_raft => "#/play/raft?scene=raft-clean-failover",
        (Fault::LeaderCrashed, _) if is_lease => "#/compare/lease+raft/crash",
        (Fault::LeaderCrashed, "zookeeper") => "#/compare/zab+raft/crash",
        (Fault::LeaderCrashed, "kafka") => "#/compare/zookeeper+raft/crash",
        (Fault::LeaderIsolated, _) if is_raft => "#/play/raft?scene=raft-stale-leader",
        (Fault::LeaderIsolated, _) if is_lease => "#/compare/lease+raft/alone",
        (Fault::LeaderIsolated, "zookeeper") => "#/compare/zab+raft/alone",
        (Fault::LeaderIsolated, "kafka") => "#/compare/zookeeper+raft/alone",
        // Every system that votes needs a majority, so Raft can stand in for all of them.
        (Fault::NoQuorum, _) => "#/play/raft?scene=raft-even-cluster",
        (Fault::Disruption, _) if is_raft => "#/play/raft?scene=raft-disruptive-server",
        (Fault::Transfer, _) if is_raft => "#/play/raft?scene=raft-transfer",
        _ => return None,
    })
}

fn simulated_fault(finding: &Finding) -> Option<Fault> {
    let is_leader_change = finding.incident == Incident::LeaderChange;
    Some(match &finding.cause {
        Cause::Stall(stall) if stall.member == finding.member => Fault::LeaderPaused,
        Cause::Unresponsive | Cause::LostContact | Cause::StillRunning { .. } => Fault::LeaderPaused,
        Cause::OutOfMemory | Cause::DiskFull | Cause::FatalError | Cause::LeaderDown | Cause::Shutdown => {
            Fault::LeaderCrashed
        }
        Cause::LeaseRenewal(Some(Failure::Denied)) | Cause::StoreUnreachable(Failure::Denied) => return None,
        Cause::Partition | Cause::LeaseRenewal(_) | Cause::StoreUnreachable(_) | Cause::SessionExpired => {
            Fault::LeaderIsolated
        }
        Cause::SessionTimeout(_) => Fault::LeaderIsolated,
        Cause::LockVacant(takeover) if !takeover.was_requested => Fault::LeaderCrashed,
        Cause::Connections { .. } if is_leader_change && finding.id() != "lost_quorum" => Fault::LeaderIsolated,
        Cause::Connections { .. } | Cause::LostQuorum { .. } | Cause::SentinelsDown { .. } => Fault::NoQuorum,
        Cause::HigherTerm { .. } | Cause::SawHigherTerm | Cause::IsolatedFollower { .. } => Fault::Disruption,
        Cause::VotesUnanswered { .. } => Fault::NoQuorum,
        Cause::FollowerTimedOut { .. } => Fault::Disruption,
        Cause::PlannedTransfer { .. } => Fault::Transfer,
        _ => return None,
    })
}
