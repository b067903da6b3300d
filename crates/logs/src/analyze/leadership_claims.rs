//! Collects leadership claims, the raw material for tenures, from the logs of leaders and their peers.

use super::cluster_log::{ClusterLog, SLACK};
use super::tenure::{TRANSITION_WINDOW, Tenure, TenureEnd};
use crate::parse::{LeaderKind, LogEvent, LogEventKind, MemberId, StepDownReason};
use crate::time::LogTime;
use std::collections::{BTreeMap, BTreeSet};

/// Evidence that a member led for some period (a tenure), from its own log or from its peers' logs.
pub struct Claim {
    pub tenure: Tenure,
    /// The times at which the member acted as leader.
    pub activity: Vec<LogTime>,
    pub end: Option<(LogTime, TenureEnd)>,
}

impl Claim {
    fn new(leader: MemberId, from: Option<LogTime>, at: LogTime) -> Claim {
        let tenure = Tenure {
            leader,
            term: None,
            from,
            until: None,
            leader_kind: LeaderKind::Elected,
            reported_by_peers: false,
            planned: false,
            resumed: false,
            end: None,
            replaces: None,
        };
        Claim { tenure, activity: vec![at], end: None }
    }

    pub fn start(&self) -> LogTime {
        self.tenure.from.unwrap_or(LogTime::MIN)
    }
}

/// The periods of leadership that members report in their own logs.
pub fn own_claims(log: &ClusterLog) -> Vec<Claim> {
    let mut closed: Vec<Claim> = Vec::new();
    let mut open: Vec<Claim> = Vec::new();
    let mut has_known_role: BTreeSet<MemberId> = BTreeSet::new();
    for &LogEvent { at, member, kind, .. } in &log.events {
        let open_index = open.iter().position(|claim| claim.tenure.leader == member);
        let end = match kind {
            LogEventKind::BecameLeader { term, leader_kind, replaces } => {
                has_known_role.insert(member);
                if let Some(claim) = open_index.map(|open_index| &mut open[open_index]) {
                    let tenure = &mut claim.tenure;
                    let is_same_term = tenure.term.is_none() || term.is_none() || tenure.term == term;
                    if is_same_term {
                        if tenure.leader_kind == LeaderKind::Prospective && leader_kind == LeaderKind::Elected {
                            (tenure.from, tenure.leader_kind) = (Some(at), leader_kind);
                        }
                        tenure.term = tenure.term.or(term);
                        claim.activity.push(at);
                        continue;
                    }
                }
                closed.extend(open_index.map(|index| Claim { end: Some((at, TenureEnd::Lost)), ..open.remove(index) }));
                let mut claim = Claim::new(member, Some(at), at);
                (claim.tenure.term, claim.tenure.leader_kind, claim.tenure.replaces) = (term, leader_kind, replaces);
                open.push(claim);
                continue;
            }
            LogEventKind::ActedAsLeader => {
                match open_index {
                    Some(open_index) => open[open_index].activity.push(at),
                    None => open.push(Claim::new(member, has_known_role.contains(&member).then_some(at), at)),
                }
                has_known_role.insert(member);
                continue;
            }
            LogEventKind::Started => TenureEnd::Restarted,
            LogEventKind::BecameFollower { .. }
            | LogEventKind::BecameCandidate { .. }
            | LogEventKind::Crashed
            | LogEventKind::Paused => TenureEnd::Followed,
            LogEventKind::SteppedDown(reason) => {
                if open_index.is_none() && !has_known_role.contains(&member) {
                    open.push(Claim::new(member, None, at));
                }
                TenureEnd::SteppedDown(reason)
            }
            LogEventKind::SawLeader { leader, .. } => {
                if leader != member && open_index.is_none() {
                    has_known_role.insert(member);
                }
                continue;
            }
            _ => continue,
        };
        has_known_role.insert(member);
        if let Some(open_index) = open.iter().position(|claim| claim.tenure.leader == member) {
            let claim = Claim { end: Some((at, end)), ..open.remove(open_index) };
            // A prospective leader that never gathered a quorum did not serve.
            let is_prospective = claim.tenure.leader_kind == LeaderKind::Prospective;
            if !is_prospective && end != TenureEnd::SteppedDown(StepDownReason::NeverServed) {
                closed.push(claim);
            }
        }
    }
    // A prospective leader elected just before the logs end may never serve.
    let has_served = |claim: &Claim| {
        claim.tenure.leader_kind != LeaderKind::Prospective || claim.start() < log.last - TRANSITION_WINDOW
    };
    closed.extend(open.into_iter().filter(has_served));
    closed
}

/// Adds to `claims` the periods of leadership that appear only in the logs of the leader's peers.
pub fn add_peer_reports(log: &ClusterLog, claims: &mut Vec<Claim>) {
    // A complete trace has an event from every leader.
    if log.system.is_complete {
        return;
    }
    claims.sort_by_key(Claim::start);
    let own_ends = own_ends(log);
    let mut upcoming = std::mem::take(claims).into_iter().peekable();
    for &LogEvent { at, member, kind, .. } in &log.events {
        let (leader, term, is_lost) = match kind {
            LogEventKind::SawLeader { leader, term } | LogEventKind::BecameFollower { leader: Some(leader), term } => {
                (leader, term, false)
            }
            LogEventKind::LostLeader { leader: Some(leader), term } => (leader, term, true),
            _ => continue,
        };
        if leader == member {
            continue;
        }
        while let Some(started) = upcoming.next_if(|claim| claim.start() <= at.saturating_add(SLACK)) {
            claims.push(started);
        }
        if let Some(same) = find_reported_claim(log, claims, leader, term, at) {
            let tenure = &mut claims[same].tenure;
            tenure.term = tenure.term.or(term);
            continue;
        }
        let is_first =
            log.system.is_sharded || !claims.iter().any(|claim| claim.tenure.leader != leader && claim.start() < at);
        let has_votes = log.events_between(at - TRANSITION_WINDOW, at).iter().any(|event| match event.kind {
            LogEventKind::Voted { candidate, pre_vote: false, term: voted } => {
                candidate == leader && term.is_some() && voted == term
            }
            _ => false,
        });
        // The leader's own log is more reliable than its peers' reports, unless a term number settles the matter.
        let has_own_log =
            term.is_none() && log.line_before(leader, at).is_some() && log.line_after(leader, at).is_some();
        let is_later = !is_first || has_votes;
        // A restarted replica follows its old leader until the sentinels reconfigure it.
        let is_stale_follower = log.system.has_sentinels && matches!(kind, LogEventKind::BecameFollower { .. });
        if is_later && (is_lost || has_own_log || is_stale_follower) {
            continue;
        }
        let mut claim = Claim::new(leader, is_later.then_some(at), at);
        (claim.tenure.term, claim.tenure.reported_by_peers) = (term, true);
        if log.has_log(leader) {
            // Peers may notice the loss shortly after the leader is gone.
            let at = if is_lost { at - SLACK } else { at };
            let own = own_ends.get(&leader).map_or(&[][..], Vec::as_slice);
            claim.end =
                own.get(own.partition_point(|&(logged_at, _)| logged_at < at)).and_then(|&(at, end)| Some((at, end?)));
        }
        let index = claims.partition_point(|other| other.start() <= claim.start());
        claims.insert(index, claim);
    }
    claims.extend(upcoming);
}

/// For each member, the times at which its own log shows its leadership starting or ending. `None` marks becoming
/// leader, and `Some` holds the restart or role change that would end leadership.
fn own_ends(log: &ClusterLog) -> BTreeMap<MemberId, Vec<(LogTime, Option<TenureEnd>)>> {
    let mut own: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for event in &log.events {
        let end = match event.kind {
            LogEventKind::BecameLeader { .. } => None,
            LogEventKind::Started => Some(TenureEnd::Restarted),
            LogEventKind::BecameFollower { .. } | LogEventKind::BecameCandidate { .. } => Some(TenureEnd::Followed),
            LogEventKind::SteppedDown(reason) => Some(TenureEnd::SteppedDown(reason)),
            _ => continue,
        };
        own.entry(event.member).or_default().push((event.at, end));
    }
    own
}

/// The index of the leadership period in `claims` that a peer refers to when it names `leader` as the leader at time
/// `at`.
fn find_reported_claim(
    log: &ClusterLog,
    claims: &[Claim],
    leader: MemberId,
    term: Option<u64>,
    at: LogTime,
) -> Option<usize> {
    let mut replaced_at = None;
    for (index, claim) in claims.iter().enumerate().rev() {
        if claim.tenure.leader != leader {
            if claim.tenure.leader_kind != LeaderKind::Configured && !log.system.is_sharded {
                replaced_at = Some(claim.start());
            }
            continue;
        }
        if let (Some(one), Some(other)) = (claim.tenure.term, term) {
            match one == other {
                true => return Some(index),
                false if one < other => return None,
                false => continue,
            }
        }
        return replaced_at.is_none_or(|replaced| replaced.saturating_add(SLACK) >= at).then_some(index);
    }
    None
}

/// If the first leader was configured rather than elected, moves the start of its leadership to when a sentinel (as in
/// Redis) begins to monitor it.
pub fn start_at_monitoring(log: &ClusterLog, claims: &mut [Claim]) {
    let monitoring = log.events.iter().find(|event| event.kind == LogEventKind::MonitoringStarted);
    if let (Some(monitored_at), Some(first)) = (monitoring.map(|event| event.at), claims.first_mut())
        && first.tenure.leader_kind == LeaderKind::Configured
        && first.tenure.from.is_some_and(|from| from < monitored_at && monitored_at < from + TRANSITION_WINDOW)
    {
        first.tenure.from = Some(monitored_at);
    }
}

/// Fills in the terms that leaders did not log, using the surrounding events.
pub fn infer_terms(log: &ClusterLog, claims: &mut [Claim]) {
    let has_term = |event: &LogEvent| {
        matches!(event.kind, LogEventKind::InTerm { .. } | LogEventKind::Voted { term: Some(_), .. })
    };
    if !log.system.uses_terms || !log.events.iter().any(has_term) {
        return;
    }
    for index in 0..claims.len() {
        if claims[index].tenure.term.is_some() {
            continue;
        }
        let (leader, from) = (claims[index].tenure.leader, claims[index].tenure.from);
        // The term may be logged together with the first leader activity.
        let first = claims[index].activity[0];
        let mut own = log.events_between(first, first).iter().filter(|event| event.member == leader);
        if let Some(LogEventKind::InTerm { term: Some(term) }) = own.next().map(|event| event.kind)
            && own.next().is_some_and(|event| event.kind == LogEventKind::ActedAsLeader)
        {
            claims[index].tenure.term = Some(term);
            continue;
        }
        let before = claims[..index].iter().rev().find_map(|claim| claim.tenure.term);
        let next = claims.get(index + 1);
        let below = next.and_then(|next| next.tenure.term);
        let margin = if below.is_some() { 2 * TRANSITION_WINDOW } else { 0 };
        let last = next.map_or(LogTime::MAX, |next| next.start().saturating_add(margin));
        let voted = from.and_then(|from| {
            log.events_between(from - TRANSITION_WINDOW, from + SLACK).iter().rev().find_map(|event| match event.kind {
                LogEventKind::Voted { candidate, term, pre_vote: false } if candidate == leader => term,
                _ => None,
            })
        });
        let logged_terms = |by: Option<MemberId>, last: LogTime| {
            let events = log.events_between(from.unwrap_or(LogTime::MIN), last).iter();
            let events = events.filter(move |event| by.is_none_or(|by| by == event.member));
            events.filter_map(|event| match event.kind {
                LogEventKind::InTerm { term } => term,
                _ => None,
            })
        };
        // The first election in the logs is for a later term than the initial leader's.
        let is_first = from.is_none() && before.is_none();
        let earlier = if is_first { log.events_between(LogTime::MIN, last) } else { &[] };
        let first_election_term = earlier.iter().find_map(|event| match event.kind {
            LogEventKind::BecameCandidate { term, pre_vote: false } => term,
            _ => None,
        });
        let below = [first_election_term, below].into_iter().flatten().min();
        let is_in_bounds =
            |term: &u64| below.is_none_or(|below| *term < below) && before.is_none_or(|before| before < *term);
        let own_term = || logged_terms(Some(leader), claims[index].end?.0).filter(is_in_bounds).max();
        claims[index].tenure.term =
            voted.or_else(own_term).or_else(|| logged_terms(None, last).filter(is_in_bounds).max());
    }
}
