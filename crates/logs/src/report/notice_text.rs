//! The sentences for the conditions that members state outright.

use super::cause_labels::describe_ineligibility;
use super::log_requests::LogRequest;
use super::reporter::Reporter;
use super::time_format::format_duration;
use crate::analyze::{SLACK, TRANSITION_WINDOW};
use crate::diagnose::Stated;
use crate::parse::{Failure, LogEventKind, MemberId, Notice, Operation, Quirk, StepDownReason};
use crate::time::LogTime;
use conclave_text::t;
use std::collections::BTreeSet;

impl Reporter<'_> {
    /// Says what the member stated and when, and what that means.
    pub(super) fn describe_stated(&self, stated: &Stated) -> String {
        let (who, role, names) = (self.name(stated.member), self.vocab.leader, self.list(stated.peers.clone()));
        let when = match (self.format_time(stated.first), self.format_time(stated.last)) {
            (at, until) if at == until => t!("diagnosis-when-once", at),
            (at, until) => match stated.episodes.returns[..] {
                [] => t!("diagnosis-when-repeatedly", at, until),
                [again] => t!("diagnosis-when-twice", at, until = self.format_time(again)),
                ref returns => t!("diagnosis-when-episodes", count = returns.len() + 1, at, until),
            },
        };
        // The loss of a leader takes several lines, which are not repeats.
        let at = self.format_time(stated.first);
        let text = match stated.notice {
            Notice::NoLeader if self.log.system.uses_lock => t!("diagnosis-notice-no-holder", who, when),
            Notice::NoLeader => t!("diagnosis-notice-no-leader", who, role, when),
            Notice::NotServing => t!("diagnosis-notice-not-serving", who, when),
            Notice::NoHighWatermark => t!("diagnosis-notice-no-high-watermark", who, when),
            Notice::Unregistered => t!("diagnosis-notice-unregistered", who, at),
            Notice::LeaderUnreachable(failure) => {
                t!(
                    "diagnosis-notice-leader-unreachable",
                    who,
                    when,
                    error = self.describe_error(failure, &stated.lines)
                )
            }
            Notice::StoppedFollowing => self.describe_lost_leader(stated),
            Notice::LeaderTimedOut => t!("diagnosis-notice-leader-timed-out", who, when),
            Notice::JoinTimedOut => t!("diagnosis-notice-join-timed-out", who, when),
            Notice::FailsafeUnanswered => t!("diagnosis-notice-failsafe-unanswered", who, when, names),
            Notice::FollowerLost => t!("diagnosis-notice-follower-lost", who, when),
            Notice::FollowerUnreachable(failure) => {
                t!(
                    "diagnosis-notice-follower-unreachable",
                    who,
                    names,
                    count = stated.peers.len(),
                    is_recovered = stated.recovered_at.is_some(),
                    at,
                    error = self.describe_error(failure, &stated.lines)
                )
            }
            Notice::StoreFailed(failure) => {
                t!(
                    "diagnosis-notice-store-failed",
                    who,
                    store = self.vocab.store,
                    when,
                    error = self.describe_error(failure, &stated.lines)
                )
            }
            Notice::MasterRestarted => t!("diagnosis-notice-master-restarted", who, names, when),
            Notice::Behind => t!("diagnosis-notice-behind", who, when),
            Notice::GroupStalled => t!("diagnosis-notice-group-stalled", who, when),
            Notice::SlowRoute => t!("diagnosis-notice-slow-route", who, when),
            Notice::SlowRequest => {
                let duration = format_duration(stated.duration.unwrap_or_default());
                t!("diagnosis-notice-slow-request", who, when, duration)
            }
            Notice::NodeFailed => {
                let flagged = t!("diagnosis-notice-node-failed", who, names, when);
                [flagged].into_iter().chain(self.describe_flags(stated)).collect::<Vec<_>>().join(" ")
            }
            Notice::SyncFailed { is_timeout } => {
                t!("diagnosis-notice-sync-failed", who, when, is_timeout, is_sharded = self.log.system.is_sharded)
            }
            Notice::Busy(operation) => self.describe_stuck_operation(stated, operation),
            Notice::SentinelDown => t!("diagnosis-notice-sentinel-down", who, names, count = stated.peers.len()),
            Notice::PartitionElection => t!("diagnosis-notice-partition-election", who, when),
            Notice::RenewalFailed if self.was_not_promoted(stated.member, stated.last) => {
                t!("diagnosis-notice-not-promoted", who, when)
            }
            Notice::RenewalFailed => t!("diagnosis-notice-renewal-failed", who, when),
            Notice::NotVoter => t!("diagnosis-notice-not-voter", who),
            Notice::Removed => {
                t!("diagnosis-notice-removed", who, at, is_etcd = self.log.system.has(Quirk::RejoinsWithEmptyData))
            }
            Notice::BindFailed => t!("diagnosis-notice-bind-failed", who, when),
            Notice::NoCallback => t!("diagnosis-notice-no-callback", who, names),
            Notice::NotHealthiest => {
                let replicas = self.members_stating(stated);
                t!("diagnosis-notice-not-healthiest", count = replicas.len(), names = self.list(replicas), when)
            }
            Notice::PromotionBarred(reason) => {
                let replicas = self.members_stating(stated);
                let reason =
                    describe_ineligibility(reason, &if names.is_empty() { self.list(replicas) } else { names });
                t!("diagnosis-notice-promotion-barred", who, when, reason)
            }
            Notice::Diverged => t!("diagnosis-notice-diverged", who, when),
            Notice::PromotedDiverged => {
                t!("diagnosis-notice-promoted-diverged", who, at, names, is_named = !names.is_empty())
            }
            Notice::LockLost => t!("diagnosis-notice-lock-lost", who),
            Notice::DatabaseFailed => t!("diagnosis-notice-database-failed", who, at),
            Notice::RenewalCanceled => t!("diagnosis-notice-renewal-canceled", who),
            Notice::SendBufferFull => t!("diagnosis-notice-send-buffer-full", who, names, when),
            Notice::ReadIndexDelayed => t!("diagnosis-notice-read-index", who, when),
            Notice::LogLost => t!("diagnosis-notice-log-lost", who, at),
            Notice::Leaving => t!("diagnosis-notice-leaving", who, at),
            Notice::SetupFailed => t!("diagnosis-notice-setup-failed", who, when),
            Notice::LockHeld => t!("diagnosis-notice-lock-held", who, names, at),
            Notice::LockUnconfirmed => t!("diagnosis-notice-lock-unconfirmed", who, names, at),
            Notice::Demoted => t!("diagnosis-notice-demoted", who, when),
            Notice::NotReady => t!("diagnosis-notice-not-ready", who, when),
            Notice::Failsafe => t!("diagnosis-notice-failsafe", who, when),
            Notice::MasterUnreachable(failure) => {
                let (error, is_rejected) = (self.describe_error(failure, &stated.lines), failure.is_rejection());
                t!("diagnosis-notice-master-unreachable", who, when, error, is_rejected)
            }
            Notice::TooFewVotes { missing, needed } => {
                t!(
                    "diagnosis-notice-too-few-votes",
                    who,
                    votes = u64::from(needed - missing),
                    needed = u64::from(needed)
                )
            }
            Notice::RequestLostInElection => {
                let recent = stated.first - TRANSITION_WINDOW..=stated.last + SLACK;
                let is_shown = self.tenures.iter().any(|tenure| recent.contains(&tenure.first_seen.at));
                t!("diagnosis-notice-lost-in-election", who, when, is_shown)
            }
            Notice::DataUnreadable => t!("diagnosis-notice-data-unreadable", who, when),
            Notice::DatabaseRestarted => t!("diagnosis-notice-database-restarted", who, when),
            Notice::PrimaryRestarted => t!("diagnosis-notice-primary-restarted", who, when),
            Notice::StandbyDropped => self.describe_dropped_standby(stated, &when),
            Notice::LockReleased => t!("diagnosis-notice-lock-released", who, when),
            Notice::StepDownRequested => t!("diagnosis-notice-step-down-requested", who, when),
            Notice::SlotsTaken => t!("diagnosis-notice-slots-taken", who, names),
            Notice::FailoverTimedOut => t!("diagnosis-notice-failover-timed-out", who, when),
            Notice::BrokerUnreachable => t!("diagnosis-notice-broker-unreachable", who, names, when),
            Notice::DataMissing { is_empty } => t!("diagnosis-notice-data-missing", who, at, is_empty),
            Notice::ForeignData => t!("diagnosis-notice-foreign-data", who, when),
            Notice::SwitchoverRefused => t!("diagnosis-notice-switchover-refused", who, when),
            Notice::AlreadyBootstrapped => t!("diagnosis-notice-already-bootstrapped", who, when),
            Notice::Unlisted => t!("diagnosis-notice-unlisted", who, when),
            Notice::DuplicateId => t!("diagnosis-notice-duplicate-id", who, when),
            Notice::UnknownCandidate => t!("diagnosis-notice-unknown-candidate", who, names, when),
            Notice::StaleCandidate => t!("diagnosis-notice-stale-candidate", who, names, when),
            Notice::Sealed => t!("diagnosis-notice-sealed", who, at),
            Notice::Uninitialized => t!("diagnosis-notice-uninitialized", who, when),
            Notice::StorageFailed => t!("diagnosis-notice-storage-failed", who, when),
            Notice::StaleIsr => t!("diagnosis-notice-stale-isr", who, when),
            Notice::StaleController => t!("diagnosis-notice-stale-controller", who, names, when),
            Notice::BrokerLost => t!("diagnosis-notice-broker-lost", who, names, when),
            Notice::NotActive => t!("diagnosis-notice-not-active", who, when),
            Notice::VoterKeyMismatch => t!("diagnosis-notice-voter-key", who, when),
            Notice::FailoverStarted { is_elected } => {
                t!("diagnosis-notice-failover-started", who, at = self.format_time(stated.last), is_elected)
            }
            Notice::VotesGranted { is_recovered } => {
                let rejected = self.list(stated.rejected.clone());
                let rejected = (!rejected.is_empty()).then(|| t!("diagnosis-rejected-candidates", names = rejected));
                let votes = [t!("diagnosis-notice-votes-granted", who, names, when)].into_iter().chain(rejected);
                votes.chain([t!("diagnosis-notice-votes-outcome", is_recovered)]).collect::<Vec<_>>().join(" ")
            }
            Notice::ClusterDown => t!("diagnosis-notice-cluster-down", who, when),
            Notice::InMinority => t!("diagnosis-notice-in-minority", who, when),
            Notice::NoFollowers => t!("diagnosis-notice-no-followers", who, when),
            Notice::UnattributedStoreFailure(failure) => {
                t!(
                    "diagnosis-notice-store-failed-unattributed",
                    store = self.vocab.store,
                    when,
                    error = self.describe_error(failure, &stated.lines)
                )
            }
            Notice::VotesDenied => t!("diagnosis-notice-votes-denied", who, names, when),
            Notice::ShardTakenOver => t!("diagnosis-notice-shard-taken-over", who, names, when),
        };
        if let Some(at) = stated.recovered_at {
            let at = self.format_time(at);
            let recovery = match stated.notice {
                Notice::FollowerUnreachable(_) | Notice::StoreFailed(_) | Notice::SentinelDown => {
                    t!("diagnosis-peer-reached", at)
                }
                Notice::PrimaryRestarted => t!("diagnosis-serving-again", who, at),
                _ => t!("diagnosis-recovered", role = self.vocab.leader, at),
            };
            return format!("{text} {recovery}");
        }
        if stated.is_at_startup { format!("{text} {}", t!("diagnosis-notice-at-startup")) } else { text }
    }

    /// The member in `stated`, and the others that state the same condition.
    fn members_stating(&self, stated: &Stated) -> BTreeSet<MemberId> {
        let alike = self.findings.iter().filter(|finding| finding.notice() == Some(stated.notice));
        alike.map(|finding| finding.member).chain([stated.member]).collect()
    }

    /// Says when a follower left its leader, and what the later lines show.
    fn describe_lost_leader(&self, stated: &Stated) -> String {
        let (who, at) = (self.name(stated.member), self.format_time(stated.first));
        let loss = match stated.peers[..] {
            [leader] => t!("diagnosis-notice-lost-leader", who, names = self.name(leader), at),
            _ => t!("diagnosis-notice-stopped-following", who, at),
        };
        if stated.recovered_at.is_some() {
            return loss;
        }
        let is_at_end = self.log.line_after(stated.member, stated.first + SLACK).is_none();
        format!("{loss} {}", t!("diagnosis-notice-rejoining-unknown", is_at_end))
    }

    fn describe_dropped_standby(&self, stated: &Stated, when: &str) -> String {
        let (who, names) = (self.name(stated.member), self.list(stated.peers.clone()));
        let mut sentences = vec![t!("diagnosis-notice-standby-dropped", who, names, when)];
        for &standby in &stated.peers {
            if let Some(last) = self.log.line_before(standby, LogTime::MAX).filter(|&last| last < stated.last - SLACK) {
                sentences.push(t!("diagnosis-notice-log-ends", who = self.name(standby), at = self.format_time(last)));
            }
        }
        if let Some(at) = stated.unreplaced_at {
            sentences.push(t!("diagnosis-notice-no-standby-left", at = self.format_time(at)));
        }
        if let Some((next, at)) = stated.replacement {
            sentences.push(t!("diagnosis-notice-standby-assigned", who = self.name(next), at = self.format_time(at)));
        }
        sentences.join(" ")
    }

    /// Says how the first and the last cleared FAIL flag ended, and which flags remain.
    fn describe_flags(&self, stated: &Stated) -> Vec<String> {
        let (recoveries, failed) = (&stated.episodes.recoveries, &stated.episodes.still_failed);
        let outer = recoveries.first().into_iter().chain(recoveries.iter().skip(1).next_back());
        let cleared = outer.map(|recovery| {
            let (at, duration) = (self.format_time(recovery.from), format_duration(recovery.until - recovery.from));
            t!("diagnosis-notice-fail-cleared", who = self.name(recovery.peer), at, duration)
        });
        let remaining =
            (!failed.is_empty()).then(|| t!("diagnosis-notice-fail-remains", names = self.list(failed.clone())));
        cleared.chain(remaining).collect()
    }

    fn describe_stuck_operation(&self, stated: &Stated, operation: Operation) -> String {
        let (who, at, duration) =
            (self.name(stated.member), self.format_time(stated.first), format_duration(stated.last - stated.first));
        let text = match operation {
            Operation::Switchover => {
                let (names, has_target) = (self.list(stated.peers.clone()), !stated.peers.is_empty());
                t!("diagnosis-notice-stuck-switchover", names, has_target, at, duration)
            }
            Operation::Demotion => t!("diagnosis-notice-stuck-demotion", who, at, duration),
            Operation::Other => {
                let message = stated.lines.last().and_then(|&line| self.quote_message(line)).unwrap_or_default();
                let text = message.split_once("during ").map_or("…", |(_, action)| action);
                t!("diagnosis-notice-stuck-operation", who, text, at, duration)
            }
        };
        let mut start = self.log.events_of(stated.member, stated.first).take_while(|event| event.at == stated.first);
        let reason = start
            .any(|event| event.kind == LogEventKind::SteppedDown(StepDownReason::StoreFailed))
            .then(|| t!("diagnosis-notice-demotion-reason", store = self.vocab.store));
        [text, t!("diagnosis-notice-lock-kept", who)].into_iter().chain(reason).collect::<Vec<_>>().join(" ")
    }

    /// Says which log would explain a condition that a member stated. `None` if the statement settles it.
    pub(super) fn describe_missing_for(&self, stated: &Stated) -> Option<LogRequest> {
        let who = self.name(stated.member);
        let about = |text| LogRequest::about(stated.member, text);
        Some(match stated.notice {
            Notice::Busy(operation) => {
                about(t!("diagnosis-missing-operation", who, is_stopping = operation != Operation::Other))
            }
            Notice::StoreFailed(Failure::Throttled) | Notice::UnattributedStoreFailure(Failure::Throttled) => {
                return None;
            }
            Notice::FailsafeUnanswered => self.request_logs(stated.peers.clone()),
            Notice::Behind | Notice::SlowRequest => about(t!("diagnosis-missing-host", who)),
            Notice::RenewalFailed | Notice::StoreFailed(_) => {
                LogRequest::general(t!("diagnosis-missing-store", store = self.vocab.store))
            }
            Notice::LockLost | Notice::RenewalCanceled => about(t!("diagnosis-missing-context", who)),
            Notice::DatabaseFailed | Notice::DatabaseRestarted | Notice::PrimaryRestarted => {
                about(t!("diagnosis-missing-database", who))
            }
            Notice::NotVoter | Notice::Removed | Notice::BindFailed => return None,
            Notice::PromotionBarred(_) if stated.peers.is_empty() => return None,
            Notice::Diverged | Notice::PromotedDiverged => return None,
            Notice::Demoted | Notice::LockReleased => about(t!("diagnosis-missing-context", who)),
            Notice::DataUnreadable | Notice::StepDownRequested => return None,
            Notice::Failsafe | Notice::UnattributedStoreFailure(_) => {
                LogRequest::general(t!("diagnosis-missing-store", store = self.vocab.store))
            }
            Notice::LogLost | Notice::Leaving | Notice::SetupFailed => return None,
            Notice::DataMissing { .. } | Notice::ForeignData | Notice::AlreadyBootstrapped => return None,
            Notice::Unlisted | Notice::Uninitialized | Notice::StorageFailed => return None,
            Notice::Sealed | Notice::SwitchoverRefused => about(t!("diagnosis-missing-context", who)),
            Notice::FailoverStarted { .. } => about(t!("diagnosis-missing-outcome", who)),
            _ if self.log.members.len() > 2
                && self.log.members.iter().chain(&stated.peers).all(|&id| self.log.has_log(id)) =>
            {
                LogRequest::general(t!("diagnosis-missing-hosts"))
            }
            _ => self.request_logs(stated.peers.clone()),
        })
    }
}
