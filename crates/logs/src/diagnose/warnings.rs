//! Explains an excerpt that consists of warnings and shows no leader change.

use super::Evidence;
use super::connections::explain_failures;
use super::finding::{Cause, Finding, Incident};
use crate::parse::{Failure, LogEvent, LogEventKind, MemberId, Quirk, SymptomKind};
use crate::time::{LogTime, SECOND};
use std::collections::BTreeSet;

/// Warnings in a longer log are diagnosed only if they span at least half of it.
pub(super) const MAX_EXCERPT_SPAN: LogTime = 300 * SECOND;

impl Evidence<'_> {
    /// The warnings that could cause a leader change. Empty if the logs show a cluster that starts, elects or follows
    /// a leader normally, or if the warnings are a brief episode in a long log.
    pub(super) fn find_warnings(&self) -> Vec<Finding> {
        let log = self.log;
        let is_incidental = |event: &LogEvent| {
            use LogEventKind::{ActedAsLeader, BecameFollower, FoundPeer, InTerm, KnowsPeer, LostPeer};
            let is_about_peer = matches!(event.kind, FoundPeer { .. } | KnowsPeer { .. } | LostPeer { .. });
            is_about_peer
                || matches!(event.kind, ActedAsLeader | InTerm { .. } | BecameFollower { leader: None, term: None })
        };
        let trouble = || self.symptoms(LogTime::MIN, LogTime::MAX).filter(|(_, symptom)| !symptom.kind.is_background());
        let (Some((first, _)), Some((last, _))) = (trouble().next(), trouble().last()) else { return Vec::new() };
        let span = log.last - log.first;
        let warning =
            |member, at, cause, lines| Finding { incident: Incident::Warning, member, at, cause, lines, leaderless: 0 };
        let symptoms = || self.symptoms(first.at, last.at);
        let expiry = symptoms().find(|(_, symptom)| symptom.kind == SymptomKind::SessionExpired);
        let expiry = expiry.map(|(event, _)| warning(event.member, event.at, Cause::SessionExpired, vec![event.line]));
        // A member's warnings still count if another member's log shows more, unless that is a startup or an election.
        let active: BTreeSet<MemberId> =
            log.events.iter().filter(|event| !is_incidental(event)).map(|event| event.member).collect();
        let is_quiet = |member: &MemberId| !active.contains(member);
        let is_forming =
            log.events.iter().any(|event| event.kind == LogEventKind::Started) || self.has_election_since(log.first);
        if is_forming
            || !log.symptoms.iter().any(|event| is_quiet(&event.member))
            || span > MAX_EXCERPT_SPAN.max(2 * (last.at - first.at))
        {
            // An expired session always takes a broker out of the cluster, so it's never a brief episode.
            return expiry.into_iter().filter(|_| !self.has_election_since(log.first)).collect();
        }
        let mut findings = Vec::new();
        let timeouts = symptoms().filter(|(_, symptom)| symptom.kind == SymptomKind::Store(Failure::Timeout));
        if let Some(expiry) = expiry {
            findings.push(expiry);
        } else if log.system.has(Quirk::UsesSessions)
            && let Some((event, symptom)) = timeouts.max_by_key(|(_, symptom)| symptom.duration)
        {
            findings.push(warning(event.member, event.at, Cause::SessionTimeout(symptom.duration), vec![event.line]));
        }
        for member in log.symptoms.iter().map(|event| event.member).collect::<BTreeSet<_>>() {
            let mut failures = self.failures(member, first.at, last.at, log.last);
            // Errors about a single peer usually mean that it was stopped, which a cluster tolerates.
            let peer_count = failures.keys().flatten().count();
            failures.retain(|peer, &mut (failure, ..)| match peer {
                Some(_) => failure.is_rejection() || peer_count >= 2 && failure != Failure::Refused,
                None => matches!(failure, Failure::ClusterMismatch | Failure::CertificateExpired | Failure::Dns),
            });
            let latest = failures.values().map(|&(_, at, _)| at).max();
            let explained = latest.zip(explain_failures(member, &failures));
            findings.extend(explained.map(|(at, (cause, lines))| warning(member, at, cause, lines)));
        }
        findings.extend(self.long_stalls());
        findings.retain(|finding| is_quiet(&finding.member) || finding.cause == Cause::SessionExpired);
        findings
    }

    /// The long stalls in a short excerpt that shows the start of an election, but no startup and no winner.
    pub(super) fn find_stalled_election(&self) -> Vec<Finding> {
        let log = self.log;
        let has_event = |is_wanted: fn(LogEventKind) -> bool| log.events.iter().any(|event| is_wanted(event.kind));
        let is_open = has_event(|kind| matches!(kind, LogEventKind::BecameCandidate { .. }))
            && !has_event(|kind| kind == LogEventKind::Started)
            && !self.tenures.iter().any(|tenure| tenure.is_elected());
        if is_open && log.last - log.first <= MAX_EXCERPT_SPAN { self.long_stalls().collect() } else { Vec::new() }
    }

    fn long_stalls(&self) -> impl Iterator<Item = Finding> {
        let stalls = self.stalls(self.log.first, self.log.last).into_iter();
        stalls.filter(|stall| stall.is_long).map(|stall| {
            let (member, at, lines) = (stall.member, stall.at, stall.lines.clone());
            Finding { incident: Incident::Warning, member, at, cause: Cause::Stall(stall), lines, leaderless: 0 }
        })
    }
}
