//! Explains why the periods without a leader lasted as long as they did.

use super::reporter::Reporter;
use super::time_format::format_duration;
use crate::analyze::{Gap, Tenure};
use crate::parse::{LogEventKind, MemberId, StepDownReason};
use crate::time::LogTime;
use conclave_text::messages::log_report;
use conclave_text::t;
use std::collections::BTreeSet;

impl Reporter<'_> {
    /// Describes the leaderless period after the leader tenure at `index`, if it has a known reason or never ends.
    pub(crate) fn describe_gap(&self, index: usize) -> Option<String> {
        let Gap { from, until } = self.gaps[index]?;
        let is_planned = self.successor(index).is_some_and(|next| next.planned);
        let reason = if is_planned { String::new() } else { self.explain_gap(from, until) };
        match until {
            None => Some(t!("report-leaderless-to-end", duration = format_duration(self.log.last - from)) + &reason),
            Some(until) => (!reason.is_empty())
                .then(|| t!("report-leaderless", duration = format_duration(until - from)) + &reason),
        }
    }

    /// A phrase for the report that says how long the cluster had no leader before `tenure` began. Empty if another
    /// sentence already covers that.
    pub(crate) fn describe_preceding_gap(&self, tenure: &Tenure) -> String {
        let ended = tenure.from.and_then(|from| self.tenure_by_gap_end.get(&from).copied());
        let unreported = ended.filter(|&index| self.gap_sentences[index].is_none()).and_then(|index| self.gaps[index]);
        match unreported.map(|gap| gap.from).zip(tenure.from) {
            Some((from, until)) => log_report::leaderless_before(&format_duration(until - from)),
            None => String::new(),
        }
    }

    /// Text that explains why there was no leader from `from` to `end` (`None` means the end of the logs).
    fn explain_gap(&self, from: LogTime, end: Option<LogTime>) -> String {
        let until = end.unwrap_or(self.log.last);
        let events = self.log.events_between(from, until);
        let system = self.log.system;
        if !system.uses_quorum {
            let store_failed = events.iter().any(|event| event.kind == LogEventKind::StoreFailed);
            if let Some((back_at, member)) = self.returning_sentinel(from, until) {
                return log_report::voter_returned(self.name(member), &self.format_time(back_at));
            }
            if let Some(member) = self.failed_lock_holder(from, until) {
                return log_report::lock_holder_failed(self.name(member));
            }
            if store_failed {
                return log_report::store_unreachable(&self.vocab);
            }
            // A leader that steps down or shuts down releases its lock.
            let releases_lock = |kind| matches!(kind, LogEventKind::ShutdownRequested | LogEventKind::SteppedDown(_));
            let has_expired = system.uses_lock && !events.iter().any(|event| releases_lock(event.kind));
            return if has_expired { t!("report-lease-expiry").into() } else { String::new() };
        }
        let mut out = String::new();
        let down =
            |at: LogTime| self.outages.iter().filter(move |outage| outage.covers(at)).map(|outage| outage.member);
        let lacks_quorum = |at: LogTime| self.log.lacks_quorum(down(at), at);
        let mut returns = self.outages.iter().filter_map(|outage| Some((outage.until?, outage.member)));
        let restores_quorum = |at: LogTime| from < at && at <= until && lacks_quorum(at - 1) && !lacks_quorum(at);
        if let Some((back_at, member)) = returns.find(|&(at, _)| restores_quorum(at)) {
            out += &log_report::quorum_restored(self.name(member), &self.format_time(back_at));
        }
        if end.is_none() && lacks_quorum(until) {
            let missing = down(until).filter(|&member| self.log.membership.is_voter(member, until));
            out += &log_report::no_quorum(&self.names(missing));
        }
        let winning_term = self.tenure_starting_at(until).and_then(|tenure| tenure.term);
        let candidacies = events.iter().filter_map(|event| match event.kind {
            LogEventKind::BecameCandidate { term, pre_vote: false } if term != winning_term => {
                Some((event.member, term?))
            }
            _ => None,
        });
        let (candidates, terms): (BTreeSet<MemberId>, BTreeSet<u64>) = candidacies.unzip();
        if let (Some(&first), Some(&last)) = (terms.first(), terms.last()) {
            out += &log_report::failed_elections(&self.names(candidates), &self.vocab, first, last);
        }
        out
    }

    fn tenure_starting_at(&self, at: LogTime) -> Option<&Tenure> {
        let first = self.tenures.partition_point(|tenure| tenure.from < Some(at));
        self.tenures.get(first).filter(|tenure| tenure.from == Some(at))
    }

    /// The next leader, if it already held the lock in this leaderless period but failed to start serving.
    fn failed_lock_holder(&self, from: LogTime, until: LogTime) -> Option<MemberId> {
        let next = self.tenure_starting_at(until)?.leader;
        let is_failure = |kind| {
            matches!(kind, LogEventKind::FatalError { .. } | LogEventKind::SteppedDown(StepDownReason::NeverServed))
        };
        let events = self.log.events_between(from + 1, until - 1);
        events.iter().any(|event| event.member == next && is_failure(event.kind)).then_some(next)
    }

    /// Of the Redis sentinels that voted in this leaderless period, the last to recover before the election, and when.
    fn returning_sentinel(&self, from: LogTime, until: LogTime) -> Option<(LogTime, MemberId)> {
        let events = self.log.events_between(from, until);
        let election_at = events.iter().find(|event| matches!(event.kind, LogEventKind::BecameCandidate { .. }))?.at;
        let votes = events.iter().filter(|event| matches!(event.kind, LogEventKind::Voted { .. }));
        let voters: BTreeSet<MemberId> = votes.map(|event| event.member).collect();
        let back_at = self.outages.iter().filter_map(|outage| Some((outage.until?, outage.member)));
        back_at.filter(|(back_at, member)| from < *back_at && *back_at < election_at && voters.contains(member)).max()
    }
}
