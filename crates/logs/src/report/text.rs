//! The incident report: about ten statements on what happened and why, each with the lines that support it.

use super::brief::Brief;
use super::diagnosis::{Diagnosis, is_about_end};
use super::reporter::Reporter;
use super::statement::Statement;
use crate::analyze::{ClusterLog, EndCause, Outage, StopKind, Tenure, end_cause};
use crate::diagnose::{Attempts, Cause, Finding, Incident};
use crate::line_ref::LineRef;
use crate::parse::{LogEvent, LogEventKind, NameOrigin, Quirk};
use crate::time::LogTime;
use conclave_text::messages::log_report;
use conclave_text::t;

/// The most leader changes that the report lists. If there are more, those in the middle are omitted.
const MAX_CHANGES: usize = 7;
/// The most members that the opening lists with their IDs and hosts.
const MAX_INTRODUCED: usize = 12;
const MAX_CAUSES: usize = 20;
/// The most outages of other members that the report lists if leadership never changed.
const MAX_OUTAGES: usize = 3;

pub struct Report {
    /// Sentences on why leadership changed, or why it did not.
    pub causes: Vec<String>,
    /// When each of the `causes` took effect, or `None` if it applies throughout.
    pub cause_times: Vec<Option<LogTime>>,
    pub lines: Vec<Statement>,
    /// The likely cause of the most important incident. Its text is also in `causes` and `lines`.
    pub diagnosis: Option<Diagnosis<LineRef>>,
    /// If the report can't name a cause: quotes of the election-related warnings that are closest to the incident.
    pub nearby_warnings: Vec<Statement>,
    /// Whether members or lines may be missing from the input.
    pub is_excerpt: bool,
    /// What the short report has in addition to the diagnosis.
    pub(super) brief: Brief,
}

impl Report {
    /// The whole report without citations, one statement per line.
    pub fn text(&self) -> String {
        self.lines.iter().map(|statement| statement.text.as_str()).collect::<Vec<_>>().join("\n")
    }
}

pub fn build_report(log: &ClusterLog, tenures: &[Tenure]) -> Report {
    let reporter = Reporter::new(log, tenures);
    let main = reporter.findings.first();
    let shutdowns = reporter.describe_shutdowns();
    let mut causes: Vec<(String, Option<LogTime>)> = Vec::new();
    let mut changes: Vec<(LogTime, Statement)> = Vec::new();
    if let Some(first) = tenures.first().filter(|_| log.system.uses_quorum) {
        changes
            .extend(reporter.describe_failed_elections(LogTime::MIN, Some(first)).map(|failed| (LogTime::MIN, failed)));
    }
    changes.extend(reporter.describe_missing_leader().map(|statement| (LogTime::MIN, statement)));
    for (index, tenure) in tenures.iter().enumerate() {
        let next = reporter.successor(index);
        let is_diagnosed = main.is_some_and(|finding| is_about_end(finding, tenure));
        // Without a time or a term, the entry would say only that the member had led.
        if !(is_diagnosed && tenure.term.is_none() && reporter.is_known_only_by_its_end(tenure)) {
            let seen = tenure.first_seen.at.min(tenure.until.map_or(LogTime::MAX, |until| until - 1));
            let is_first = index == 0 && shutdowns.iter().all(|&(at, _)| at >= seen);
            let at = tenure.from.unwrap_or(if is_first { LogTime::MIN } else { seen });
            changes.push((at, reporter.describe_start(tenure)));
        }
        if let Some(end) = reporter.describe_end(tenure, next) {
            causes.push((end.text.clone(), tenure.until));
            let planned = next.filter(|next| next.planned).and_then(|next| next.from);
            let at = planned.or(tenure.until).unwrap_or(log.last) - 1;
            if !reporter.is_end_in_diagnosis(tenure, next) {
                // One line may be the only sign of both the start and the end.
                changes.push((at.max(tenure.from.unwrap_or(at)), end));
            }
        }
        if let Some(holder) = reporter.describe_uncertain_holder(tenure, next) {
            changes.push((tenure.until.unwrap_or(log.last), holder));
        }
        if let Some(gap) = reporter.gap_statements[index].clone() {
            causes.push((gap.text.clone(), tenure.until));
            changes.push((tenure.until.unwrap_or(log.last), gap));
        }
    }
    for (at, win) in reporter.describe_unconfirmed_wins() {
        causes.push((win.text.clone(), Some(at)));
        let has_rivals = |finding: &Finding| {
            matches!(finding.incident, Incident::FailedElections { attempts: Attempts::RivalLeaders(_), .. })
                && win.lines.iter().all(|line| finding.lines.contains(line))
        };
        if !main.is_some_and(has_rivals) {
            changes.push((at, win));
        }
    }
    changes.extend(reporter.describe_unnamed_leaders());
    changes.extend(reporter.describe_demotions());
    changes.extend(reporter.describe_last_master_down());
    changes.extend(reporter.describe_unfinished_failover());
    // A diagnosis includes the overlap.
    if main.is_none() {
        changes.extend(reporter.describe_split_brain().map(|overlap| (LogTime::MAX, overlap)));
    }
    if causes.is_empty() || tenures.is_empty() {
        causes.extend(reporter.describe_no_change(None).map(|statement| (statement.text, None)));
        changes.extend(reporter.describe_no_change(main).map(|statement| (LogTime::MAX, statement)));
    }
    let cause_count = causes.len();
    if cause_count > MAX_CAUSES {
        causes.truncate(MAX_CAUSES - 1);
        causes.push((t!("report-omitted", count = cause_count + 1 - MAX_CAUSES), None));
    }
    changes.extend(shutdowns);
    changes.sort_by_key(|(at, _)| *at);
    changes.dedup();
    let diagnosis = reporter.diagnosis();
    let diagnosed_at = main.map(|finding| finding.at);
    causes.extend(diagnosis.iter().map(|diagnosis| (diagnosis.text.clone(), diagnosed_at)));

    changes.retain(|(_, statement)| diagnosis.as_ref().is_none_or(|diagnosis| diagnosis.text != statement.text));
    let mut timeline = shorten(changes.into_iter().map(|(_, statement)| statement).collect());
    timeline.extend(reporter.describe_follower_restarts());
    timeline.extend(reporter.describe_failed_connections());
    timeline.extend(reporter.describe_quiet_controller());
    let nearby_warnings = reporter.quote_nearby_warnings(diagnosis.as_ref());
    let mut notes = Vec::from_iter(reporter.describe_membership_changes());
    notes.extend(reporter.describe_lost_leases());
    notes.extend(reporter.describe_clocks());
    notes.extend(reporter.describe_identities());
    notes.extend(reporter.describe_skipped_changes());
    let outcome = reporter.describe_outcome();
    let brief = reporter.brief(diagnosis.as_ref(), &timeline, &outcome, &notes);

    let mut lines = vec![reporter.introduction()];
    lines.extend(diagnosis.iter().map(|diagnosis| Statement::new(&diagnosis.text, diagnosis.lines.clone())));
    lines.extend(timeline.into_iter().chain([outcome]).chain(notes));
    let request = diagnosis.as_ref().and_then(|diagnosis| diagnosis.missing.as_deref());
    lines.extend(reporter.describe_coverage(diagnosis.as_ref().map_or(&[], |diagnosis| &diagnosis.requested)));
    // The limits matter only if a leader disappeared without logging why, and the diagnosis doesn't say where to look.
    let has_disappeared = |(index, tenure)| match end_cause(log, &reporter.outages, tenure, reporter.successor(index)) {
        Some(EndCause::Stopped { stop_kind, .. }) => stop_kind != StopKind::Requested,
        cause => matches!(cause, Some(EndCause::Silent { .. })),
    };
    let is_shutdown = main.is_some_and(|finding| finding.cause == Cause::Shutdown);
    if request.is_none() && !is_shutdown && tenures.iter().enumerate().any(has_disappeared) {
        let has_terms = !log.system.uses_terms || log.events.iter().any(|event| event.kind.term().is_some());
        lines.push(Statement::new(log_report::limitations(&reporter.vocab, !has_terms), []));
    }
    lines.extend(log.input_notes().into_iter().map(|note| Statement::new(note, [])));
    let (causes, cause_times) = causes.into_iter().unzip();
    Report { causes, cause_times, lines, diagnosis, nearby_warnings, is_excerpt: reporter.is_excerpt, brief }
}

/// Replaces the middle of a long list of changes with a note on how many are left out.
fn shorten(mut changes: Vec<Statement>) -> Vec<Statement> {
    if changes.len() > MAX_CHANGES {
        let count = changes.len() - MAX_CHANGES + 1;
        let omitted: Vec<Statement> = changes.drain(MAX_CHANGES / 2..MAX_CHANGES / 2 + count).collect();
        let lines = omitted.iter().filter_map(|statement| statement.lines.first().copied());
        changes.insert(MAX_CHANGES / 2, Statement::new(t!("report-omitted", count), lines));
    }
    changes
}

impl Reporter<'_> {
    fn introduction(&self) -> Statement {
        let ClusterLog { first, last, .. } = *self.log;
        let on_date = self.zone_and_date();
        let (from, to) = (self.format_time(first), self.format_time(last));
        // Without a quorum, members need not know each other, so even whole logs may not mention all of them.
        let may_have_more = self.is_excerpt || !self.log.system.uses_quorum && !self.log.system.is_complete;
        let members: Vec<String> = match self.log.members.len() {
            ..=MAX_INTRODUCED => self.log.members.iter().map(|&id| self.introduce(id)).collect(),
            _ => self.log.members.iter().map(|&id| self.name(id).to_owned()).collect(),
        };
        let members: Vec<&str> = members.iter().map(String::as_str).collect();
        let (count, names) = (members.len(), log_report::format_names(&members));
        // A controller's log is mostly about other things than its lease.
        let has_other_lines = self.log.groups.len() > 1 || self.log.system.has(Quirk::NamedLeases);
        let heading = match self.log.system {
            _ if self.may_repeat_members() => {
                let system = self.vocab.system;
                let names = match count {
                    ..=MAX_INTRODUCED => names,
                    _ => t!("logs-list-and-others", names = members[..3].join(", ")),
                };
                Some(t!("report-opening-aliases", system, names))
            }
            _ if count > MAX_INTRODUCED => None,
            system if system.has(Quirk::NamedLeases) => Some(match self.lease_name() {
                Some(lease) => t!("report-opening-named-lease", lease, count, names),
                None => t!("report-opening-lease", count, names),
            }),
            system if system.has_sentinels => Some(t!("report-opening-sentinel", names)),
            _ if has_other_lines => Some(t!("report-opening-cluster", system = self.vocab.system, count, names)),
            _ => None,
        };
        let text = match heading {
            Some(heading) => log_report::with_span(&heading, (&from, &to), &on_date, has_other_lines),
            None => log_report::introduction(&members, &self.vocab, (&from, &to), &on_date, may_have_more),
        };
        let text = [text].into_iter().chain(self.describe_time_basis()).chain(self.describe_master());
        let text = text.collect::<Vec<_>>().join(" ");
        Statement::new(text, self.log.lines_at(first).min().into_iter().chain(self.last_line()))
    }

    /// Whether the list of members is long enough to suggest a larger cluster, and may have one member under two names.
    pub(super) fn may_repeat_members(&self) -> bool {
        let (log, members) = (self.log, &self.log.members);
        // Some systems refer to a member by its name in some lines, and by an ID or an address in others.
        let has_aliases = !log.system.has(Quirk::OneNamePerMember)
            || members.iter().any(|id| log.anonymous_members.contains(id))
            || log.system.has(Quirk::NamesOnlyItself)
                && members.iter().any(|&id| log.names.origin(id) == Some(NameOrigin::Stated));
        let lacks_log = log.system.has(Quirk::LogsIdAndNameApart)
            || log.system.is_sharded
            || members.iter().any(|&id| !log.has_log(id));
        let is_unmatched = self.is_excerpt && has_aliases && (lacks_log || log.has_shared_file);
        let is_part_of_file = members.iter().any(|&id| log.name(id).contains(['#', '[']));
        let has_same_name = members.windows(2).any(|pair| log.name(pair[0]) == log.name(pair[1]));
        members.len() > 3 && (is_unmatched || is_part_of_file || has_same_name)
    }

    /// The statement for logs that show no change of leader, or no leader at all, without what the diagnosis of the
    /// `main` finding already says.
    fn describe_no_change(&self, main: Option<&Finding>) -> Option<Statement> {
        let tenure = self.tenures.last();
        let conclusion = match tenure {
            Some(tenure) if let Some(finding) = self.findings.iter().find(|finding| finding.is_unused_lock()) => {
                let text =
                    t!("diagnosis-lock-moved-by", at = self.format_time(finding.at), who = self.name(tenure.leader));
                Some(Statement::new(text, finding.lines.iter().copied()))
            }
            // A diagnosis quotes such a line itself.
            _ if let Some(change) = self.describe_unplaced_change() => main.is_none().then_some(change),
            _ if main.is_some() => None,
            // Several leaders imply a change, even if nothing shows when it happened.
            Some(tenure)
                if !self.log.system.is_sharded && self.tenures.iter().any(|other| other.leader != tenure.leader) =>
            {
                None
            }
            Some(tenure) => Some(Statement::new(t!("report-no-change"), [tenure.last_seen.line])),
            None => Some(Statement::new(t!("report-leader-unknown"), [])),
        };
        // A member that rejoins also starts an election, so only those in a later term challenge the leader.
        let is_challenged = |tenure: &Tenure| {
            let later = self.log.events_between(tenure.last_seen.at, LogTime::MAX);
            tenure.term.is_some()
                && !self.log.system.is_sharded
                && later.iter().any(|event| event.kind.term() > tenure.term)
        };
        let covers_all_elections = |finding: &Finding| {
            let is_rival = |event: &LogEvent| {
                matches!(event.kind, LogEventKind::BecameCandidate { .. }) && event.member != finding.member
            };
            matches!(finding.incident, Incident::FailedElections { .. }) && !self.log.events.iter().any(is_rival)
        };
        let elections = self
            .describe_failed_elections(tenure.map_or(LogTime::MIN, |tenure| tenure.last_seen.at + 1), None)
            .filter(|_| tenure.is_none_or(is_challenged) && !main.is_some_and(covers_all_elections));
        let is_relevant = |outage: &&Outage| {
            tenure.is_none_or(|tenure| outage.member != tenure.leader && tenure.from < Some(outage.from))
        };
        let outages =
            self.outages.iter().filter(is_relevant).take(MAX_OUTAGES).map(|outage| self.describe_outage(outage));
        Statement::join(conclusion.into_iter().chain(elections).chain(outages))
    }

    fn describe_outage(&self, outage: &Outage) -> Statement {
        let (who, from) = (self.name(outage.member), self.format_time(outage.from));
        let text = match (outage.until.map(|until| self.format_time(until)), outage.is_confirmed) {
            (Some(at), _) if !outage.is_dated() => t!("report-member-restarted", who, at),
            (Some(until), true) if outage.is_return_logged(self.log) => {
                t!("report-member-down-until", who, from, until)
            }
            (Some(until), true) => t!("report-member-back-by", who, from, until),
            (None, true) => t!("report-member-down", who, from),
            (Some(until), false) => t!("report-member-disconnected-until", who, from, until),
            (None, false) => match self.log.losses_of(outage.member) {
                [loss] => t!("report-member-disconnected-once", who, from, peer = self.name(loss.reporter)),
                _ => t!("report-member-disconnected", who, from),
            },
        };
        Statement::new(text, outage.lines.into_iter().flatten())
    }
}
