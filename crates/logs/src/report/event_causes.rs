//! Links each trace event to its cause, giving chains such as crash, lost leader, candidacy, vote, new leader.

use super::trace_events::{TraceEntry, TraceEvent};
use crate::analyze::ClusterLog;
use crate::parse::{LogEventKind as Kind, MemberId, StepDownReason};
use crate::time::{LogTime, SECOND};
use std::collections::BTreeMap;

/// For how long a shutdown request, fatal error or removal counts as the cause of later events.
const SHUTDOWN_WINDOW: LogTime = 30 * SECOND;

/// The indices of the most recent events that could cause later ones, by kind. The maps hold one index per member.
#[derive(Default)]
struct LatestEvents {
    /// For each member, the latest event in which it went down, became unresponsive or stepped down.
    gone: BTreeMap<MemberId, usize>,
    started: BTreeMap<MemberId, usize>,
    /// For each member, its latest shutdown request, fatal error or removal from the cluster.
    stopping: BTreeMap<MemberId, usize>,
    lost_leader: BTreeMap<MemberId, usize>,
    pre_vote: BTreeMap<MemberId, usize>,
    candidacy: BTreeMap<MemberId, usize>,
    voted_for: BTreeMap<MemberId, usize>,
    became_leader: BTreeMap<MemberId, usize>,
    /// The latest vote by any member since the last leader change.
    any_vote: Option<usize>,
    any_candidacy: Option<usize>,
    handover: Option<usize>,
    /// The index of the latest event in which the lock service failed, since the last leader change.
    store_failed: Option<usize>,
    /// The event that ended the last leader's tenure, as long as no new leader has taken over.
    vacancy: Option<usize>,
    leader: Option<MemberId>,
}

/// For each event, the index of the event that caused it, if known.
pub fn event_causes(log: &ClusterLog, events: &[TraceEntry]) -> Vec<Option<usize>> {
    let mut latest = LatestEvents::default();
    let mut causes = Vec::with_capacity(events.len());
    for (index, (at, member, event, _)) in events.iter().enumerate() {
        let is_recent = |&cause: &usize| at - events[cause].0 < SHUTDOWN_WINDOW;
        let cause = latest.cause(log, *at, *member, event);
        causes.push(cause.filter(|cause| is_recent(cause) || !precedes_shutdown(&events[*cause].2)));
        latest.record(index, *member, event);
    }
    causes
}

fn precedes_shutdown(event: &TraceEvent) -> bool {
    matches!(event, TraceEvent::Logged(Kind::ShutdownRequested | Kind::FatalError { .. } | Kind::Left))
}

impl LatestEvents {
    fn cause(&self, log: &ClusterLog, at: LogTime, member: MemberId, event: &TraceEvent) -> Option<usize> {
        let latest = |indices: &BTreeMap<MemberId, usize>, id: MemberId| indices.get(&id).copied();
        let has_sentinels = log.system.has_sentinels;
        let rival = || self.any_candidacy.filter(|&candidacy| Some(candidacy) != latest(&self.candidacy, member));
        match event {
            TraceEvent::TenureStart(tenure) if tenure.from.is_none() => None,
            TraceEvent::TenureStart(tenure) if tenure.resumed => latest(&self.gone, member),
            TraceEvent::TenureStart(_) => latest(&self.voted_for, member)
                .or_else(|| latest(&self.candidacy, member))
                .or(self.any_vote.filter(|_| has_sentinels))
                .or(self.any_candidacy.filter(|_| has_sentinels))
                .or(self.handover)
                .or(self.vacancy),
            TraceEvent::Down | TraceEvent::Unresponsive => latest(&self.stopping, member),
            TraceEvent::TenureEnd => self.handover,
            TraceEvent::RoleUnknown => None,
            TraceEvent::Logged(kind) => match *kind {
                Kind::Voted { candidate, .. } | Kind::RefusedVote { candidate, .. } => {
                    latest(&self.candidacy, candidate).max(latest(&self.pre_vote, candidate)).or(self.handover)
                }
                Kind::BecameCandidate { pre_vote, .. } => {
                    let pre_vote_event = latest(&self.pre_vote, member).filter(|_| !pre_vote);
                    let granted =
                        pre_vote_event.and(latest(&self.voted_for, member)).filter(|&vote| Some(vote) > pre_vote_event);
                    let trigger = self.handover.or(latest(&self.lost_leader, member)).or(self.vacancy);
                    granted.or(pre_vote_event).or(trigger).or_else(|| latest(&self.started, member))
                }
                Kind::LostLeader { leader: Some(peer), .. } | Kind::LostPeer { peer, .. } => latest(&self.gone, peer),
                Kind::FoundPeer { peer } => latest(&self.started, peer),
                Kind::BecameFollower { leader: Some(leader), .. } | Kind::SawLeader { leader, .. } => {
                    latest(&self.became_leader, leader)
                }
                Kind::BecameFollower { leader: None, .. } => latest(&self.started, member).max(rival()),
                Kind::SteppedDown(reason)
                    if reason == StepDownReason::LostQuorum || log.lacks_quorum(self.gone.keys().copied(), at) =>
                {
                    self.gone.values().copied().max()
                }
                Kind::SteppedDown(StepDownReason::StoreFailed) => self.store_failed,
                Kind::SteppedDown(_) => latest(&self.stopping, member).or(self.handover).or_else(rival),
                Kind::Handover { .. } => latest(&self.stopping, member),
                _ => None,
            },
        }
    }

    fn record(&mut self, index: usize, member: MemberId, event: &TraceEvent) {
        match event {
            TraceEvent::TenureStart(_) => {
                let became_leader = std::mem::take(&mut self.became_leader);
                let (gone, started) = (std::mem::take(&mut self.gone), std::mem::take(&mut self.started));
                *self = LatestEvents { became_leader, gone, started, leader: Some(member), ..LatestEvents::default() };
                self.became_leader.insert(member, index);
                self.gone.remove(&member);
            }
            TraceEvent::Down | TraceEvent::Unresponsive | TraceEvent::Logged(Kind::Crashed | Kind::Paused) => {
                self.gone.insert(member, index);
                if self.leader == Some(member) {
                    self.vacancy = Some(index);
                }
            }
            TraceEvent::TenureEnd => self.vacancy = Some(index),
            TraceEvent::RoleUnknown => {}
            TraceEvent::Logged(kind) => match *kind {
                Kind::Started => {
                    self.started.insert(member, index);
                    self.gone.remove(&member);
                }
                Kind::ShutdownRequested | Kind::FatalError { .. } | Kind::Left => {
                    self.stopping.insert(member, index);
                }
                Kind::SteppedDown(_) => {
                    self.gone.insert(member, index);
                    self.vacancy = Some(index);
                }
                Kind::LostLeader { .. } => drop(self.lost_leader.insert(member, index)),
                Kind::BecameCandidate { pre_vote: true, .. } => drop(self.pre_vote.insert(member, index)),
                Kind::BecameCandidate { .. } => {
                    self.candidacy.insert(member, index);
                    self.voted_for.remove(&member);
                    self.pre_vote.remove(&member);
                    self.any_candidacy = Some(index);
                }
                // Candidates always vote for themselves, so only other members' votes explain a win.
                Kind::Voted { candidate, .. } if candidate != member => {
                    self.voted_for.insert(candidate, index);
                    self.any_vote = Some(index);
                }
                Kind::Handover { .. } => self.handover = Some(index),
                Kind::StoreFailed => self.store_failed = Some(index),
                _ => {}
            },
        }
    }
}
