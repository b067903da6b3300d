//! Explains logs that show no leader change and no failed election, from the conditions that the members state.

use super::Evidence;
use super::connections::{explain_failures, retain_lasting};
use super::episodes::Episodes;
use super::finding::{Cause, Finding, Incident};
use super::warnings::MAX_EXCERPT_SPAN;
use crate::line_ref::LineRef;
use crate::parse::{LogEvent, LogEventKind, MemberId, Notice, Quirk, Symptom, SymptomKind};
use crate::time::{LogTime, SECOND};
use std::ops::RangeInclusive;

/// A member that has just started usually finds its leader within this time.
const JOIN_TIME: LogTime = 10 * SECOND;

/// The lines in which one member states the same condition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stated {
    pub notice: Notice,
    pub member: MemberId,
    /// The other members that the lines are about.
    pub peers: Vec<MemberId>,
    /// The candidates to which the member denied its vote, while it voted for the `peers`.
    pub rejected: Vec<MemberId>,
    pub first: LogTime,
    pub last: LogTime,
    /// The longest duration that the lines give.
    pub duration: Option<LogTime>,
    /// Whether each of the lines directly follows a startup, when it is normal to have no leader.
    pub is_at_startup: bool,
    /// When the condition ended, because the logs show a leader or the lost peer again.
    pub recovered_at: Option<LogTime>,
    /// The member that took the place of the `peers`, and when.
    pub replacement: Option<(MemberId, LogTime)>,
    /// When a primary in strict mode last said that no member could.
    pub unreplaced_at: Option<LogTime>,
    pub episodes: Episodes,
    pub lines: Vec<LineRef>,
}

impl Stated {
    /// A condition that lasted throughout `period` without a break.
    pub(super) fn lasting(
        notice: Notice,
        member: MemberId,
        peer: Option<MemberId>,
        period: RangeInclusive<LogTime>,
        lines: Vec<LineRef>,
    ) -> Stated {
        Stated {
            notice,
            member,
            peers: Vec::from_iter(peer),
            rejected: Vec::new(),
            first: *period.start(),
            last: *period.end(),
            duration: None,
            is_at_startup: false,
            recovered_at: None,
            replacement: None,
            unreplaced_at: None,
            episodes: Episodes::default(),
            lines,
        }
    }

    /// The finding that reports this condition, with no further cause.
    pub(super) fn into_finding(self) -> Finding {
        let (member, at, lines) = (self.member, self.first, self.lines.clone());
        Finding { incident: Incident::Stated(self), member, at, cause: Cause::Unknown, lines, leaderless: 0 }
    }
}

/// The value of `cause` in the summary for a finding that rests on `notice`.
pub(super) fn notice_id(notice: Notice) -> &'static str {
    match notice {
        Notice::NoLeader | Notice::NotServing | Notice::NoHighWatermark | Notice::Unregistered => "no_leader_contact",
        Notice::StoppedFollowing | Notice::LeaderTimedOut | Notice::MasterUnreachable(_) => "no_leader_contact",
        Notice::LeaderUnreachable(_) | Notice::NoCallback | Notice::SlowRoute => "unreachable_peers",
        Notice::FollowerLost | Notice::NodeFailed | Notice::SentinelDown => "peer_lost",
        Notice::MasterRestarted | Notice::FollowerUnreachable(_) | Notice::StandbyDropped => "peer_lost",
        Notice::StoreFailed(_) => "store_unreachable",
        Notice::Behind | Notice::SlowRequest => "slow_member",
        Notice::GroupStalled | Notice::PartitionElection => "group_without_leader",
        Notice::RenewalFailed | Notice::LockUnconfirmed => "lease_renewal",
        Notice::NotVoter | Notice::Removed => "not_a_voter",
        Notice::BindFailed => "bind_failed",
        Notice::NotHealthiest | Notice::PromotionBarred(_) => "no_eligible_replica",
        Notice::Diverged | Notice::PromotedDiverged => "diverged_timeline",
        Notice::LockLost => "lock_vacant",
        Notice::DatabaseFailed => "fatal_error",
        Notice::RenewalCanceled => "shutdown",
        Notice::SendBufferFull | Notice::BrokerUnreachable => "unreachable_peers",
        Notice::ReadIndexDelayed => "slow_member",
        Notice::LogLost | Notice::DataUnreadable => "damaged_data",
        Notice::RequestLostInElection => "unknown",
        Notice::DatabaseRestarted | Notice::PrimaryRestarted => "leader_down",
        Notice::StepDownRequested => "planned_transfer",
        Notice::Leaving => "member_leaving",
        Notice::SetupFailed => "fatal_error",
        Notice::LockHeld | Notice::LockReleased => "lock_vacant",
        Notice::Demoted | Notice::SlotsTaken => "demoted",
        Notice::NotReady => "no_eligible_replica",
        Notice::Failsafe => "store_unreachable",
        Notice::TooFewVotes { .. } => "too_few_votes",
        Notice::FailoverTimedOut => "promotion_timeout",
        Notice::DataMissing { .. } | Notice::AlreadyBootstrapped => "damaged_data",
        Notice::ForeignData => "cluster_mismatch",
        Notice::SwitchoverRefused => "no_eligible_replica",
        Notice::Unlisted | Notice::UnknownCandidate | Notice::VoterKeyMismatch => "not_a_voter",
        Notice::DuplicateId => "duplicate_id",
        Notice::StaleCandidate => "stale_candidate",
        Notice::Sealed | Notice::Uninitialized => "sealed",
        Notice::StorageFailed => "fatal_error",
        Notice::StaleIsr | Notice::StaleController => "stale_metadata",
        Notice::BrokerLost | Notice::ClusterDown => "peer_lost",
        Notice::InMinority => "lost_quorum",
        Notice::NoFollowers | Notice::JoinTimedOut => "no_leader_contact",
        Notice::FailsafeUnanswered => "failsafe_check",
        Notice::UnattributedStoreFailure(_) => "store_unreachable",
        Notice::NotActive => "slow_member",
        Notice::FailoverStarted { .. } | Notice::VotesGranted { .. } | Notice::VotesDenied => "failover_started",
        Notice::ShardTakenOver => "failover_started",
        Notice::SyncFailed { .. } => "sync_failed",
        Notice::Busy(_) => "stuck_operation",
    }
}

/// Whether `notice` says that its writer has no working leader.
pub(super) fn lacks_leader(notice: Notice) -> bool {
    notice_id(notice) == "no_leader_contact"
}

fn has_just_lost_leader(notice: Notice) -> bool {
    matches!(notice, Notice::StoppedFollowing | Notice::LeaderTimedOut)
}

/// Whether `notice` gives a reason why its writer has no leader and doesn't become one.
pub(super) fn is_obstacle(notice: Notice) -> bool {
    use Notice::{BindFailed, LeaderUnreachable, NoCallback, NotHealthiest, NotVoter, PromotionBarred, Removed};
    matches!(
        notice,
        NotVoter | Removed | BindFailed | NoCallback | NotHealthiest | PromotionBarred(_) | LeaderUnreachable(_)
    ) || matches!(notice, Notice::NotReady | Notice::LogLost | Notice::DataUnreadable | Notice::Leaving)
        || matches!(
            notice,
            Notice::ForeignData | Notice::AlreadyBootstrapped | Notice::Unlisted | Notice::VoterKeyMismatch
        )
}

impl Evidence<'_> {
    /// Adds the conditions that members state to `warnings`, leaving out the warnings that explain one of them.
    pub(super) fn add_notices(&self, warnings: &mut Vec<Finding>) {
        let notices = self.explain_notices();
        warnings.retain(|warning| {
            notices.iter().all(|notice| notice.id() != warning.id() || notice.cause == Cause::Unknown)
        });
        let has_connections = |finding: &Finding| matches!(finding.cause, Cause::Connections { .. });
        let errors = notices.iter().find_map(|finding| self.connection_errors(finding));
        warnings.extend(notices);
        if !warnings.iter().any(has_connections) {
            warnings.extend(errors);
        }
    }

    /// The connection errors of a member without a leader, which fall short of explaining that.
    fn connection_errors(&self, finding: &Finding) -> Option<Finding> {
        let failures = self.failures(finding.member, finding.at - self.lead_time(), self.log.last, self.log.last);
        let (cause, lines) = explain_failures(finding.member, &failures)?;
        let is_leaderless = matches!(&finding.incident, Incident::Stated(stated) if lacks_leader(stated.notice));
        is_leaderless.then(|| Finding { incident: Incident::Circumstance, cause, lines, ..finding.clone() })
    }

    /// The findings for the conditions that members state, most important first.
    fn explain_notices(&self) -> Vec<Finding> {
        let log = self.log;
        // A line that shows a leader settles the earlier trouble in finding one.
        let since = self.leaderless_periods().last().map_or(log.first, |period| period.from);
        let is_open = |notice| {
            lacks_leader(notice)
                || is_obstacle(notice)
                || matches!(notice, Notice::RenewalFailed | Notice::TooFewVotes { .. } | Notice::Demoted)
                || matches!(notice, Notice::ClusterDown | Notice::InMinority)
                // Every Patroni member names the leader in each cycle, even if its requests often fail.
                || matches!(notice, Notice::StoreFailed(_)) && !log.system.has(Quirk::NamesLeaderEveryCycle)
        };
        // Timestamps may have whole seconds, so an obstacle counts even if it was logged along with the last leader.
        let obstacles = self.stated(since - 1, log.last, |_, notice| is_obstacle(notice));
        let mut all = self.stated(since, log.last, |_, notice| is_open(notice) && !is_obstacle(notice));
        let has_state = |obstacle: &Stated| all.iter().any(|state| state.member == obstacle.member);
        let unattached: Vec<Stated> = obstacles.iter().filter(|obstacle| !has_state(obstacle)).cloned().collect();
        all.extend(unattached);
        all.extend(self.stated(log.first, log.last, |_, notice| !is_open(notice) && is_warning(notice)));
        all.retain(|stated| self.is_prominent(stated) && self.is_unresolved(stated));
        let notices: Vec<Notice> = all.iter().map(|stated| stated.notice).collect();
        all.retain(|stated| !notices.iter().any(|&other| supersedes(other, stated.notice)));
        // Slow requests accompany most other trouble.
        all.sort_by_key(|stated| stated.notice == Notice::SlowRequest);
        let mut findings: Vec<Finding> =
            all.into_iter().map(|stated| self.explain_condition(stated, &obstacles)).collect();
        findings.sort_by_key(|finding| !matches!(finding.cause, Cause::Stall(_)));
        findings
    }

    /// The finding for `stated`, whose cause may be one of the `obstacles`.
    pub(super) fn explain_condition(&self, stated: Stated, obstacles: &[Stated]) -> Finding {
        let obstacle = obstacles.iter().find(|obstacle| obstacle.member == stated.member);
        let (cause, lines) = match obstacle {
            _ if !lacks_leader(stated.notice) => self.preceding_stall(&stated),
            Some(obstacle) => Some((Cause::Stated(obstacle.clone()), obstacle.lines.clone())),
            None => self.missing_peers(&stated).or_else(|| self.preceding_stall(&stated)),
        }
        .unwrap_or((Cause::Unknown, Vec::new()));
        Finding { cause, lines: [stated.lines.clone(), lines].concat(), ..stated.into_finding() }
    }

    /// Whether the lines are what the input is about, and not a routine startup or a brief episode in a long log.
    fn is_prominent(&self, stated: &Stated) -> bool {
        let (log, length) = (self.log, stated.last - stated.first);
        let is_routine = stated.is_at_startup && length < JOIN_TIME;
        let has_startup = || log.events.iter().any(|event| event.kind == LogEventKind::Started);
        // In a long log that names no leader, these are the only signs of a change.
        let shows_change = self.tenures.is_empty()
            && matches!(stated.notice, Notice::LockReleased | Notice::RequestLostInElection | Notice::StaleIsr);
        let is_whole_log = !shows_change && log.last - log.first > MAX_EXCERPT_SPAN.max(2 * length) || has_startup();
        let is_ongoing =
            (lacks_leader(stated.notice) || is_obstacle(stated.notice) || stated.notice == Notice::InMinority)
                && (self.tenures.is_empty() || log.last - stated.last < MAX_EXCERPT_SPAN);
        let is_sealed = self.tenures.is_empty() && notice_id(stated.notice) == "sealed";
        !is_routine && (is_ongoing || is_sealed || !is_whole_log)
    }

    /// Whether the lines leave the trouble open. After an election, the loss of a peer has been dealt with.
    fn is_unresolved(&self, stated: &Stated) -> bool {
        match stated.notice {
            Notice::NodeFailed | Notice::MasterRestarted | Notice::FollowerLost | Notice::ClusterDown => {
                !self.has_election_since(stated.first)
            }
            Notice::StaleCandidate | Notice::Uninitialized => {
                self.tenures.iter().all(|tenure| tenure.last_seen.at < stated.last)
            }
            Notice::SyncFailed { .. } => !self.has_synced_since(stated),
            Notice::NotActive | Notice::ShardTakenOver => !self.has_election_since(stated.first - self.timeout),
            // A new leader sets the high watermark only once a majority has its first record.
            Notice::NoHighWatermark => {
                self.tenures.last().is_none_or(|tenure| stated.last > tenure.first_seen.at + self.timeout)
            }
            _ => true,
        }
    }

    /// Whether the logs show a member that won an election at `at` or later.
    pub(super) fn has_election_since(&self, at: LogTime) -> bool {
        self.tenures.iter().any(|tenure| tenure.from >= Some(at) && tenure.is_elected())
    }

    /// The connection errors of a member without a leader, if they cover enough peers to cost it the quorum.
    fn missing_peers(&self, stated: &Stated) -> Option<(Cause, Vec<LineRef>)> {
        let (until, restored_by) = stated.recovered_at.map_or((self.log.last, self.log.last), |at| (at, stated.first));
        let mut failures = self.failures(stated.member, stated.first - self.lead_time(), until, restored_by);
        if has_just_lost_leader(stated.notice) {
            retain_lasting(&mut failures, stated.first);
        }
        self.explain_missing_quorum(stated.member, &failures)?;
        explain_failures(stated.member, &failures)
    }

    /// A long stall just before a leader and a follower lost each other, on the member that says so or on the leader.
    fn preceding_stall(&self, stated: &Stated) -> Option<(Cause, Vec<LineRef>)> {
        if !has_just_lost_leader(stated.notice) && stated.notice != Notice::FollowerLost {
            return None;
        }
        let is_involved = |member| {
            member == stated.member
                || stated.peers.contains(&member)
                || self.tenures.iter().any(|tenure| tenure.leader == member)
        };
        let stalls = self.stalls(stated.first - self.lead_time(), stated.first).into_iter();
        let stall = stalls
            .filter(|stall| stall.is_long && is_involved(stall.member))
            .max_by_key(|stall| stall.member == stated.member)?;
        Some((Cause::Stall(stall.clone()), stall.lines))
    }

    /// The conditions stated within `from..=until` that `is_wanted` accepts, in the order of their first lines.
    pub(super) fn stated(
        &self,
        from: LogTime,
        until: LogTime,
        is_wanted: impl Fn(MemberId, Notice) -> bool,
    ) -> Vec<Stated> {
        let mut groups: Vec<Vec<(&LogEvent, Symptom, Notice)>> = Vec::new();
        for (event, symptom) in self.symptoms(from, until).chain(self.lost_leaders(from, until)) {
            if symptom.kind == SymptomKind::PeerRecovered {
                let is_cleared = |&(earlier, about, notice): &(&LogEvent, Symptom, Notice)| {
                    let is_about_peer = matches!(
                        notice,
                        Notice::LeaderUnreachable(_) | Notice::MasterUnreachable(_) | Notice::SentinelDown
                    ) || notice_id(notice) == "sealed";
                    is_about_peer && (earlier.member, about.peer) == (event.member, symptom.peer)
                };
                groups.iter_mut().for_each(|group| group.retain(|entry| !is_cleared(entry)));
                groups.retain(|group| !group.is_empty());
            }
            let Some(notice) = self.notice_in(symptom).filter(|&notice| is_wanted(event.member, notice)) else {
                continue;
            };
            let is_same = |group: &&mut Vec<(&LogEvent, Symptom, Notice)>| {
                let (first, _, other) = group[0];
                first.member == event.member && std::mem::discriminant(&other) == std::mem::discriminant(&notice)
            };
            match groups.iter_mut().find(is_same) {
                Some(group) => group.push((event, symptom, notice)),
                None => groups.push(vec![(event, symptom, notice)]),
            }
        }
        groups.iter().filter_map(|group| self.summarize(group)).collect()
    }

    fn notice_in(&self, symptom: Symptom) -> Option<Notice> {
        match symptom.kind {
            SymptomKind::Notice(notice) => Some(notice),
            SymptomKind::RenewalFailed => Some(Notice::RenewalFailed),
            SymptomKind::Store(failure) if !self.log.system.has(Quirk::UsesSessions) => {
                Some(Notice::StoreFailed(failure))
            }
            SymptomKind::SentinelDown => Some(Notice::SentinelDown),
            SymptomKind::ElectionFailed if self.log.system.has(Quirk::WarnsWithoutLeader) => Some(Notice::NoLeader),
            _ => None,
        }
    }

    /// The lines in which a follower gives up on its leader. In other systems, that event is often inferred.
    fn lost_leaders(&self, from: LogTime, until: LogTime) -> impl Iterator<Item = (&LogEvent, Symptom)> {
        let is_logged = self.log.system.has(Quirk::LogsLeaderLoss);
        self.log.events_between(from, until).iter().filter_map(move |event| match event.kind {
            LogEventKind::LostLeader { leader: peer, .. }
                if is_logged && peer != Some(event.member) && self.log.line_at(event.member, event.at).is_some() =>
            {
                Some((event, Symptom { kind: SymptomKind::Notice(Notice::StoppedFollowing), peer, duration: None }))
            }
            _ => None,
        })
    }

    fn summarize(&self, group: &[(&LogEvent, Symptom, Notice)]) -> Option<Stated> {
        let events = || group.iter().map(|&(event, ..)| event);
        let (first, last) = (events().min_by_key(|event| event.at)?, events().max_by_key(|event| event.at)?);
        // Of several errors, this is the most specific one.
        let notice = group.iter().map(|&(.., notice)| notice).min()?;
        let about = group.iter().filter(|&&(.., other)| other == notice);
        let mut mentions: Vec<MemberId> = about.filter_map(|(_, symptom, _)| symptom.peer).collect();
        mentions.sort_unstable();
        // The first connection to a peer with a higher ID is always dropped, and any election can have a stale candidate.
        let needs_repeats = matches!(notice, Notice::NoCallback | Notice::StaleCandidate);
        let min_mentions = if needs_repeats { 2 } else { 1 };
        let repeated = mentions.chunk_by(PartialEq::eq).filter(|same| same.len() >= min_mentions);
        let peers: Vec<MemberId> = repeated.map(|same| same[0]).collect();
        let (longest, symptom, _) = group.iter().max_by_key(|(_, symptom, _)| symptom.duration)?;
        let is_at_startup = (lacks_leader(notice) || notice == Notice::Uninitialized)
            && events().all(|event| self.has_just_started(event));
        let episodes = self.episodes(group);
        let recovery = matches!(notice, Notice::StoreFailed(_)).then(|| self.recovery(first.member, last.at)).flatten();
        let lines = [first.line, longest.line, last.line]
            .into_iter()
            .chain(episodes.recoveries.iter().map(|recovery| recovery.line))
            .collect();
        (!needs_repeats || !peers.is_empty() && last.at - first.at >= SECOND).then(|| Stated {
            notice,
            member: first.member,
            peers,
            rejected: Vec::new(),
            first: first.at,
            last: last.at,
            duration: symptom.duration,
            is_at_startup,
            recovered_at: recovery.map(|event| event.at),
            replacement: None,
            unreplaced_at: None,
            episodes,
            lines,
        })
    }

    pub(super) fn has_just_started(&self, event: &LogEvent) -> bool {
        let since = event.at - JOIN_TIME;
        let mut recent = self.log.events_of(event.member, since).take_while(|other| other.at <= event.at);
        recent.any(|other| other.kind == LogEventKind::Started)
            || self.log.process_start(event.member, since, event.at).is_some()
    }
}

/// Whether `notice` is worth a diagnosis of its own. The others only explain a leader change.
fn is_warning(notice: Notice) -> bool {
    !matches!(
        notice,
        Notice::LockLost
            | Notice::RenewalCanceled
            | Notice::LockHeld
            | Notice::SlotsTaken
            | Notice::Busy(_)
            | Notice::Diverged
            | Notice::PrimaryRestarted
            | Notice::StandbyDropped
    )
}

/// Whether `notice` says all that `other` does, and more.
fn supersedes(notice: Notice, other: Notice) -> bool {
    matches!(
        (notice, other),
        (Notice::SlowRequest, Notice::ReadIndexDelayed)
            | (Notice::PromotionBarred(_), Notice::NotHealthiest)
            | (Notice::DatabaseFailed | Notice::DataMissing { .. }, Notice::LockReleased)
            | (Notice::Failsafe, Notice::StoreFailed(_))
            | (Notice::FailsafeUnanswered, Notice::RenewalFailed | Notice::StoreFailed(_))
            | (Notice::LeaderTimedOut | Notice::JoinTimedOut, Notice::StoppedFollowing)
            | (Notice::NodeFailed | Notice::InMinority, Notice::ClusterDown)
            | (Notice::Failsafe | Notice::StoreFailed(_), Notice::UnattributedStoreFailure(_))
    )
}
