//! Describes elections for which the logs show no winner.

use super::reporter::Reporter;
use super::statement::Statement;
use crate::analyze::{SLACK, TRANSITION_WINDOW, Tenure};
use crate::diagnose::{Attempts, Cause, Finding, affected_minority};
use crate::parse::{LeaderKind, LogEvent, LogEventKind, MemberId, SymptomKind};
use crate::time::{LogTime, SECOND};
use conclave_text::messages::log_report;
use conclave_text::t;
use std::collections::BTreeSet;

/// The most groups of members with an unconfirmed win that the report lists.
const MAX_UNCONFIRMED_WINS: usize = 2;

impl Reporter<'_> {
    /// Describes the elections from `from` until the leader `next` took over, or until the end of the logs. Leaves out
    /// the election that `next` won.
    pub(super) fn describe_failed_elections(&self, from: LogTime, next: Option<&Tenure>) -> Option<Statement> {
        // Without a term or an election, a peer's report shows only that the leader had taken over by then.
        let first_report =
            |next: &Tenure| (next.reported_by_peers && next.term.is_none()).then_some(next.first_seen.at);
        let until = next.map_or(Some(LogTime::MAX), |next| next.from.or_else(|| first_report(next)))?;
        let events = self.log.events_between(from, until);
        // That failover has its own entry in the timeline.
        let unfinished = self.unfinished_failover().map(|start| start.line);
        let candidacies = |is_pre_vote: bool| -> Vec<&LogEvent> {
            let is_wanted =
                |kind| matches!(kind, LogEventKind::BecameCandidate { pre_vote, .. } if pre_vote == is_pre_vote);
            events
                .iter()
                .filter(|event| is_wanted(event.kind) && !self.was_decided(event) && Some(event.line) != unfinished)
                .collect()
        };
        let (mut failed, mut is_pre_vote) = (candidacies(false), false);
        match next {
            Some(next) => {
                // If the winner's term is unknown, it may be the last one in which anyone ran.
                let winning_term = next.term.or_else(|| failed.iter().filter_map(|event| event.kind.term()).max());
                failed.retain(|event| event.kind.term().is_some() && event.kind.term() < winning_term);
            }
            None if failed.is_empty() => (failed, is_pre_vote) = (candidacies(true), true),
            None => {}
        }
        let (first, last) = (failed.first()?, failed.last()?);
        let candidates: BTreeSet<MemberId> = failed.iter().map(|event| event.member).collect();
        let terms = || failed.iter().filter_map(|event| event.kind.term());
        let terms = terms().min().zip(terms().max());
        let text = match self.names(candidates)[..] {
            [who] if terms.is_none() && !is_pre_vote && failed.len() > 1 => {
                t!("report-failed-election-count", who, count = failed.len())
            }
            ref names => log_report::failed_elections(names, &self.vocab, terms, is_pre_vote),
        };
        let text = if next.is_none() { self.qualify_attempts(text, &failed) } else { text };
        Some(Statement::new(text, [first, last].into_iter().chain(&failed).take(5).map(|event| event.line)))
    }

    /// The sentences on who had no leader and when, on the `cause`, and on what the logs leave open about the others.
    pub(super) fn describe_election_failure(
        &self,
        finding: &Finding,
        attempts: &Attempts,
        until: Option<LogTime>,
        cause: &str,
    ) -> [String; 3] {
        let role = self.vocab.leader;
        let at = self.format_incident_time(finding.at, false);
        let minority = affected_minority(self.log, &self.outages, finding).unwrap_or_default();
        let count = minority.len();
        let is_partial = count > 0;
        let names = self.list(minority);
        let cause = match finding.cause {
            Cause::Unknown => String::new(),
            _ if is_partial && finding.id() == "no_eligible_replica" => {
                t!("diagnosis-likely-cause", cause = t!("diagnosis-cause-ineligible-replica"))
            }
            _ => t!("diagnosis-likely-cause", cause),
        };
        if matches!(finding.cause, Cause::StoreUnreachable(_)) {
            return [t!("diagnosis-store-failed", who = self.name(finding.member), at), cause, String::new()];
        }
        let has_sentinels = self.log.system.has_sentinels;
        let since = if let Attempts::Terms(..) = attempts { finding.at } else { self.log.first };
        let period = match until {
            Some(until) => t!("diagnosis-period", at, until = self.format_time(until)),
            None => t!("diagnosis-period-open", at),
        };
        let headline = match (has_sentinels, is_partial) {
            (true, true) => t!("diagnosis-no-failover-seen", names, count, period),
            (true, false) => t!("diagnosis-no-failover", period),
            _ if until.is_none() && self.log.last - since < SECOND => t!("diagnosis-no-leader-at-end", role, at),
            (false, true) => t!("diagnosis-no-leader-seen", names, count, role, period),
            (false, false) => t!("diagnosis-no-leader", role, period),
        };
        let doubt = if is_partial { t!("diagnosis-minority-view", names, count, role) } else { String::new() };
        [headline, cause, doubt]
    }

    /// Amends or replaces `text`, which calls the candidacies in `attempts` unsuccessful, if the logs end too soon to tell.
    pub(super) fn qualify_attempts(&self, text: String, attempts: &[&LogEvent]) -> String {
        let Some(last) = attempts.last().filter(|last| self.is_pending(last)) else { return text };
        if !attempts.iter().all(|attempt| attempt.kind == last.kind && self.is_pending(attempt)) {
            return format!("{text} {}", t!("report-last-attempt-pending"));
        }
        let names = self.list(attempts.iter().map(|attempt| attempt.member).collect::<BTreeSet<_>>());
        let is_pre_vote = matches!(last.kind, LogEventKind::BecameCandidate { pre_vote: true, .. });
        t!("report-pending-election", names, is_pre_vote, in_term = log_report::in_term(&self.vocab, last.kind.term()))
    }

    /// Whether the logs end within an election timeout of `candidacy`, and no line shows how it ended.
    fn is_pending(&self, candidacy: &LogEvent) -> bool {
        use LogEventKind::{BecameCandidate, BecameFollower, BecameLeader, SawLeader};
        let ends_attempt = |event: &LogEvent| match event.kind {
            // One attempt may take several lines.
            BecameCandidate { .. } => {
                event.kind.term() > candidacy.kind.term() || event.at - candidacy.at > SECOND / 10
            }
            kind => matches!(kind, BecameFollower { .. } | BecameLeader { .. } | SawLeader { .. }),
        };
        let is_later = |event: &&LogEvent| (event.at, event.line) > (candidacy.at, candidacy.line);
        self.timeout().is_some_and(|timeout| self.log.last - candidacy.at < timeout)
            && !self.log.events_of(candidacy.member, candidacy.at).filter(is_later).any(ends_attempt)
            && !self.is_abandoned(candidacy, LogTime::MAX)
    }

    /// Whether the candidate logged by the time `until` that the election or failover that `candidacy` began had failed.
    pub(super) fn is_abandoned(&self, candidacy: &LogEvent, until: LogTime) -> bool {
        use SymptomKind::{ElectionFailed, IneligibleReplica, PromotionTimedOut};
        self.symptoms_since(candidacy.at).take_while(|(event, _)| event.at <= until).any(|(event, symptom)| {
            event.member == candidacy.member
                && (event.at, event.line) > (candidacy.at, candidacy.line)
                && matches!(symptom.kind, ElectionFailed | IneligibleReplica(_) | PromotionTimedOut)
        })
    }

    /// Whether the election that `candidacy` began had a winner that no tenure shows: a sentinel, or a ZooKeeper leader
    /// that no quorum has joined yet or that its follower doesn't name.
    fn was_decided(&self, candidacy: &LogEvent) -> bool {
        let Some(outcome) = self.log.system.election_outcome else { return false };
        let own_events = self.log.events_of(candidacy.member, candidacy.at);
        let mut soon = own_events.take_while(|event| event.at - candidacy.at < TRANSITION_WINDOW);
        if soon.any(|event| is_prospective_win(event.kind)) {
            return true;
        }
        let later = &self.log.symptoms[self.log.symptoms.partition_point(|event| event.at < candidacy.at)..];
        later.iter().take_while(|event| event.at - candidacy.at < TRANSITION_WINDOW).any(|event| {
            event.member == candidacy.member
                && matches!(event.kind, LogEventKind::Symptom(symptom) if symptom.kind == outcome)
        })
    }

    /// Describes members that considered themselves elected, although no line shows that a quorum followed them.
    pub(super) fn describe_unconfirmed_wins(&self) -> Vec<(LogTime, Statement)> {
        let has_served = |win: &LogEvent| {
            let first = self.tenures.partition_point(|tenure| tenure.from < Some(win.at - SLACK));
            let soon = self.tenures[first..].iter().take_while(|tenure| tenure.from < Some(win.at + TRANSITION_WINDOW));
            let earlier = self.tenures[..first].last().filter(|tenure| tenure.until.is_none_or(|until| until > win.at));
            soon.chain(earlier).any(|tenure| tenure.leader == win.member)
        };
        let wins: Vec<&LogEvent> =
            self.log.events.iter().filter(|event| is_prospective_win(event.kind) && !has_served(event)).collect();
        let describe = |wins: &[&LogEvent]| {
            let mut names = self.names(wins.iter().map(|win| win.member).collect::<BTreeSet<MemberId>>());
            names.sort_unstable();
            let text = log_report::unconfirmed_wins(&self.format_time(wins[0].at), &names);
            (wins[0].at, Statement::new(text, wins.iter().map(|win| win.line)))
        };
        let mut rounds = wins.chunk_by(|one, next| next.at - one.at < SLACK);
        let mut statements: Vec<_> = rounds.by_ref().take(MAX_UNCONFIRMED_WINS).map(describe).collect();
        let rest: Vec<&LogEvent> = rounds.map(|round| round[0]).collect();
        if let Some(((_, statement), last)) = statements.last_mut().zip(rest.last()) {
            let text = t!("report-more-unconfirmed-wins", count = rest.len(), at = self.format_time(last.at));
            statement.extend([Statement::new(text, rest.iter().map(|win| win.line))]);
        }
        statements
    }
}

fn is_prospective_win(kind: LogEventKind) -> bool {
    matches!(kind, LogEventKind::BecameLeader { leader_kind: LeaderKind::Prospective, .. })
}
