//! The merged, time-ordered events of all logs, with one id and one name per member.

use super::clock_skew::{self, ClockOffset};
use super::member_identity::{
    find_duplicate_members, identify_by_elimination, identify_by_number, identify_by_own_lines, identify_by_peers,
    identify_leaders, identify_lost_peers, name_from_labels, name_remaining, strip_compose_suffixes,
};
use super::membership::Membership;
use super::{ambiguous_events, clock_jumps};
use crate::parse::event::{LeaderKind, LogEvent, LogEventKind};
use crate::parse::registry::{LogSource, System};
use crate::split::member_names::{MemberId, MemberNames, NameOrigin};
use crate::split::timestamp::{LogTime, SECOND};
use std::collections::{BTreeMap, BTreeSet};

/// Lines about the same occurrence are logged within this time of each other.
pub const SLACK: LogTime = 2 * SECOND;

/// A peer lost its connection to a member, or gave up on it as leader.
#[derive(Clone, Copy, Debug)]
pub struct ContactLoss {
    pub at: LogTime,
    pub reporter: MemberId,
    /// The connection was closed, as happens when a process exits.
    pub closed: bool,
    pub as_leader: bool,
}

pub struct ClusterLog {
    pub system: &'static System,
    pub version: Option<String>,
    pub names: MemberNames,
    /// Sorted by name.
    pub members: Vec<MemberId>,
    pub events: Vec<LogEvent>,
    /// Each member's indices into `events`.
    event_indices: BTreeMap<MemberId, Vec<usize>>,
    /// (time, winner, index of the next election with a different winner).
    elections: Vec<(LogTime, MemberId, usize)>,
    /// The timestamps of each member's lines.
    lines: BTreeMap<MemberId, Vec<LogTime>>,
    /// When peers lost contact with each member.
    losses: BTreeMap<MemberId, Vec<ContactLoss>>,
    pub membership: Membership,
    /// When the PID in each member's log changed.
    process_starts: BTreeMap<MemberId, Vec<LogTime>>,
    /// The time of the first line in any log.
    pub first: LogTime,
    pub last: LogTime,
    /// The election timeout or lease duration, if the logs state it.
    pub timeout: Option<LogTime>,
    /// Clock skews that were corrected.
    pub clock_skews: Vec<ClockOffset>,
    /// Clock jumps that were corrected.
    pub backward_jumps: Vec<ClockOffset>,
    pub forward_jumps: Vec<ClockOffset>,
    /// Time zone offsets inferred for timestamps that have no zone.
    pub time_zones: Vec<ClockOffset>,
    /// The labels of two overlapping logs that claim the same member, and that member.
    pub duplicate_members: Vec<(String, String, MemberId)>,
    /// Leaders in mixed files that could not be matched to a member.
    pub unknown_leaders: Vec<MemberId>,
    pub unparsed_lines: u64,
    /// The first few unparsed lines.
    pub unparsed_samples: Vec<String>,
}

impl ClusterLog {
    pub fn new(
        system: &'static System,
        mut names: MemberNames,
        mut sources: Vec<LogSource>,
        mut events: Vec<LogEvent>,
        (unparsed_lines, unparsed_samples): (u64, Vec<String>),
    ) -> ClusterLog {
        strip_compose_suffixes(&mut sources);
        identify_by_own_lines(&mut names, &sources);
        identify_by_number(&mut names, &sources);
        identify_by_peers(&mut names, &sources, &events);
        identify_leaders(&mut names, &sources, &events, system.uses_lock);
        identify_by_peers(&mut names, &sources, &events);
        identify_lost_peers(&mut names, &sources, &events);
        let backward_jumps = clock_jumps::correct_backward_jumps(&mut sources, &mut events);
        let forward_jumps = clock_jumps::correct_forward_jumps(&names, &mut sources, &mut events);
        let offsets = clock_skew::correct_skew(&names, &mut sources, &mut events);
        let (mut time_zones, clock_skews): (Vec<ClockOffset>, Vec<ClockOffset>) =
            offsets.into_iter().partition(ClockOffset::is_time_zone);
        time_zones.extend(clock_skew::align_time_zones(&names, &mut sources, &mut events));
        name_from_labels(&mut names, &sources);
        names.merge_equal_names();
        identify_by_elimination(&mut names, &sources, &events);
        let is_unknown = |source: &&LogSource| source.is_leader_only && names.name(source.owner).is_empty();
        let (unknown_leaders, unknown): (Vec<&LogSource>, Vec<&LogSource>) =
            sources.iter().filter(is_unknown).partition(|source| {
                let became_leader = |event: &LogEvent| {
                    event.member == source.owner && matches!(event.kind, LogEventKind::BecameLeader { .. })
                };
                // A leader with no peers has not led anyone yet.
                !source.peers.is_empty() && events.iter().any(became_leader)
            });
        for (index, source) in unknown_leaders.iter().enumerate() {
            let suffix = if index > 0 { format!(" {}", index + 1) } else { String::new() };
            names.set_name(source.owner, NameOrigin::Elimination, &format!("{}{suffix}", source.label));
        }
        let unknown_leaders: Vec<MemberId> = unknown_leaders.iter().map(|source| source.owner).collect();
        let writers =
            |source: &LogSource| source.writers.iter().map(|&id| names.resolve(id)).collect::<BTreeSet<MemberId>>();
        let unattributed = sources.iter().filter(|source| writers(source).len() > 1 || source.is_unattributed);
        let unattributed: BTreeSet<MemberId> = unattributed.chain(unknown).map(|source| source.owner).collect();
        // A loss counts even if the member that reported it is unknown.
        let mut loss_events: Vec<LogEvent> = events
            .iter()
            .filter(|event| unattributed.contains(&event.member))
            .filter(|event| {
                matches!(event.kind, LogEventKind::LostLeader { leader: Some(_), .. } | LogEventKind::LostPeer { .. })
            })
            .map(|event| LogEvent { kind: event.kind.map_members(|id| names.resolve(id)), ..event.clone() })
            .collect();
        events.retain(|event| !unattributed.contains(&event.member));
        events.retain(|event| {
            !matches!(
                event.kind,
                LogEventKind::Sent(_) | LogEventKind::Received { .. } | LogEventKind::ClockAhead { .. }
            )
        });
        for event in &mut events {
            event.member = names.resolve(event.member);
            event.kind = event.kind.map_members(|id| names.resolve(id));
        }
        events.sort_by_key(|event| event.at);
        dedup_events(&mut events);
        ambiguous_events::resolve_no_leader_events(&mut events);
        infer_lost_leaders(&mut events);
        loss_events.extend(events.iter().cloned());
        loss_events.sort_by_key(|event| event.at);
        let losses = collect_losses(&loss_events);
        let mut event_indices: BTreeMap<MemberId, Vec<usize>> = BTreeMap::new();
        events.iter().enumerate().for_each(|(index, event)| event_indices.entry(event.member).or_default().push(index));
        let mut lines: BTreeMap<MemberId, Vec<LogTime>> = BTreeMap::new();
        for &(at, member) in
            sources.iter().flat_map(|source| &source.lines).filter(|(_, member)| !unattributed.contains(member))
        {
            lines.entry(names.resolve(member)).or_default().push(at);
        }
        lines.values_mut().for_each(|lines| lines.sort_unstable());
        let mut members: BTreeSet<MemberId> = lines.keys().copied().collect();
        members.extend(events.iter().flat_map(|event| [Some(event.member), event.kind.other_member()]).flatten());
        let mut members: Vec<MemberId> = members.into_iter().filter(|&id| names.is_shown(id)).collect();
        name_remaining(&mut names, &sources, &members);
        members.sort_by_key(|&id| names.name(id).to_owned());
        let mut process_starts: BTreeMap<MemberId, Vec<LogTime>> = BTreeMap::new();
        for &(at, member) in sources.iter().flat_map(|source| &source.process_starts) {
            process_starts.entry(names.resolve(member)).or_default().push(at);
        }
        let duplicate_members = find_duplicate_members(&names, &sources);
        let timeout = sources.iter().find_map(|source| source.timeout);
        let first = lines.values().filter_map(|lines| lines.first()).min().copied().unwrap_or(0);
        let last = lines.values().filter_map(|lines| lines.last()).max().copied().unwrap_or(0);
        ClusterLog {
            system,
            version: None,
            names,
            members,
            lines,
            first,
            last,
            timeout,
            clock_skews,
            backward_jumps,
            forward_jumps,
            time_zones,
            membership: Membership::from_events(&events),
            event_indices,
            elections: index_elections(&events),
            events,
            losses,
            process_starts,
            duplicate_members,
            unknown_leaders,
            unparsed_lines,
            unparsed_samples,
        }
    }

    pub fn name(&self, id: MemberId) -> &str {
        self.names.name(id)
    }

    fn lines_of(&self, id: MemberId) -> &[LogTime] {
        self.lines.get(&id).map_or(&[], Vec::as_slice)
    }

    pub fn losses_of(&self, id: MemberId) -> &[ContactLoss] {
        self.losses.get(&id).map_or(&[], Vec::as_slice)
    }

    /// When peers first lost a member after `since`. A timeout only gives an estimate, so a connection that closed
    /// before they gave up takes precedence.
    pub fn lost_after(&self, id: MemberId, since: LogTime) -> Option<LogTime> {
        let losses = self.losses_of(id);
        let losses = &losses[losses.partition_point(|loss| loss.at <= since)..];
        let closed = losses.iter().take_while(|loss| !loss.as_leader).find(|loss| loss.closed);
        closed.or(losses.first()).map(|loss| loss.at)
    }

    /// Whether the voters lack a quorum without the given members. Always false with fewer than three known voters,
    /// because others may exist.
    pub fn lacks_quorum(&self, without: impl IntoIterator<Item = MemberId>, at: LogTime) -> bool {
        let voters = self.members.iter().filter(|&&id| self.membership.is_voter(id, at)).count();
        let missing = without.into_iter().filter(|&id| self.membership.is_voter(id, at)).count();
        voters > 2 && 2 * missing >= voters
    }

    /// The time of the latest PID change in a member's log within `since..=at`.
    pub fn process_start(&self, id: MemberId, since: LogTime, at: LogTime) -> Option<LogTime> {
        let process_starts = self.process_starts.get(&id)?;
        process_starts.iter().rev().copied().find(|start| (since..=at).contains(start))
    }

    /// The timestamps of a member's lines within `from..=until`.
    pub fn lines_between(&self, id: MemberId, from: LogTime, until: LogTime) -> &[LogTime] {
        let lines = self.lines_of(id);
        &lines[lines.partition_point(|&line| line < from)..lines.partition_point(|&line| line <= until)]
    }

    /// The events within `from..=until`.
    pub fn events_between(&self, from: LogTime, until: LogTime) -> &[LogEvent] {
        let first = self.events.partition_point(|event| event.at < from);
        let end = self.events.partition_point(|event| event.at <= until);
        &self.events[first..end.max(first)]
    }

    /// A member's events at or after `from`.
    pub fn events_of(&self, id: MemberId, from: LogTime) -> impl Iterator<Item = &LogEvent> {
        let event_indices = self.event_indices.get(&id).map_or(&[][..], Vec::as_slice);
        let first = event_indices.partition_point(|&index| self.events[index].at < from);
        event_indices[first..].iter().map(|&index| &self.events[index])
    }

    /// When a member other than `leader` was first elected after `since`.
    pub fn replaced_at(&self, leader: MemberId, since: LogTime) -> Option<LogTime> {
        let next = self.elections.partition_point(|&(at, ..)| at <= since);
        let &(at, member, other) = self.elections.get(next)?;
        if member == leader { self.elections.get(other).map(|next| next.0) } else { Some(at) }
    }

    /// Whether another member logged during the interval. Members may wait for a lock silently, so in lock-based
    /// systems lines before and after are enough.
    pub fn is_witnessed(&self, except: MemberId, from: LogTime, until: LogTime) -> bool {
        self.lines.iter().filter(|(member, _)| **member != except).any(|(_, lines)| {
            let before = lines.partition_point(|&line| line <= from);
            let after = lines.partition_point(|&line| line < until);
            before < after || self.system.uses_lock && before > 0 && after < lines.len()
        })
    }

    pub fn has_log(&self, id: MemberId) -> bool {
        !self.lines_of(id).is_empty()
    }

    /// The time of a member's last line before `at`.
    pub fn line_before(&self, id: MemberId, at: LogTime) -> Option<LogTime> {
        let lines = self.lines_of(id);
        lines[..lines.partition_point(|&line| line < at)].last().copied()
    }

    /// The time of a member's first line after `at`.
    pub fn line_after(&self, id: MemberId, at: LogTime) -> Option<LogTime> {
        let lines = self.lines_of(id);
        lines.get(lines.partition_point(|&line| line <= at)).copied()
    }
}

/// Drops repeated events. Followers keep naming their leader, and each connection to a lost peer is logged separately.
fn dedup_events(events: &mut Vec<LogEvent>) {
    let mut last: BTreeMap<MemberId, (LogTime, LogEventKind)> = BTreeMap::new();
    events.retain(|event| {
        let before = last.insert(event.member, (event.at, event.kind));
        let Some((at, previous_kind)) = before.filter(|(_, previous_kind)| *previous_kind == event.kind) else {
            return true;
        };
        match previous_kind {
            LogEventKind::SawLeader { .. } | LogEventKind::BecameFollower { .. } | LogEventKind::StoreFailed => false,
            LogEventKind::LostPeer { .. } | LogEventKind::FoundPeer { .. } => event.at - at > SLACK,
            _ => true,
        }
    });
}

/// Fills in the leader of `LostLeader` events that name none: a peer that just disconnected, else the last known
/// leader.
fn infer_lost_leaders(events: &mut [LogEvent]) {
    let mut seen: BTreeMap<MemberId, MemberId> = BTreeMap::new();
    let mut current_leader = None;
    for index in 0..events.len() {
        let LogEvent { at, member, kind, .. } = events[index];
        match kind {
            LogEventKind::BecameLeader { .. } | LogEventKind::ActedAsLeader => current_leader = Some(member),
            LogEventKind::SawLeader { leader, .. } | LogEventKind::BecameFollower { leader: Some(leader), .. } => {
                seen.insert(member, leader);
            }
            LogEventKind::LostLeader { leader: None, term } => {
                let later = events[index..].iter().take_while(|event| event.at < at + SLACK);
                let earlier = events[..index].iter().rev().take_while(|event| event.at > at - SLACK);
                let near = later.chain(earlier).filter_map(|event| match event.kind {
                    LogEventKind::LostPeer { peer, .. } if peer != member => Some(((event.at - at).abs(), peer)),
                    _ => None,
                });
                let disconnected = near.min_by_key(|(distance, _)| *distance).map(|(_, peer)| peer);
                let leader = disconnected
                    .or_else(|| seen.get(&member).copied())
                    .or(current_leader)
                    .or_else(|| initial_leader(&events[index..]));
                events[index].kind = LogEventKind::LostLeader { leader, term };
            }
            _ => {}
        }
    }
}

/// The first member that steps down without having been elected, and so must have led from the start.
fn initial_leader(events: &[LogEvent]) -> Option<MemberId> {
    let mut elected = BTreeSet::new();
    events.iter().find_map(|event| match event.kind {
        LogEventKind::BecameLeader { .. } => {
            elected.insert(event.member);
            None
        }
        LogEventKind::SteppedDown(_) => Some(event.member).filter(|member| !elected.contains(member)),
        _ => None,
    })
}

fn index_elections(events: &[LogEvent]) -> Vec<(LogTime, MemberId, usize)> {
    let is_election = |event: &&LogEvent| matches!(event.kind, LogEventKind::BecameLeader { leader_kind, .. } if leader_kind != LeaderKind::Configured);
    let mut elections: Vec<(LogTime, MemberId, usize)> = events
        .iter()
        .filter(is_election)
        .enumerate()
        .map(|(index, event)| (event.at, event.member, index + 1))
        .collect();
    for index in (1..elections.len()).rev() {
        if elections[index - 1].1 == elections[index].1 {
            elections[index - 1].2 = elections[index].2;
        }
    }
    elections
}

fn collect_losses(events: &[LogEvent]) -> BTreeMap<MemberId, Vec<ContactLoss>> {
    let mut losses: BTreeMap<MemberId, Vec<ContactLoss>> = BTreeMap::new();
    for &LogEvent { at, member, kind, .. } in events {
        let (lost, closed, as_leader) = match kind {
            LogEventKind::LostLeader { leader: Some(lost), .. } => (lost, false, true),
            LogEventKind::LostPeer { peer, closed } => (peer, closed, false),
            _ => continue,
        };
        if lost != member {
            losses.entry(lost).or_default().push(ContactLoss { at, reporter: member, closed, as_leader });
        }
    }
    losses
}
