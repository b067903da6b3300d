//! Describes two members that considered themselves leader at the same time.

use super::reporter::Reporter;
use super::sentinel_failovers::with_symptom;
use super::statement::Statement;
use super::time_format::format_duration;
use crate::analyze::{ClusterLog, Tenure, TenureEnd};
use crate::diagnose::{Cause, Finding};
use crate::parse::{LeaderKind, Quirk, StepDownReason, SymptomKind};
use crate::time::{LogTime, SECOND};
use conclave_text::messages::log_report;
use conclave_text::t;

/// A gap in a log counts if it is this many times as long as any later one.
const MIN_MISSED_CYCLES: LogTime = 3;

impl Reporter<'_> {
    /// Describes the longest overlap of two leaders in a system that should have one. The replaced leader must have
    /// acted as leader during the overlap.
    pub(super) fn describe_split_brain(&self) -> Option<Statement> {
        if self.log.system.is_sharded {
            return None;
        }
        let end = |tenure: &Tenure| tenure.until.unwrap_or(self.log.last);
        let start = |tenure: &Tenure| tenure.from.unwrap_or(tenure.first_seen.at);
        let mut previous: Option<&Tenure> = None;
        let mut overlaps: Vec<(LogTime, LogTime, &Tenure, &Tenure)> = Vec::new();
        for tenure in self.tenures {
            if let Some(other) = previous.filter(|other| other.leader != tenure.leader) {
                let is_stale = tenure.resumed || self.is_returning_stale_leader(tenure);
                let (replaced, successor) =
                    if is_stale || start(tenure) < start(other) { (tenure, other) } else { (other, tenure) };
                let from = match self.stayed_master(tenure, other) {
                    true => start(other),
                    false => start(tenure).max(start(other)).max(running_since(self.log, replaced)),
                };
                let until = end(tenure).min(end(other));
                // A replaced Redis master logs nothing while it waits for a sentinel to demote it.
                let is_end_shown = self.log.system.is_complete || is_demotion_dated(self.log, replaced);
                let until = if is_end_shown { until } else { until.min(replaced.last_seen.at) };
                // A leader whose takeover is missing is known to have led only while it was seen.
                let is_glimpse = successor.from.is_none() && !self.log.system.is_complete;
                let until = if is_glimpse { until.min(successor.last_seen.at) } else { until };
                // Redis servers that both start as masters may have nothing to do with each other.
                let are_unrelated = [tenure, other].iter().all(|tenure| tenure.leader_kind == LeaderKind::Configured);
                let is_end_late = self.is_excerpt && is_step_down_late(self.log, replaced);
                let is_shown = !replaced.reported_by_peers
                    && !may_be_same_leader(self.log, replaced, successor)
                    && !are_unrelated
                    && !is_end_late;
                overlaps.extend(is_shown.then_some((until - from, from, replaced, successor)));
            }
            previous = previous.filter(|other| end(other) > end(tenure)).or(Some(tenure));
        }
        let longest = overlaps.into_iter().max_by_key(|(length, ..)| *length);
        let (length, from, replaced, successor) = longest.filter(|(length, ..)| *length > SECOND / 2)?;
        let (at, names) = (self.format_time(from), self.names([replaced.leader, successor.leader]));
        let text = log_report::two_leaders(&at, &names, &self.vocab, &format_duration(length));
        let lines =
            [replaced, successor].into_iter().flat_map(|tenure| [tenure.first_seen.line, tenure.last_seen.line]);
        let mut statement = Statement::new(text, lines);
        if self.log.system.has_sentinels && has_logged_end(replaced) {
            let text = t!("report-writes-discarded", who = self.name(replaced.leader));
            statement.extend([Statement::new(text, self.end_line(replaced))]);
        }
        // The evidence for a silent leader gives this advice already.
        let is_silent = self.findings.first().is_some_and(|main| matches!(main.cause, Cause::FellSilent(_)));
        if self.log.system.has(Quirk::ManagesDatabase) && !is_silent {
            let advice = t!("diagnosis-check-diverged-writes", who = self.name(replaced.leader));
            statement.extend(
                self.describe_missed_cycles(replaced, successor).into_iter().chain([Statement::new(advice, [])]),
            );
        }
        Some(statement)
    }

    /// Says that the `replaced` leader, which logs every cycle, logged nothing while its `successor` took over.
    fn describe_missed_cycles(&self, replaced: &Tenure, successor: &Tenure) -> Option<Statement> {
        let (log, leader, replaced_at) = (self.log, replaced.leader, successor.from?);
        let from = log.line_before(leader, replaced_at).filter(|&from| log.omission_at(leader, from).is_none())?;
        let until = log.line_after(leader, from)?;
        let cycle = log.lines_between(leader, until, log.last).windows(2).map(|pair| pair[1] - pair[0]).max()?;
        if until - from < MIN_MISSED_CYCLES * cycle.max(SECOND) {
            return None;
        }
        let text =
            t!("diagnosis-gap", who = self.name(leader), at = self.format_time(from), until = self.format_time(until));
        Some(Statement::new(text, [from, until].into_iter().filter_map(|at| log.line_at(leader, at))))
    }

    /// Whether the Redis master that reappears in `stale` was partitioned, and so kept serving when `successor` took over.
    fn stayed_master(&self, stale: &Tenure, successor: &Tenure) -> bool {
        let was_partitioned = |finding: &Finding| {
            finding.cause == Cause::Partition
                && finding.member == stale.leader
                && self.successor_in(finding).is_some_and(|next| next.from.is_some() && next.from == successor.from)
        };
        self.log.system.has_sentinels && stale.resumed && self.findings.iter().any(was_partitioned)
    }
}

/// Whether the leader of `tenure` logged when it gave up its role.
fn has_logged_end(tenure: &Tenure) -> bool {
    tenure.is_end_dated && matches!(tenure.end, Some(TenureEnd::SteppedDown(_) | TenureEnd::Followed))
}

/// Whether `tenure` is a Redis master's and ends with its demotion. If lines are missing, the first one that shows it as a
/// replica may come much later, so the command must have been logged at that time.
pub(super) fn is_demotion_dated(log: &ClusterLog, tenure: &Tenure) -> bool {
    let is_confirmed = |until: LogTime| {
        let later = &log.symptoms[log.symptoms.partition_point(|event| event.at < until - SECOND / 2)..];
        let mut recent = later.iter().filter_map(with_symptom).take_while(|(event, _)| event.at < until + SECOND / 2);
        recent.any(|(event, symptom)| match symptom.kind {
            SymptomKind::Demoted => symptom.peer == Some(tenure.leader),
            SymptomKind::ToldToFollow => event.member == tenure.leader,
            _ => false,
        })
    };
    log.system.has_sentinels && has_logged_end(tenure) && tenure.until.is_some_and(is_confirmed)
}

/// Whether the leader of `tenure` may have stepped down long before the line that says so.
pub(super) fn is_step_down_late(log: &ClusterLog, tenure: &Tenure) -> bool {
    log.system.has(Quirk::LogsStepDownLate) && tenure.end == Some(TenureEnd::SteppedDown(StepDownReason::HigherTerm))
}

/// When the last process of the leader in `tenure` began to log. Until then, that member may have been down.
pub(super) fn running_since(log: &ClusterLog, tenure: &Tenure) -> LogTime {
    let restart = log.process_start(tenure.leader, LogTime::MIN, tenure.until.unwrap_or(log.last));
    restart.or(log.line_after(tenure.leader, LogTime::MIN)).unwrap_or(LogTime::MIN)
}

/// Whether two tenures may be one leader's, under different names.
pub(super) fn may_be_same_leader(log: &ClusterLog, replaced: &Tenure, successor: &Tenure) -> bool {
    let is_anonymous = |tenure: &Tenure| log.anonymous_members.contains(&tenure.leader);
    let is_unidentified = successor.reported_by_peers || successor.from.is_none() && is_anonymous(successor);
    // One line that is out of place can make a member's log look like two.
    let is_fragment = |tenure: &Tenure| tenure.from.is_none() && is_anonymous(tenure);
    let is_one_file = replaced.first_seen.line.file == successor.first_seen.line.file;
    log.aliases.may_be_same(replaced.leader, successor.leader)
        || is_unidentified && is_anonymous(replaced)
        || is_one_file && (is_fragment(replaced) || is_fragment(successor))
}
