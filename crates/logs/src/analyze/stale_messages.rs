//! Interprets the messages of a leader that arrive after its tenure has ended.

use super::cluster_log::ClusterLog;
use super::leadership_claims::Claim;
use super::tenure::{TRANSITION_WINDOW, Tenure, TenureEnd};
use crate::parse::{LogEvent, LogEventKind, RefusalReason, Symptom, SymptomKind};
use crate::time::SECOND;
use std::collections::BTreeSet;

/// The tenure before `first`, the first known one, if a peer ignored a message from it as `first` appeared.
pub fn find_stale_predecessor(log: &ClusterLog, first: &Tenure) -> Option<Tenure> {
    let (first_term, replaced_by) = (first.term?, first.from.unwrap_or(first.first_seen.at));
    let near = log.symptoms.iter().filter(|event| (event.at - replaced_by).abs() <= TRANSITION_WINDOW);
    let stale = near.filter_map(|event| match event.kind {
        LogEventKind::Symptom(Symptom { kind: SymptomKind::StaleLeader(Some(term)), peer: Some(peer), .. }) => {
            (term < first_term && log.members.contains(&peer)).then_some((term, peer, event))
        }
        _ => None,
    });
    let (term, leader, event) = stale.max_by_key(|&(term, ..)| term)?;
    Some(Tenure {
        term: Some(term),
        until: Some(replaced_by),
        is_end_dated: false,
        reported_by_peers: true,
        end: Some(TenureEnd::Lost),
        ..Claim::new(leader, None, event).tenure
    })
}

/// Withdraws a follower's return to its former leader if that leader's vote request arrives along with the heartbeat.
/// After a partition heals, TCP delivers both at once, although the leader stepped down between them.
pub fn retract_delayed_heartbeats(events: &mut [LogEvent]) {
    let mut seen = BTreeSet::new();
    let mut ended = BTreeSet::new();
    for index in 0..events.len() {
        let LogEvent { at, member, kind, .. } = events[index];
        match kind {
            LogEventKind::SawLeader { leader, term: term @ Some(_) } if !seen.insert((member, term)) => {
                let request = LogEventKind::RefusedVote { candidate: leader, term, reason: RefusalReason::HasLeader };
                let mut burst = events[index..].iter().take_while(|event| event.at - at < SECOND / 10);
                let mut earlier = events[..index].iter().rev().take_while(|event| at - event.at < SECOND / 10);
                // A follower may log a new leader twice, and then receive the request with which it won.
                let is_repeat = earlier.any(|event| event.member == member && event.kind == kind);
                if !is_repeat && burst.any(|event| event.member == member && event.kind == request) {
                    events[index].kind = LogEventKind::KnowsPeer { peer: leader };
                    ended.insert(term);
                }
            }
            LogEventKind::RefusedVote { candidate, term, reason: RefusalReason::HasLeader }
                if ended.contains(&term) =>
            {
                events[index].kind = LogEventKind::RefusedVote { candidate, term, reason: RefusalReason::Unknown };
            }
            _ => {}
        }
    }
}
