//! Describes the voters that answered a failing candidate and turned it down.

use super::reporter::Reporter;
use super::statement::Statement;
use crate::diagnose::{Attempts, Cause, Finding, Incident};
use crate::parse::{LogEventKind, RefusalReason, SymptomKind};
use conclave_text::t;
use std::collections::BTreeMap;

impl Reporter<'_> {
    /// Names the voters that rejected the candidate in `finding`, according to its log or their own, and the possible
    /// reasons.
    pub(super) fn describe_rejected_votes(&self, finding: &Finding) -> Option<Statement> {
        let Incident::FailedElections { attempts, until } = &finding.incident else { return None };
        if !self.log.system.uses_quorum || matches!(attempts, Attempts::Witnessed { .. }) {
            return None;
        }
        let until = until.unwrap_or(self.log.last);
        let mut rejections = BTreeMap::new();
        for event in self.log.events_between(finding.at, until) {
            if let LogEventKind::RefusedVote { candidate, reason: RefusalReason::VotedOrBehind, .. } = event.kind
                && candidate == finding.member
            {
                rejections.insert(event.member, event.line);
            }
        }
        let mut last_term = None;
        for (event, symptom) in self.symptoms_since(finding.at).take_while(|(event, _)| event.at <= until) {
            if let (SymptomKind::VoteRejected(term), Some(voter)) = (symptom.kind, symptom.peer)
                && event.member == finding.member
            {
                rejections.entry(voter).or_insert(event.line);
                last_term = term;
            }
        }
        // A voter that was unreachable answers the delayed requests once the partition heals.
        if let Cause::Connections { failures, .. } = &finding.cause {
            rejections.retain(|&voter, _| failures.iter().all(|&(_, peer)| peer != Some(voter)));
        }
        let (names, count) = (self.list(rejections.keys().copied()), rejections.len());
        let mut statement = Statement::new(t!("diagnosis-votes-rejected", names, count), rejections.into_values());
        statement.extend(last_term.map(|number| Statement::new(t!("diagnosis-last-log-term", number), [])));
        (count > 0).then_some(statement)
    }
}
