//! Tells the loss of a leader from a mere suspicion. A member that is cut off sees the same as one whose leader failed.

use super::cluster_log::{ClusterLog, SLACK};
use super::estimates::MAX_ASSUMED_TIMEOUT;
use crate::parse::{LogEvent, LogEventKind, MemberId, Quirk};
use crate::time::{LogTime, SECOND};
use std::collections::BTreeSet;

/// Whether `leader`, which its peers lost at `since` and which has no known successor, may have kept its role.
pub fn is_only_suspected(log: &ClusterLog, leader: MemberId, since: LogTime) -> bool {
    // Sentinels confirm their suspicion by attempting a failover.
    let confirms = |event: &LogEvent| match event.kind {
        LogEventKind::LostPeer { peer, closed } => closed && peer == leader,
        kind => matches!(kind, LogEventKind::Voted { .. } | LogEventKind::BecameCandidate { .. }),
    };
    match log.system.has_sentinels {
        true => !log.events_between(since, LogTime::MAX).iter().any(confirms),
        false => {
            let witnesses = find_witnesses(log, leader, since);
            witnesses.len() <= 1 && !witnesses.contains(&leader) && !log.system.is_complete
        }
    }
}

/// Whether a single member's timeout at `since` remains the only sign of trouble with `leader` until the later time
/// `until`. That member was probably cut off, so its timeout doesn't date the end of the leadership.
pub fn is_unconfirmed_until(log: &ClusterLog, leader: MemberId, since: LogTime, until: LogTime) -> bool {
    // `since` may be the leader's last line, shortly after the timeout.
    let losses = log.losses_between(leader, since - SLACK, since.max(until - 1));
    let Some(witness) = losses.first().map(|loss| loss.reporter).filter(|_| log.system.uses_quorum) else {
        return false;
    };
    let may_be_witness = |reporter| reporter == witness || !log.members.contains(&reporter);
    let is_lone_timeout = losses.iter().all(|loss| !loss.closed && may_be_witness(loss.reporter));
    if !is_lone_timeout || !log.system.has(Quirk::FollowersTimeOutTogether) {
        return is_lone_timeout && since < until;
    }
    // A connection times out much later than a follower does, so on its own that dates nothing.
    let noticed_by = since.saturating_add(max_election_time(log));
    let gives_up = log
        .losses_between(leader, since - SLACK, noticed_by)
        .iter()
        .any(|loss| loss.as_leader && loss.reporter == witness);
    // Another candidate in a split vote has lost the leader too.
    let rivals = witnesses_between(log, leader, since, noticed_by);
    !gives_up || since < until && rivals.iter().all(|&rival| rival == leader || rival == witness)
}

/// When the election timer began that first expired after `leader` was lost at `since`, going by the assumed timeout.
/// That is later than `since` if another line shows that the real timeout is longer.
pub fn timer_start(log: &ClusterLog, leader: MemberId, since: LogTime) -> LogTime {
    let losses = log.losses_between(leader, since, since + 2 * MAX_ASSUMED_TIMEOUT);
    let expiry = losses.iter().find(|loss| loss.as_leader).map(|loss| loss.line);
    losses.iter().find(|loss| !loss.as_leader && Some(loss.line) == expiry).map_or(since, |loss| loss.at)
}

/// The only member that lost `leader` from `since` on, if no other member is seen to take part in an election.
pub fn sole_witness(log: &ClusterLog, leader: MemberId, since: LogTime) -> Option<MemberId> {
    let mut witnesses = find_witnesses(log, leader, since);
    // A sentinel often shares its host with a replica, which is then cut off too.
    if log.system.has_sentinels && witnesses.len() == 2 {
        let is_replica = |event: &LogEvent| matches!(event.kind, LogEventKind::BecameFollower { .. });
        witnesses.retain(|&witness| !log.events_of(witness, LogTime::MIN).any(is_replica));
    }
    let witness = witnesses.pop_first().filter(|&witness| witnesses.is_empty() && witness != leader);
    witness.filter(|_| !log.system.is_complete)
}

/// Whether any identified member lost `leader` or took part in an election from `since` on.
pub fn has_known_witness(log: &ClusterLog, leader: MemberId, since: LogTime) -> bool {
    !find_witnesses(log, leader, since).is_empty()
}

/// How long an election is assumed to take at most if a quorum is available.
pub fn max_election_time(log: &ClusterLog) -> LogTime {
    match log.system.has(Quirk::FollowersTimeOutTogether) {
        true => log.min_timeout().saturating_mul(5) / 2,
        false => log.min_timeout().saturating_mul(4).max(12 * SECOND),
    }
}

fn find_witnesses(log: &ClusterLog, leader: MemberId, since: LogTime) -> BTreeSet<MemberId> {
    // If the others join in only much later, the first member was probably cut off and then disrupted them.
    let is_timeout = log.system.has(Quirk::FollowersTimeOutTogether)
        && log.losses_between(leader, since, LogTime::MAX).iter().all(|loss| !loss.closed);
    let until = if is_timeout { since.saturating_add(max_election_time(log)) } else { LogTime::MAX };
    witnesses_between(log, leader, since - SLACK, until)
}

fn witnesses_between(log: &ClusterLog, leader: MemberId, from: LogTime, until: LogTime) -> BTreeSet<MemberId> {
    let losses = log.losses_between(leader, from, until).iter();
    let mut witnesses: BTreeSet<MemberId> = losses.map(|loss| loss.reporter).collect();
    for event in log.events_between(from, until) {
        match event.kind {
            LogEventKind::Voted { candidate, .. } => witnesses.extend([event.member, candidate]),
            LogEventKind::RefusedVote { candidate, .. } => _ = witnesses.insert(candidate),
            LogEventKind::BecameCandidate { .. } | LogEventKind::ShutdownRequested | LogEventKind::Handover { .. } => {
                witnesses.insert(event.member);
            }
            _ => {}
        }
    }
    // A line whose writer is unknown may be the same member's.
    witnesses.retain(|witness| log.members.contains(witness));
    // An unnamed part of a file may belong to the other witness.
    if let [one, other] = witnesses.iter().take(3).copied().collect::<Vec<_>>()[..]
        && log.aliases.may_be_same(one, other)
        && let Some(part) = [one, other].into_iter().find(|&witness| log.name(witness).contains('#'))
    {
        witnesses.remove(&part);
    }
    witnesses
}
