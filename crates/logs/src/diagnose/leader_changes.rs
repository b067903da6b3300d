//! Explains why each leader was lost, by combining how its tenure ended with the symptoms logged around that time.

use super::Evidence;
use super::connections::Explanation;
use super::finding::{Cause, Finding, Incident};
use super::stalls::Stall;
use crate::analyze::{
    EndCause, SLACK, StopKind, Tenure, TenureEnd, end_cause, may_have_hung, next_tenure, sole_witness,
    unrecovered_losses,
};
use crate::line_ref::LineRef;
use crate::parse::{Failure, LeaderKind, LogEvent, LogEventKind, MemberId, Notice, Quirk, Symptom, SymptomKind};
use crate::time::{LogTime, SECOND};

/// How long before and after a leader change connection errors count. Systems repeat them only every few seconds.
const CONNECTION_WINDOW: LogTime = 15 * SECOND;
/// How long before it deposes the leader a member's absence still explains its higher term.
pub(super) const ABSENCE_WINDOW: LogTime = 60 * SECOND;
/// How many lines that show the end of a tenure are cited after those that show its cause.
const MAX_END_LINES: usize = 3;

/// The end of one tenure.
struct Change<'a> {
    evidence: &'a Evidence<'a>,
    leader: MemberId,
    at: LogTime,
    end: EndCause,
    /// Whether `at` is the time of the end, and not just a bound.
    is_dated: bool,
    /// The earliest time at which the cause can lie.
    since: LogTime,
    /// The time of the first line that shows the member as leader.
    first_seen: LogTime,
    /// The last line that shows the member as leader.
    last_seen: LineRef,
    /// The next tenure, unless the leader logged the end of its own.
    replaced_by: Option<&'a Tenure>,
    /// When the next leader took over.
    replaced_at: Option<LogTime>,
}

impl Evidence<'_> {
    pub(super) fn explain_leader_changes(&self) -> Vec<Finding> {
        let mut findings = Vec::new();
        for (index, tenure) in self.tenures.iter().enumerate() {
            // A stale leader that learns of its successor is the aftermath of an earlier change.
            let has_returned = index > 0 && tenure.leader_kind == LeaderKind::Configured && !self.log.system.is_sharded;
            let Some(at) = tenure.until.filter(|_| !tenure.resumed && !has_returned) else { continue };
            let next = next_tenure(self.log, self.tenures, index);
            let Some(end) = end_cause(self.log, self.outages, tenure, next) else { continue };
            let leaderless = next.and_then(|next| next.from).unwrap_or(self.log.last) - at;
            let is_unlogged = tenure.end == Some(TenureEnd::Lost) || self.log.system.uses_lock && !tenure.is_end_dated;
            let (last_seen, replaced_by) = (tenure.last_seen.line, next.filter(|_| is_unlogged));
            let first_seen = tenure.first_seen.at;
            let (leader, is_dated) = (tenure.leader, tenure.is_end_dated);
            let replaced_at = next.and_then(|next| next.from);
            let since = (at - self.lead_time()).max(tenure.won_at());
            let change = Change {
                evidence: self,
                leader,
                at,
                end,
                is_dated,
                since,
                first_seen,
                last_seen,
                replaced_by,
                replaced_at,
            };
            let mut explained = change.explain(leaderless);
            if explained[0].cause == Cause::LeaderDown
                && change.restarted_late()
                && let Some((cause, lines)) = self.still_running(leader, at).or_else(|| self.stated_loss(&explained[0]))
            {
                explained[0].cause = cause;
                explained[0].lines.splice(..0, lines);
            }
            if matches!(explained[0].cause, Cause::Unknown | Cause::Unresponsive | Cause::FollowerTimedOut { .. })
                && let Some((cause, lines)) = next.and_then(|next| self.witnessed_disruption(tenure, next))
            {
                explained[0].cause = cause;
                explained[0].lines.splice(..0, lines);
            }
            let is_vague = matches!(
                explained[0].cause,
                Cause::Unknown | Cause::Unresponsive | Cause::LeaderDown | Cause::MasterDown { is_agreed: false, .. }
            );
            if is_vague && tenure.is_end_suspected && sole_witness(self.log, leader, at).is_some() {
                explained[0].cause = Cause::LostContact;
            }
            if let Some((cause, lines)) = next.and_then(|next| self.explain_silence(tenure, next, &explained[0].cause))
            {
                explained[0].cause = cause;
                explained[0].lines.splice(..0, lines);
            }
            // Without a time or a cause, a change says less than any other.
            if !is_dated && explained[0].cause == Cause::Unknown {
                explained[0].leaderless = -1;
            }
            findings.extend(explained);
        }
        findings
    }
}

impl Change<'_> {
    /// The finding for this change, followed by any circumstances that are worth a mention.
    fn explain(&self, leaderless: LogTime) -> Vec<Finding> {
        let finding = |incident, (cause, lines): Explanation| Finding {
            incident,
            member: self.leader,
            at: self.at,
            cause,
            lines,
            leaderless,
        };
        let stalls = self.stalls();
        let explanation = self.main_cause(&stalls);
        let (cause, mut lines) = self.evidence.refine(self.leader, self.at, &explanation.0).unwrap_or(explanation);
        lines.extend(self.end_lines());
        let is_planned = matches!(cause, Cause::PlannedTransfer { .. } | Cause::Shutdown | Cause::LeaderRemoved);
        let other_stalls = stalls.iter().filter(|&stall| !matches!(&cause, Cause::Stall(main) if main == stall));
        let other_stalls = other_stalls.filter(|stall| !is_planned && (stall.is_long || cause == Cause::Unknown));
        let mut circumstances: Vec<Explanation> = other_stalls.map(explain_stall).collect();
        if matches!(cause, Cause::Stall(_)) {
            circumstances.extend(self.higher_term());
        }
        let circumstances = circumstances.into_iter().map(|explanation| finding(Incident::Circumstance, explanation));
        [finding(Incident::LeaderChange, (cause, lines))].into_iter().chain(circumstances).collect()
    }

    fn main_cause(&self, stalls: &[Stall]) -> Explanation {
        let stated = |cause| (cause, Vec::new());
        // Once the leader has stopped, the errors that its peers log are effects and not causes.
        let fallback = match &self.end {
            &EndCause::HandedOver { to, .. } => return stated(Cause::PlannedTransfer { to }),
            EndCause::Left => return stated(Cause::LeaderRemoved),
            EndCause::FatalError { disk_full: true, .. } => return stated(Cause::DiskFull),
            EndCause::FatalError { .. } => return self.out_of_memory().unwrap_or(stated(Cause::FatalError)),
            EndCause::Stopped { stop_kind: StopKind::Requested, .. } if self.shut_down_after_takeover() => {
                Cause::Shutdown
            }
            EndCause::Stopped { stop_kind: StopKind::LogGap | StopKind::ConnectionLost, .. }
                if self.restarted_late() =>
            {
                Cause::LeaderDown
            }
            EndCause::Stopped { stop_kind: StopKind::Requested, .. } => {
                return self
                    .lost_lease()
                    .filter(|_| self.lost_lease_before_shutdown())
                    .unwrap_or(stated(Cause::Shutdown));
            }
            EndCause::Stopped { .. } => {
                let logged = self.out_of_memory().or_else(|| self.lost_lease()).or_else(|| self.rejected_by_peers());
                return logged.unwrap_or(stated(Cause::LeaderDown));
            }
            EndCause::LostQuorum { missing, .. } => Cause::LostQuorum { down: missing.clone() },
            // A log that merely ends doesn't show that its peers missed the leader. A lock's expiry does.
            EndCause::Silent { .. } if !self.is_dated && self.evidence.log.system.uses_quorum => Cause::Unknown,
            EndCause::Silent { .. } => Cause::Unresponsive,
            EndCause::Isolated { .. } => Cause::Partition,
            EndCause::StoreFailed { .. } => Cause::LeaseRenewal(self.store_failure().map(|(failure, _)| failure)),
            &EndCause::Deposed { by, back_at, .. } => Cause::HigherTerm { peer: by, rejoined: back_at.is_some() },
            EndCause::Unknown => Cause::Unknown,
        };
        if let Cause::LostQuorum { down } = &fallback
            && self.evidence.log.lacks_quorum(down.iter().copied(), self.at)
        {
            // Members that seem to be down because their connections dropped may in fact be rejecting the leader.
            let is_rejection = |(cause, _): &Explanation| match cause {
                Cause::Connections { failures, .. } => failures.iter().any(|(failure, _)| failure.is_rejection()),
                _ => false,
            };
            let losses = down
                .iter()
                .filter_map(|&voter| unrecovered_losses(self.evidence.log, self.leader, voter, self.at).next());
            let lines = losses.map(|loss| loss.line).collect();
            return self.unreachable_peers().filter(is_rejection).unwrap_or((fallback, lines));
        }
        let own_stall = stalls.iter().find(|stall| stall.is_long && stall.member == self.leader);
        (self.zxid_rollover().or_else(|| self.out_of_memory()))
            .or_else(|| own_stall.map(explain_stall))
            .or_else(|| self.lost_lease())
            .or_else(|| self.unreachable_peers())
            .or_else(|| self.rejected_by_peers())
            .or_else(|| self.follower_stall(stalls).map(explain_stall))
            .or_else(|| self.higher_term().filter(|_| self.is_open_to_higher_term()))
            .or_else(|| self.session_timeout())
            .or_else(|| self.takeover())
            .or_else(|| self.follower_timeout())
            .unwrap_or(stated(fallback))
    }

    /// Whether only a later restart suggests that the leader had stopped.
    fn restarted_late(&self) -> bool {
        let EndCause::Stopped { back_at: Some(back_at), .. } = self.end else { return false };
        let replaced_at = self.replaced_at.or(self.is_dated.then_some(self.at));
        replaced_at.is_some_and(|until| may_have_hung(self.evidence.log, self.leader, self.at, until, back_at))
    }

    fn shut_down_after_takeover(&self) -> bool {
        let mut own_events = self.evidence.log.events_of(self.leader, self.since);
        let shutdown = own_events.find(|event| event.kind == LogEventKind::ShutdownRequested);
        shutdown.zip(self.replaced_at).is_some_and(|(shutdown, replaced_at)| shutdown.at > replaced_at)
    }

    /// The latest time at which the leader can log why it was lost. A stalled process does so only once it resumes.
    fn logged_by(&self) -> LogTime {
        let resumed_at = if let EndCause::Silent { resumed_at } = self.end { resumed_at } else { None };
        resumed_at.unwrap_or(self.at) + SLACK
    }

    fn stalls(&self) -> Vec<Stall> {
        // If the leader did not log its own end, that time is only an estimate.
        let tolerance = if matches!(self.end, EndCause::Silent { .. }) { SLACK } else { SECOND / 2 };
        self.evidence.stalls(self.since, self.at + tolerance)
    }

    /// The leader's own symptoms around the change, latest first.
    fn own_symptoms(&self) -> impl Iterator<Item = (&LogEvent, Symptom)> {
        let symptoms = self.evidence.symptoms(self.since, self.logged_by());
        let held_at = self.evidence.log.lock_held_at(self.leader, self.at);
        let is_over = |event: &LogEvent, kind| {
            event.at < held_at && matches!(kind, SymptomKind::Store(_) | SymptomKind::RenewalFailed)
        };
        let own = symptoms.filter(|(event, symptom)| event.member == self.leader && !is_over(event, symptom.kind));
        own.collect::<Vec<_>>().into_iter().rev()
    }

    fn own_line(&self, kind: SymptomKind) -> Option<&LogEvent> {
        self.own_symptoms().find(|(_, symptom)| symptom.kind == kind).map(|(event, _)| event)
    }

    fn out_of_memory(&self) -> Option<Explanation> {
        Some((Cause::OutOfMemory, vec![self.own_line(SymptomKind::OutOfMemory)?.line]))
    }

    fn zxid_rollover(&self) -> Option<Explanation> {
        Some((Cause::ZxidRollover, vec![self.own_line(SymptomKind::ZxidRollover)?.line]))
    }

    /// The most specific error among the leader's requests to the service that holds its lease.
    fn store_failure(&self) -> Option<(Failure, LineRef)> {
        let failures = self.own_symptoms().filter_map(|(event, symptom)| match symptom.kind {
            SymptomKind::Store(failure) if event.at <= self.at + SLACK => Some((failure, event.line)),
            _ => None,
        });
        failures.min_by_key(|&(failure, _)| failure)
    }

    fn lost_lease(&self) -> Option<Explanation> {
        let (failure, failure_line) = self.store_failure().unzip();
        if let Some(expiry) = self.own_line(SymptomKind::SessionExpired) {
            return Some((Cause::SessionExpired, [expiry.line].into_iter().chain(failure_line).collect()));
        }
        let is_unanswered = |member, notice| (member, notice) == (self.leader, Notice::FailsafeUnanswered);
        if let Some(stated) = self.evidence.stated(self.since, self.at, is_unanswered).pop() {
            let lines = stated.lines.iter().copied().chain(failure_line).collect();
            return Some((Cause::Stated(stated), lines));
        }
        // A leader that resumes from a pause also fails to renew its lease, but only because it has expired by then.
        let renewal = self.own_line(SymptomKind::RenewalFailed).filter(|event| event.at <= self.at + SLACK);
        let lines: Vec<LineRef> = renewal.map(|event| event.line).into_iter().chain(failure_line).collect();
        let is_confirmed = renewal.is_some() || matches!(self.end, EndCause::StoreFailed { .. });
        is_confirmed.then_some((Cause::LeaseRenewal(failure), lines))
    }

    /// A Kafka controller's latest timeout in waiting for ZooKeeper, if nothing else explains the change.
    fn session_timeout(&self) -> Option<Explanation> {
        let is_open = self.evidence.log.system.has(Quirk::UsesSessions)
            && (self.end == EndCause::Unknown || self.restarted_late());
        let (event, symptom) =
            self.own_symptoms().find(|(_, symptom)| matches!(symptom.kind, SymptomKind::Store(_)))?;
        is_open.then(|| (Cause::SessionTimeout(symptom.duration), vec![event.line]))
    }

    /// What the successor logged when it acquired the lock, if nothing else explains the change.
    fn takeover(&self) -> Option<Explanation> {
        let next = self.replaced_by.filter(|_| self.end == EndCause::Unknown)?;
        self.evidence.explain_takeover(Some(self.leader), next)
    }

    /// The timeout of a follower that then started an election, if nothing else explains or dates the change.
    fn follower_timeout(&self) -> Option<Explanation> {
        let log = self.evidence.log;
        self.replaced_by.filter(|_| !self.is_dated && self.end == EndCause::Unknown && log.system.uses_quorum)?;
        let loss = log.losses_between(self.leader, self.first_seen, self.at).iter().find(|loss| loss.as_leader)?;
        let mut near =
            log.events_of(loss.reporter, loss.at - SECOND / 10).take_while(|event| event.at < loss.at + SECOND / 10);
        let candidacy =
            near.find(|event| matches!(event.kind, LogEventKind::BecameCandidate { pre_vote: false, .. }))?;
        Some((Cause::FollowerTimedOut { follower: loss.reporter, at: loss.at }, vec![loss.line, candidacy.line]))
    }

    /// A leader that loses its lease shuts down, and one that shuts down stops renewing. The first line is the cause.
    fn lost_lease_before_shutdown(&self) -> bool {
        let mut own_events = self.evidence.log.events_of(self.leader, self.since);
        let shutdown = own_events.find(|event| event.kind == LogEventKind::ShutdownRequested);
        let mut losses = self
            .own_symptoms()
            .filter(|(_, symptom)| matches!(symptom.kind, SymptomKind::RenewalFailed | SymptomKind::SessionExpired));
        shutdown.is_some_and(|shutdown| losses.any(|(loss, _)| (loss.at, loss.line) < (shutdown.at, shutdown.line)))
    }

    /// The leader's errors in connecting to its followers, if there are enough to cost it the quorum.
    fn unreachable_peers(&self) -> Option<Explanation> {
        let (from, until) = (self.at - CONNECTION_WINDOW, self.at + CONNECTION_WINDOW);
        // Winning an election shows that earlier errors no longer cost the leader its quorum.
        let is_win =
            |event: &&LogEvent| event.member == self.leader && matches!(event.kind, LogEventKind::BecameLeader { .. });
        let from = self.evidence.log.events_between(from, self.at).iter().rfind(is_win).map_or(from, |win| win.at);
        // So does leading for a while afterward, if the line about the win is missing.
        let from = if self.first_seen < self.at - SLACK || !self.is_dated { from.max(self.first_seen) } else { from };
        // A leader that is cut off goes on logging errors after its followers have last heard from it.
        let from = if matches!(self.end, EndCause::Silent { .. }) { from.max(self.at - SLACK) } else { from };
        let mut failures = self.evidence.failures(self.leader, from, until, self.at);
        // etcd's first probe of a peer may fail without a reason, and a lasting failure would have been logged again.
        failures.retain(|_, &mut (failure, at, _)| failure != Failure::Unspecified || at >= self.since);
        if !matches!(self.end, EndCause::LostQuorum { .. }) {
            // Without a logged loss of quorum, the errors themselves have to cover a majority.
            let peers = failures.keys().flatten().count();
            if peers < 2 || 2 * peers < self.evidence.log.members.len() {
                return None;
            }
        }
        // Failed handshakes with unnamed parties are common, and are usually health checks or misconfigured clients.
        failures.remove(&None);
        self.evidence.explain_missing_quorum(self.leader, &failures)
    }

    /// A follower's TLS or cluster ID error in connecting to the leader, logged before the leader was lost.
    fn rejected_by_peers(&self) -> Option<Explanation> {
        let mut symptoms = self.evidence.symptoms(self.since, self.at + SLACK);
        symptoms.find_map(|(event, symptom)| match symptom.kind {
            SymptomKind::Connection(failure) if failure.is_rejection() && symptom.peer == Some(self.leader) => {
                let failures = vec![(failure, symptom.peer)];
                Some((Cause::Connections { member: event.member, failures }, vec![event.line]))
            }
            _ => None,
        })
    }

    /// The stall of a follower that then deposed the leader, or that left it without a quorum.
    fn follower_stall<'s>(&self, stalls: &'s [Stall]) -> Option<&'s Stall> {
        let log = self.evidence.log;
        let mut long = stalls.iter().filter(|stall| stall.is_long && stall.member != self.leader);
        match &self.end {
            EndCause::Deposed { by, .. } => long.find(|stall| stall.member == *by),
            EndCause::LostQuorum { missing, .. } => {
                let stalled = long.clone().map(|stall| stall.member).filter(|member| !missing.contains(member));
                long.next().filter(|_| log.lacks_quorum(stalled.chain(missing.iter().copied()), self.at))
            }
            _ => None,
        }
    }

    /// Whether a higher term can be the cause. A leader that was paused or partitioned also sees one, but afterward.
    fn is_open_to_higher_term(&self) -> bool {
        matches!(self.end, EndCause::Deposed { .. } | EndCause::Unknown)
    }

    fn higher_term(&self) -> Option<Explanation> {
        let is_cause = |(event, symptom): &(&LogEvent, Symptom)| {
            symptom.kind == SymptomKind::HigherTerm && (event.at - self.at).abs() <= SECOND
        };
        let (event, symptom) = self.own_symptoms().find(is_cause)?;
        let peer = symptom.peer?;
        let absences = self.evidence.symptoms(self.at - ABSENCE_WINDOW, self.at - SECOND).filter(|(event, symptom)| {
            event.member == self.leader && matches!(symptom.kind, SymptomKind::NoContact | SymptomKind::Connection(_))
        });
        let absence = absences.filter(|(_, symptom)| symptom.peer == Some(peer)).last().map(|(event, _)| event.line);
        let has_restarted = matches!(self.end, EndCause::Deposed { by, back_at: Some(_), .. } if by == peer);
        let cause = Cause::HigherTerm { peer, rejoined: absence.is_some() || has_restarted };
        Some((cause, [event.line].into_iter().chain(absence).collect()))
    }

    /// The lines in which the leader gives up leadership, or in which its peers lose it.
    fn end_lines(&self) -> Vec<LineRef> {
        let log = self.evidence.log;
        let shows_end = |event: &&LogEvent| match event.kind {
            LogEventKind::SteppedDown(_)
            | LogEventKind::BecameFollower { .. }
            | LogEventKind::ShutdownRequested
            | LogEventKind::FatalError { .. }
            | LogEventKind::Left => event.member == self.leader,
            LogEventKind::Handover { .. } => true,
            LogEventKind::LostPeer { peer: lost, .. } | LogEventKind::LostLeader { leader: Some(lost), .. } => {
                lost == self.leader
            }
            _ => false,
        };
        let mut events: Vec<&LogEvent> =
            log.events_between(self.since, self.at + self.evidence.lead_time()).iter().filter(shows_end).collect();
        // A request is better evidence than the step-down that follows it.
        let is_request =
            |event: &LogEvent| matches!(event.kind, LogEventKind::Handover { .. } | LogEventKind::ShutdownRequested);
        let is_planned = matches!(self.end, EndCause::HandedOver { .. });
        events.sort_by_key(|event| (is_planned && !is_request(event), (event.at - self.at).abs()));
        // The former leader becomes a follower again after each election that it loses.
        events
            .retain(|event| !matches!(event.kind, LogEventKind::BecameFollower { .. }) || event.at < self.at + SECOND);
        let lines = events.iter().take(MAX_END_LINES).map(|event| event.line);
        lines.chain(events.is_empty().then_some(self.last_seen)).collect()
    }
}

fn explain_stall(stall: &Stall) -> Explanation {
    (Cause::Stall(stall.clone()), stall.lines.clone())
}
