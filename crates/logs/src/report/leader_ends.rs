//! Describes why each leader lost its role.

use super::diagnosis::is_about_end;
use super::reporter::Reporter;
use super::statement::Statement;
use crate::analyze::{
    EndCause, Isolation, Outage, SLACK, StopKind, TRANSITION_WINDOW, Tenure, TenureEnd, end_cause, may_have_hung,
    sole_witness,
};
use crate::diagnose::Cause;
use crate::line_ref::LineRef;
use crate::parse::{LogEvent, LogEventKind as Kind, MemberId};
use crate::time::{LogTime, SECOND};
use conclave_text::messages::log_report;
use conclave_text::t;
use std::collections::BTreeMap;

impl Reporter<'_> {
    pub(super) fn describe_end(&self, tenure: &Tenure, next: Option<&Tenure>) -> Option<Statement> {
        // `describe_start` already covers the end of a stale leader's tenure.
        if tenure.resumed || self.is_returning_stale_leader(tenure) {
            return None;
        }
        let cause = end_cause(self.log, &self.outages, tenure, next)?;
        let until = tenure.until?;
        let at = self.format_time(until);
        let at = if self.is_estimate(until) { t!("report-time-estimated", at) } else { at };
        if self.is_end_unfinished(tenure) {
            let text = t!("report-demotion-began", at, who = self.name(tenure.leader));
            return Some(Statement::new(text, self.end_line(tenure)));
        }
        if let Some(witness) =
            self.sole_witness(tenure).filter(|_| match self.explanation(tenure).map(|finding| &finding.cause) {
                Some(Cause::LostContact) => true,
                Some(Cause::MasterDown { .. }) => false,
                _ => matches!(cause, EndCause::Silent { .. } | EndCause::Unknown),
            })
        {
            let text = t!("report-contact-lost", at, witness = self.name(witness), who = self.name(tenure.leader));
            return Some(Statement::new(text, self.losses_around(tenure.leader, until).into_values()));
        }
        if let Some(finding) = self.explanation(tenure).filter(|finding| {
            let has_time = tenure.is_end_dated || matches!(finding.cause, Cause::LockVacant(_));
            let is_stalled = matches!((&cause, &finding.cause), (EndCause::Deposed { .. }, Cause::Stall(_)));
            let has_left = matches!(cause, EndCause::Silent { .. }) && finding.cause == Cause::Shutdown;
            (cause == EndCause::Unknown || has_left) && has_time || finding.rules_out_crash() || is_stalled
        }) {
            return Some(Statement::new(self.describe_explained_end(finding, &at), finding.lines.iter().copied()));
        }
        let mut lines = self.cause_evidence(tenure, until, &cause);
        if lines.is_empty() || !tenure.is_end_dated {
            // The end follows from the change itself.
            lines.push(tenure.last_seen.line);
            lines.extend(next.map(|next| next.first_seen.line));
        }
        let mut statement = Statement::new(self.describe_cause(tenure, (until, at), next, cause), lines);
        statement.extend(self.describe_failed_release(tenure));
        Some(statement)
    }

    /// Whether the diagnosis says all that is known about the end of `tenure`, and that end is undated or the only
    /// event, so that it leaves no hole in the timeline.
    pub(super) fn is_end_in_diagnosis(&self, tenure: &Tenure, next: Option<&Tenure>) -> bool {
        let Some(finding) = self.findings.first().filter(|finding| is_about_end(finding, tenure)) else { return false };
        let is_covered = match end_cause(self.log, &self.outages, tenure, next) {
            Some(EndCause::Unknown) => !matches!(finding.cause, Cause::LockVacant(_)),
            Some(EndCause::Stopped { back_at: None, stop_kind: StopKind::Requested }) => finding.id() == "shutdown",
            Some(EndCause::Silent { resumed_at: None } | EndCause::Stopped { back_at: None, .. }) => {
                matches!(
                    finding.cause,
                    Cause::LostContact | Cause::Unresponsive | Cause::FellSilent(_) | Cause::MasterDown { .. }
                )
            }
            Some(EndCause::LostQuorum { missing, .. }) => missing.is_empty() && finding.id() == "lost_quorum",
            Some(EndCause::StoreFailed { from }) => finding.at - from < SECOND && finding.id() == "lease_renewal",
            _ => false,
        };
        let is_only_event = self.tenures.len() == 1 && tenure.from.is_none() && finding.at <= tenure.first_seen.at;
        is_covered && (is_only_event || !tenure.is_end_dated) && self.describe_failed_release(tenure).is_none()
    }

    /// Whether the leader of `tenure` only began to demote itself, and kept the lock.
    pub(super) fn is_end_unfinished(&self, tenure: &Tenure) -> bool {
        let is_last = self.tenures.last().is_some_and(|last| last.until == tenure.until);
        let is_unfinished = |at| self.findings.iter().any(|finding| finding.leaves_unfinished(tenure.leader, at));
        is_last && tenure.until.is_some_and(is_unfinished)
    }

    /// The member whose loss of contact is the only sign that `tenure` ended.
    pub(super) fn sole_witness(&self, tenure: &Tenure) -> Option<MemberId> {
        sole_witness(self.log, tenure.leader, tenure.until.filter(|_| tenure.is_end_suspected)?)
    }

    /// The line that dates the end of `tenure`.
    pub(super) fn end_line(&self, tenure: &Tenure) -> Option<LineRef> {
        let (leader, until) = (tenure.leader, tenure.until?);
        let shows_end = |event: &&LogEvent| match event.kind {
            Kind::SteppedDown(_) | Kind::BecameFollower { .. } | Kind::ShutdownRequested => event.member == leader,
            Kind::LostLeader { leader: Some(lost), .. } | Kind::LostPeer { peer: lost, .. } => lost == leader,
            _ => false,
        };
        let event = self.log.events_between(until, until).iter().find(shows_end);
        event.map(|event| event.line).or_else(|| self.log.line_at(leader, until)).or(Some(tenure.last_seen.line))
    }

    /// Describes the end of `tenure` at the time `until`, which is `at` in words.
    fn describe_cause(
        &self,
        tenure: &Tenure,
        (until, at): (LogTime, String),
        next: Option<&Tenure>,
        cause: EndCause,
    ) -> String {
        let name = self.name(tenure.leader);
        let format_time = |at: Option<LogTime>| at.map(|at| self.format_time(at));
        match cause {
            EndCause::HandedOver { to, requested_by, for_shutdown } => {
                let at = next.and_then(|next| next.from).map_or(at, |from| self.format_time(from));
                match for_shutdown {
                    true => t!("report-handover-shutdown", at, from = name, to = self.name(to)),
                    false => {
                        log_report::handed_over(&at, requested_by.map(|id| self.name(id)), self.name(to), &self.vocab)
                    }
                }
            }
            EndCause::Stopped { back_at, stop_kind } => {
                let has_restarted = self.restart_line(tenure.leader, back_at).is_some();
                let replaced_at = next.and_then(|next| next.from);
                let is_late = replaced_at.zip(back_at).is_some_and(|(replaced_at, back_at)| {
                    may_have_hung(self.log, tenure.leader, until, replaced_at, back_at)
                });
                match (stop_kind, format_time(back_at).as_deref()) {
                    (StopKind::Crashed, _) => t!("report-crashed", at, who = name),
                    (StopKind::Paused, _) => t!("report-paused", at, who = name),
                    (StopKind::Requested, back) => log_report::shut_down(&at, name, back.filter(|_| has_restarted)),
                    (StopKind::LogGap, Some(back)) => {
                        let last_line = back_at.and_then(|back_at| self.log.line_before(tenure.leader, back_at));
                        match format_time(last_line.filter(|&at| self.log.omission_at(tenure.leader, at).is_none())) {
                            Some(at) => t!("report-log-gap", at, who = name, back),
                            None => t!("report-stopped-undated", who = name, back),
                        }
                    }
                    (_, Some(back)) if has_restarted && is_late => {
                        let cause = t!("diagnosis-cause-unresponsive-leader");
                        let loss = t!("diagnosis-explained-end", at, who = name, cause);
                        format!("{loss} {}", t!("diagnosis-restarted", who = name, at = back))
                    }
                    (_, Some(back)) if has_restarted => t!("report-down-restarted", at, who = name, back),
                    (_, back) => log_report::connections_lost(&at, name, back, self.log.has_log(tenure.leader)),
                }
            }
            // A deposed leader stops sending heartbeats too.
            EndCause::Silent { .. }
                if let Some(finding) = self.explanation(tenure)
                    && matches!(finding.cause, Cause::HigherTerm { .. }) =>
            {
                self.describe_explained_end(finding, &at)
            }
            EndCause::Silent { resumed_at } => {
                let resumed_at =
                    resumed_at.filter(|&back_at| self.log.omission_at(tenure.leader, back_at - 1).is_none());
                let is_noticed = !self.losses_around(tenure.leader, until).is_empty();
                let may_have_restarted = self.may_have_restarted(tenure.leader, resumed_at);
                log_report::unresponsive(&at, name, format_time(resumed_at).as_deref(), is_noticed, may_have_restarted)
            }
            EndCause::LostQuorum { missing, is_logged } => {
                let were_down =
                    self.outages_at(&missing, until).filter(|outage| outage.is_confirmed).count() >= missing.len();
                let is_open = self.explanation(tenure).is_none_or(|finding| finding.id() == "lost_quorum");
                let none_stopped = is_open && missing.is_empty() && !self.is_excerpt && self.log.members.len() > 2;
                log_report::lost_quorum(&at, name, is_logged)
                    + &log_report::missing_voters(&self.names(missing), were_down, none_stopped)
            }
            EndCause::Isolated { isolation: Isolation { until, with }, is_logged } => {
                log_report::isolated(&at, name, format_time(until).as_deref(), with.map(|id| self.name(id)), is_logged)
            }
            EndCause::Deposed { by, missed_heartbeats: true, .. } => {
                t!("report-missed-heartbeats", at, who = name, by = self.name(by))
            }
            EndCause::Deposed { by, back_at, .. } => {
                log_report::deposed(&at, name, self.name(by), format_time(back_at).as_deref())
            }
            EndCause::FatalError { disk_full, back_at } => {
                log_report::fatal_error(&at, name, disk_full, format_time(back_at).as_deref())
            }
            EndCause::Left => {
                let removal =
                    self.log.events_of(tenure.leader, until - 2 * SLACK).find(|event| event.kind == Kind::Left);
                let at = removal.map_or(at, |event| self.format_time(event.at));
                log_report::leader_removed(&at, name, &self.vocab)
            }
            EndCause::StoreFailed { from } if until - from < SECOND => t!("report-lease-lost", at, who = name),
            EndCause::StoreFailed { from } => {
                log_report::renewal_failed(&at, name, &self.vocab, &self.format_time(from))
            }
            // A master that sentinels replace keeps its role until they reconfigure it.
            EndCause::Unknown if !tenure.is_end_dated && self.log.system.has_sentinels && next.is_some() => {
                t!("report-replaced-undated", who = name)
            }
            EndCause::Unknown if let Some(text) = self.describe_reacquisition(tenure.leader, until) => text,
            EndCause::Unknown if !tenure.is_end_dated => t!("report-end-undated", who = name),
            EndCause::Unknown if matches!(tenure.end, Some(TenureEnd::Lost | TenureEnd::Restarted)) => {
                let reporters = self.names(self.losses_around(tenure.leader, until).into_keys());
                log_report::lost_by_peers(&at, name, &self.vocab, &reporters)
            }
            EndCause::Unknown => match self.lock_taken_by(tenure) {
                Some(holder) => t!("report-lock-taken", at, who = name, holder = self.name(holder)),
                None => t!("report-unknown-cause", at, who = name),
            },
        }
    }

    /// The lines that show that `tenure` ended at `until` for the given cause.
    fn cause_evidence(&self, tenure: &Tenure, until: LogTime, cause: &EndCause) -> Vec<LineRef> {
        let (log, leader) = (self.log, tenure.leader);
        let own_events = log.events_of(leader, until - 2 * SLACK).take_while(|event| event.at <= until + SLACK);
        let is_own_evidence = |event: &&LogEvent| match event.kind {
            Kind::SteppedDown(_) | Kind::BecameFollower { .. } | Kind::BecameCandidate { .. } => event.at == until,
            kind => matches!(
                kind,
                Kind::ShutdownRequested | Kind::Crashed | Kind::Paused | Kind::FatalError { .. } | Kind::Left
            ),
        };
        let mut lines: Vec<LineRef> = own_events.filter(is_own_evidence).map(|event| event.line).take(2).collect();
        let recent = log.events_between(until - TRANSITION_WINDOW, until + SLACK);
        let last_line = |is_wanted: &dyn Fn(&LogEvent) -> bool| {
            recent.iter().rfind(|event| is_wanted(event)).map(|event| event.line)
        };
        let own_line = |at: Option<LogTime>| log.line_at(leader, at?);
        let losses = || self.losses_around(leader, until).into_values().take(3);
        match *cause {
            EndCause::HandedOver { .. } => {
                lines.extend(last_line(&|event| matches!(event.kind, Kind::Handover { .. })))
            }
            EndCause::Stopped { back_at, stop_kind: StopKind::LogGap } => {
                lines.extend(own_line(back_at.and_then(|back_at| log.line_before(leader, back_at))));
                lines.extend(self.restart_line(leader, back_at));
            }
            EndCause::Stopped { back_at, .. } | EndCause::FatalError { back_at, .. } => {
                let outage = self.outages.ending_at(leader, back_at);
                lines.extend(outage.into_iter().flat_map(|outage| outage.lines).flatten());
            }
            EndCause::Silent { resumed_at: back_at }
            | EndCause::Isolated { isolation: Isolation { until: back_at, .. }, .. } => {
                lines.extend([own_line(Some(until)), own_line(back_at)].into_iter().flatten().chain(losses()));
            }
            EndCause::LostQuorum { ref missing, .. } => {
                lines.extend(self.outages_at(missing, until).flat_map(|outage| outage.lines).flatten());
            }
            EndCause::Deposed { by, back_at, .. } => {
                let is_candidacy = |kind| matches!(kind, Kind::BecameCandidate { pre_vote: false, .. });
                let candidacies = log.events_of(by, until - 2 * SLACK).take_while(|event| event.at <= until + SLACK);
                lines.extend(candidacies.filter(|event| is_candidacy(event.kind)).map(|event| event.line).take(1));
                lines.extend(self.restart_line(by, back_at));
            }
            EndCause::StoreFailed { from } => {
                lines.extend(last_line(&|event| event.kind == Kind::StoreFailed && event.at == from));
            }
            EndCause::Unknown => lines.extend(losses()),
            EndCause::Left => {}
        }
        lines
    }

    /// For each peer that lost contact with `member` at about the time `at`, the first line that says so.
    fn losses_around(&self, member: MemberId, at: LogTime) -> BTreeMap<MemberId, LineRef> {
        let losses = self.log.losses_of(member);
        let losses = &losses[losses.partition_point(|loss| loss.at < at - SLACK)..];
        let mut lines = BTreeMap::new();
        for loss in losses.iter().take_while(|loss| loss.at <= at + SLACK) {
            lines.entry(loss.reporter).or_insert(loss.line);
        }
        lines
    }

    /// Whether a silent leader may have restarted by `resumed_at`. A new process wouldn't still consider itself leader.
    pub(super) fn may_have_restarted(&self, member: MemberId, resumed_at: Option<LogTime>) -> bool {
        match resumed_at {
            // A restarted process can take over the lock or the role that it had stored.
            Some(_) if self.is_excerpt && !self.log.system.uses_quorum => true,
            Some(at) => self.last_resumed.get(&member).is_none_or(|&from| from < at),
            None => self.is_excerpt,
        }
    }

    /// The startup line of `member`, if it restarted at `at`.
    fn restart_line(&self, member: MemberId, at: Option<LogTime>) -> Option<LineRef> {
        let outage = self.outages.ending_at(member, at)?;
        outage.lines[1].filter(|_| outage.is_confirmed)
    }

    fn outages_at<'a>(&'a self, members: &'a [MemberId], at: LogTime) -> impl Iterator<Item = &'a Outage> {
        self.outages.covering(at).filter(move |outage| members.contains(&outage.member))
    }
}
