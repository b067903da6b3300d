//! The closing statements of the report: corrected clocks, uncertain identities and what the input may be missing.

use super::diagnosis::is_about_end;
use super::diagnosis_text::is_start_dated;
use super::log_requests::LogRequest;
use super::reporter::Reporter;
use super::statement::Statement;
use super::time_format::format_duration;
use crate::analyze::{SLACK, TenureEnd, may_hide_writer};
use crate::diagnose::Cause;
use crate::line_ref::LineRef;
use crate::parse::{LogEventKind, MemberId, NameOrigin, Quirk};
use crate::time::{LogTime, SECOND};
use conclave_text::messages::log_report;
use conclave_text::t;
use std::collections::BTreeSet;

/// Lines within this time of each other are assumed to have one writer.
const SAME_BURST: LogTime = SECOND / 10;

/// A shorter name or ID can appear in a line by chance.
const MIN_NAME_LENGTH: usize = 3;

impl Reporter<'_> {
    pub(super) fn describe_clocks(&self) -> Vec<Statement> {
        let mut statements = Vec::new();
        for clock in &self.log.clock_skews {
            let (who, offset) = (self.name(clock.member), format_duration(clock.offset.abs()));
            let text = match self.log.has_log(clock.member) {
                true => t!("report-clock-skew", who, offset, ahead = clock.offset > 0),
                false => t!("report-peer-clock-skew", who, offset, ahead = clock.offset > 0),
            };
            statements.push(Statement::new(text, clock.lines.iter().copied()));
        }
        for zone in &self.log.time_zones {
            let text = log_report::time_zone_differs(self.name(zone.member), zone.offset / (60 * SECOND));
            statements.push(Statement::new(text, zone.lines.iter().copied().chain(self.outer_lines(zone.member))));
        }
        let jumps = [
            (&self.log.backward_jumps, log_report::clock_stepped_back as fn(&str, &str) -> String),
            (&self.log.forward_jumps, log_report::clock_stepped_forward),
        ];
        for (clocks, describe) in jumps {
            for clock in clocks.iter().filter(|clock| self.log.members.contains(&self.log.names.resolve(clock.member)))
            {
                let text = describe(self.name(clock.member), &format_duration(clock.offset));
                statements.push(Statement::new(text, clock.lines.iter().copied()));
            }
        }
        statements
    }

    pub(super) fn describe_identities(&self) -> Vec<Statement> {
        let mut statements = Vec::new();
        for (first, second, id) in self.log.duplicate_members.iter().take(2) {
            let text = t!("report-duplicate-name", first, second, name = self.name(*id));
            statements.push(Statement::new(text, self.outer_lines(*id)));
        }
        for found in self.log.timing_matches.iter().filter(|found| found.name != self.log.name(found.member)) {
            let text = t!(
                "diagnosis-matched-by-timing",
                who = self.name(found.member),
                name = found.name,
                role = self.vocab.leader
            );
            statements.push(Statement::new(text, found.lines));
        }
        let unknown = &self.log.unknown_leaders;
        if !unknown.is_empty() {
            let text = log_report::leader_is_unknown(&self.names(unknown.iter().copied()));
            statements.push(Statement::new(text, unknown.iter().flat_map(|&id| self.outer_lines(id))));
        }
        let is_guessed = |id: MemberId| {
            self.log.names.origin(id) == Some(NameOrigin::Elimination)
                && !unknown.contains(&id)
                && !self.log.anonymous_members.contains(&id)
        };
        // With a single log, there were no others to compare.
        let has_several_logs = self.log.members.iter().filter(|&&id| self.log.has_log(id)).count() > 1;
        for has_log in [true, false] {
            let is_wanted = |id: MemberId| has_several_logs && is_guessed(id) && self.log.has_log(id) == has_log;
            let guessed = || self.tenures.iter().filter(|tenure| is_wanted(tenure.leader));
            let names = self.names(guessed().map(|tenure| tenure.leader).collect::<BTreeSet<_>>());
            let text = match names.len() {
                0 => continue,
                _ if has_log => log_report::identified_by_elimination(&names),
                count => t!("report-named-after-file", count, names = log_report::format_names(&names)),
            };
            statements.push(Statement::new(text, guessed().map(|tenure| tenure.first_seen.line)));
        }
        statements
    }

    /// Points out the skipped lines about a change of leadership that no tenure accounts for.
    pub(super) fn describe_skipped_changes(&self) -> Option<Statement> {
        let bounds = self.tenures.iter().flat_map(|tenure| [tenure.from, tenure.until]).flatten();
        let bounds: BTreeSet<LogTime> = bounds.collect();
        let is_unreported = |at: LogTime| bounds.range(at - SLACK..at + SLACK).next().is_none();
        let skipped = self.log.skipped_changes.iter().filter(|(at, _)| is_unreported(*at));
        let lines: BTreeSet<LineRef> = skipped.map(|&(_, line)| line).collect();
        (!lines.is_empty()).then(|| Statement::new(t!("report-skipped-changes", count = lines.len()), lines))
    }

    /// Says how lines that name no writer were attributed, if the input is a single file that could hide another log.
    pub(super) fn describe_attribution(&self) -> Option<Statement> {
        let writers = self.log.members.iter().filter(|&&id| self.log.has_log(id)).count();
        may_hide_writer(self.log, self.tenures).then(|| Statement::new(t!("report-attribution", count = writers), []))
    }

    /// Whether the diagnosed leader change shows only in a later startup or role in the leader's own log. If another
    /// member wrote that line, there was no such change.
    pub(super) fn diagnosis_depends_on_attribution(&self) -> bool {
        let Some(main) = self.findings.first().filter(|_| self.is_excerpt) else { return false };
        let ended = self.tenures.iter().find(|tenure| is_about_end(main, tenure));
        matches!(main.cause, Cause::Unknown | Cause::LeaderDown)
            && ended.is_some_and(|tenure| {
                !tenure.reported_by_peers && !matches!(tenure.end, Some(TenureEnd::SteppedDown(_)))
            })
    }

    /// Names the members that have no log in an excerpt, except those that the diagnosis has `requested` and
    /// those whose file is listed as unused. Adds the other caveats that apply to an excerpt.
    pub(super) fn describe_coverage(&self, requested: &[MemberId]) -> Option<Statement> {
        if !self.is_excerpt {
            return None;
        }
        let log = self.log;
        let absent: Vec<MemberId> = log.members.iter().copied().filter(|&id| !log.has_log(id)).collect();
        let anonymous: Vec<MemberId> =
            log.members.iter().copied().filter(|id| log.anonymous_members.contains(id)).collect();
        let first_mention = |id: MemberId| {
            let mut events = log.events.iter().chain(&log.symptoms);
            events.find(|event| event.member == id || event.kind.other_member() == Some(id)).map(|event| event.line)
        };
        let mut parts = Vec::new();
        let is_mentioned = |id: MemberId| {
            let name = self.name(id);
            let is_own_file = |path: &str| {
                let file = path.rsplit(['/', '\\']).next().unwrap_or(path);
                file.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
            };
            requested.contains(&id) || log.unused_files.iter().any(|file| is_own_file(&file.name))
        };
        let unmentioned: Vec<MemberId> = absent.iter().copied().filter(|&id| !is_mentioned(id)).collect();
        if !unmentioned.is_empty() {
            let text = t!("report-absent-members", names = self.list(unmentioned.clone()), count = unmentioned.len());
            parts.push(Statement::new(text, unmentioned.into_iter().filter_map(first_mention)));
        }
        if !absent.is_empty() && !anonymous.is_empty() && !self.may_repeat_members() {
            let text = t!("report-anonymous-logs", names = self.list(anonymous.clone()), count = anonymous.len());
            parts.push(Statement::new(text, anonymous.into_iter().flat_map(|id| self.outer_lines(id))));
        }
        parts.extend(self.assumes_timeout().then(|| Statement::new(t!("report-assumed-timeout"), [])));
        Statement::join(parts.into_iter().chain(self.describe_doubts()))
    }

    /// The caveats that could overturn the conclusion about an excerpt.
    pub(super) fn describe_doubts(&self) -> Option<Statement> {
        // Only a report that finds nothing wrong rests on what the lines don't show.
        let omissions = self.findings.is_empty().then(|| Statement::new(t!("report-excerpt"), []));
        let is_open = !self.diagnosis_depends_on_attribution() && !self.are_writers_named();
        let attribution = self.describe_attribution().filter(|_| is_open);
        let request = self.request_for_undiagnosed().map(|request| Statement::new(request.text, []));
        Statement::join(omissions.into_iter().chain(attribution).chain(request)).filter(|_| self.is_excerpt)
    }

    /// Whether each member's log names its writer right at its start, at its end and in every line about a win.
    fn are_writers_named(&self) -> bool {
        let log = self.log;
        let is_named = |member: MemberId| {
            let names = [log.name(member), log.names.logged_id(member)]
                .into_iter()
                .filter(|name| name.len() >= MIN_NAME_LENGTH);
            let has_name =
                |&line: &LineRef| log.quote(line).is_some_and(|text| names.clone().any(|name| text.contains(name)));
            let names_writer = |at: LogTime| {
                let (from, until) = (at - SAME_BURST, at + SAME_BURST);
                // A peer's line may name the member too.
                let is_mention = |&line: &LineRef| {
                    log.events_between(from, until)
                        .iter()
                        .any(|event| event.line == line && event.kind.other_member() == Some(member))
                };
                log.line_refs_between(member, from, until).iter().any(|line| has_name(line) && !is_mention(line))
            };
            let ends = [log.line_after(member, LogTime::MIN), log.line_before(member, LogTime::MAX)];
            let mut wins = self.tenures.iter().filter(|tenure| tenure.leader == member && is_start_dated(tenure));
            ends.into_iter().flatten().all(names_writer) && wins.all(|tenure| has_name(&tenure.first_seen.line))
        };
        log.members.iter().copied().all(is_named)
    }

    /// Whether the report dates a failure by a timeout that can be configured, and that the logs don't state.
    fn assumes_timeout(&self) -> bool {
        let mut ends = self.tenures.iter().filter(|tenure| tenure.is_end_dated).filter_map(|tenure| tenure.until);
        self.log.system.has(Quirk::DatesFailuresByTimeout)
            && self.log.timeout.is_none()
            && ends.any(|until| self.is_estimate(until))
    }

    /// Says which lines to add if the excerpt has no diagnosis, because it shows too little of an election.
    fn request_for_undiagnosed(&self) -> Option<LogRequest> {
        let has_startup = || self.log.events.iter().any(|event| event.kind == LogEventKind::Started);
        match self.tenures.first() {
            _ if !self.findings.is_empty() => None,
            None => Some(self.request_unnamed(t!("report-request-more"))),
            Some(first) if first.is_elected() && !has_startup() => Some(
                self.request_suspected_logs()
                    .unwrap_or_else(|| self.request_unnamed(&t!("report-request-previous", role = self.vocab.leader))),
            ),
            Some(_) if self.quote_nearby_warnings(None).is_empty() => None,
            Some(_) => Some(
                self.request_suspected_logs().unwrap_or_else(|| self.request_unnamed(t!("diagnosis-missing-election"))),
            ),
        }
    }

    /// The first and last lines of a member's log.
    fn outer_lines(&self, member: MemberId) -> impl Iterator<Item = LineRef> {
        let times = [self.log.line_after(member, LogTime::MIN), self.log.line_before(member, LogTime::MAX)];
        times.into_iter().filter_map(move |at| self.log.line_at(member, at?))
    }
}
