//! Folds events into each member's state. Anything that no event shows stays unknown.

use super::observed_run::{ObservedEvent, ObservedKind, ObservedRun};
use conclave_engine::sim::Micros;
use conclave_engine::sim::cluster::term_and_role::Role;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Liveness {
    #[default]
    Unknown,
    Up,
    /// The member is paused or cut off from its peers, and keeps its last known role. Only a pause is ever logged
    /// rather than inferred.
    Unresponsive,
    Down,
}

/// The last vote that a member cast.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Vote {
    pub to: usize,
    pub term: Option<u64>,
    pub pre_vote: bool,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct MemberState {
    pub liveness: Liveness,
    pub role: Option<Role>,
    /// The member's term, if the log gives it.
    pub term: Option<u64>,
    /// The number that selects the color of a leadership period: its term if known, otherwise its position in the run.
    pub term_color: Option<u64>,
    pub follows: Option<usize>,
    pub vote: Option<Vote>,
    /// Whether the member's liveness (up, unresponsive or down) was inferred from its peers' logs.
    pub inferred: bool,
    /// When the member entered its current liveness state (up, unresponsive or down).
    pub since: Micros,
    /// Whether the member led until it became unreachable, so that it may turn out to be a stale leader.
    may_resume: bool,
}

impl MemberState {
    /// Whether the member is up and has the leader role. False for an unresponsive leader, which may no longer lead.
    pub(crate) fn is_leader(&self) -> bool {
        self.liveness == Liveness::Up && self.role == Some(Role::Leader)
    }
}

impl ObservedRun {
    /// Whether the logs show only that peers couldn't reach `member`, and not that it was paused or down.
    pub(super) fn is_only_unreachable(&self, member: usize, liveness: Liveness, is_inferred: bool) -> bool {
        let lacks_log = || self.member_details.get(member).is_some_and(|details| !details.has_log);
        is_inferred && (liveness == Liveness::Unresponsive || liveness == Liveness::Down && lacks_log())
    }

    pub fn member_states(&self, event_count: usize) -> Vec<MemberState> {
        let mut members = vec![MemberState::default(); self.members.len()];
        let mut tenure_count = 0;
        for event in &self.events[..event_count.min(self.events.len())] {
            apply_event(&mut members, event, &mut tenure_count, self.has_sentinels());
        }
        members
    }
}

/// Applies one event to `members`, and increments `tenure_count` when a new leadership period begins. `has_sentinels`
/// is set for systems whose sentinels monitor a leader without following it.
pub(super) fn apply_event(
    members: &mut [MemberState],
    event: &ObservedEvent,
    tenure_count: &mut u64,
    has_sentinels: bool,
) {
    // Peers log membership changes whether or not the member is running.
    if matches!(event.kind, ObservedKind::Joined { .. } | ObservedKind::Left) {
        return;
    }
    let leader = event.peer.and_then(|peer| members.get(peer)).filter(|peer| peer.role == Some(Role::Leader));
    let leader_term = leader.map_or((event.term, event.term), |leader| (leader.term, leader.term_color));
    let Some(member) = members.get_mut(event.node) else { return };
    let liveness = match event.kind {
        ObservedKind::Down => Liveness::Down,
        ObservedKind::Unresponsive => Liveness::Unresponsive,
        _ => Liveness::Up,
    };
    // A peer's report does not prove that the member is running.
    let shows_liveness = !event.inferred
        || matches!(event.kind, ObservedKind::Down | ObservedKind::Unresponsive | ObservedKind::BecameLeader { .. });
    if member.liveness != liveness && shows_liveness {
        // A leader that was unreachable may have restarted or stepped down in lines that are missing.
        if member.inferred && member.role == Some(Role::Leader) && liveness == Liveness::Up {
            (member.role, member.follows, member.may_resume) = (None, None, true);
        }
        (member.liveness, member.inferred, member.since) = (liveness, event.inferred, event.at);
    }
    match event.kind {
        ObservedKind::Started | ObservedKind::Down => (member.role, member.follows, member.vote) = (None, None, None),
        ObservedKind::BecameLeader { .. } => {
            // A leader that resumes continues its tenure.
            let is_same_tenure =
                event.term.is_none() && (member.role == Some(Role::Leader) || member.may_resume && event.inferred);
            member.may_resume = false;
            if !is_same_tenure {
                *tenure_count += 1;
                (member.term, member.term_color) = (event.term, event.term.or(Some(*tenure_count)));
            }
            member.role = Some(Role::Leader);
            member.follows = Some(event.node);
        }
        ObservedKind::RoleUnknown if member.is_leader() => (member.role, member.follows) = (None, None),
        // The logs show only that the member no longer leads.
        ObservedKind::SteppedDown(_) if event.inferred => (member.role, member.follows) = (None, None),
        ObservedKind::BecameFollower | ObservedKind::SteppedDown(_) => {
            member.role = Some(Role::Follower);
            member.follows = event.peer;
            (member.term, member.term_color) = leader_term;
        }
        ObservedKind::BecameCandidate { .. } => {
            member.role = Some(Role::Candidate);
            member.follows = None;
            (member.term, member.term_color) = (event.term, event.term);
        }
        ObservedKind::SawLeader if has_sentinels && member.role != Some(Role::Follower) => {
            (member.role, member.follows) = (None, event.peer);
        }
        ObservedKind::SawLeader if event.peer != Some(event.node) => {
            member.role = Some(Role::Follower);
            member.follows = event.peer;
            (member.term, member.term_color) = leader_term;
        }
        ObservedKind::LostLeader if member.role == Some(Role::Follower) => member.follows = None,
        ObservedKind::Voted { pre_vote } => member.vote = event.peer.map(|to| Vote { to, term: event.term, pre_vote }),
        _ => {}
    }
}
