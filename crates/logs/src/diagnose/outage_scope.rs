//! Decides whether failed elections show that the cluster had no leader, or only that some members had none.

use super::finding::{Attempts, Cause, Finding, Incident};
use crate::analyze::{ClusterLog, Outages, SLACK};
use crate::parse::{Failure, LogEventKind, MemberId, SymptomKind};
use std::collections::BTreeSet;

/// The size of the smallest usual cluster.
const MIN_MEMBERS: usize = 3;

/// The members that the failed elections in `finding` are known to affect, if the others could have had a leader.
pub fn affected_minority(log: &ClusterLog, outages: &Outages, finding: &Finding) -> Option<BTreeSet<MemberId>> {
    let Incident::FailedElections { attempts, until } = &finding.incident else { return None };
    let mut affected = BTreeSet::from([finding.member]);
    if let Attempts::RivalLeaders(rivals) = attempts {
        affected.extend(rivals);
    }
    // The election that ends the outage also involves members that had a leader until then.
    let middle = finding.at.midpoint(until.unwrap_or(log.last));
    for event in log.events_between(finding.at, middle) {
        let members = match event.kind {
            // A server that rejoins first receives its peers' old votes.
            LogEventKind::Voted { .. } if log.system.resends_messages && event.at < finding.at + SLACK => continue,
            // A master that votes leads its own shard.
            LogEventKind::Voted { candidate, .. } if !log.system.is_sharded => [event.member, candidate],
            LogEventKind::RefusedVote { candidate, .. } => [candidate; 2],
            LogEventKind::BecameCandidate { .. } => [event.member; 2],
            _ => continue,
        };
        for member in members {
            if affected.iter().all(|&other| !log.aliases.may_be_same(member, other)) {
                affected.insert(member);
            }
        }
    }

    let mut known: BTreeSet<MemberId> =
        log.members.iter().copied().filter(|&id| log.membership.is_voter(id, middle)).collect();
    let down = outages.covering(middle).filter(|outage| outage.is_evident_at(log, middle));
    let mut down: BTreeSet<MemberId> = down.map(|outage| outage.member).collect();
    match &finding.cause {
        Cause::LostQuorum { .. } => return None,
        // All members see the same lock.
        Cause::Stated(stated) if SymptomKind::Notice(stated.notice).declines_lock() => return None,
        Cause::SentinelsDown { .. } => return Some(BTreeSet::from([finding.member])),
        Cause::IneligibleReplicas(replicas) => affected.extend(replicas.iter().map(|&(_, member)| member)),
        Cause::Connections { failures, .. } => {
            for (failure, peer) in failures.iter().filter_map(|&(failure, peer)| Some((failure, peer?))) {
                known.insert(peer);
                // Any other error leaves open whether the peer was running.
                if failure == Failure::Refused {
                    down.insert(peer);
                } else {
                    down.remove(&peer);
                }
            }
        }
        _ => {}
    }
    let covers_cluster = if log.system.uses_quorum {
        finding.id() == "lost_quorum" || log.blocks_quorum(affected.union(&down).count(), known.len().max(MIN_MEMBERS))
    } else {
        // Any replica may take over, so only the log of the failed leader may be missing.
        let logs = known.iter().filter(|&&id| log.has_log(id)).count();
        (logs >= MIN_MEMBERS || logs > 1 && affected.len() > 1) && logs + 1 >= known.len()
    };
    // These members had no leader either, but their lines don't show how large the cluster is.
    let symptoms = log.symptoms.iter().filter(|event| (finding.at..=middle).contains(&event.at));
    let is_looking =
        |kind| matches!(kind, LogEventKind::Symptom(symptom) if symptom.kind == SymptomKind::ElectionFailed);
    affected
        .extend(symptoms.filter(|event| is_looking(event.kind) && log.system.uses_quorum).map(|event| event.member));
    (!covers_cluster).then_some(affected)
}
