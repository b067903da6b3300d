//! Explains failed connections between a leader that kept its role and its followers.

use super::Evidence;
use super::finding::{Cause, Finding, Incident};
use super::notices::Stated;
use super::warnings::MAX_EXCERPT_SPAN;
use crate::analyze::SLACK;
use crate::parse::{Failure, LogEventKind, MemberId, Notice, SymptomKind};
use crate::time::{LogTime, SECOND};

/// A follower that is unreachable for less time may merely be restarting.
const MIN_FOLLOWER_OUTAGE: LogTime = 5 * SECOND;

impl Evidence<'_> {
    /// A follower's loss of the leader, if connection errors between the two explain it.
    pub(super) fn explain_broken_link(&self) -> Option<Finding> {
        let mut finding = self.explain_contact_loss().or_else(|| self.explain_reported_loss())?;
        let (leader, restored_at) = match finding.incident {
            Incident::ContactLoss { leader, until } => (leader, Some(until)),
            Incident::ReportedLoss { leader } => (leader, None),
            _ => return None,
        };
        let follower = finding.member;
        let until = restored_at.unwrap_or(self.log.last);
        // A follower that resumes from a pause finds at once that its connections have timed out.
        let from = finding.at + SECOND;
        let (outbound, _, line) = self.failures(follower, from, until, from).remove(&Some(leader))?;
        let reverse = self.failures(leader, from, until, from).remove(&Some(follower));
        finding.cause = match reverse {
            Some((inbound, ..)) if [inbound, outbound].into_iter().all(is_packet_loss) => {
                Cause::BrokenLink { follower, leader, outbound, inbound }
            }
            _ if restored_at.is_some() => {
                Cause::Connections { member: follower, failures: vec![(outbound, Some(leader))] }
            }
            // The leader may be down.
            _ => return None,
        };
        finding.lines.push(line);
        finding.lines.extend(reverse.map(|(.., line)| line));
        Some(finding)
    }

    /// The only leader's repeated errors in connecting to followers, in a short log.
    pub(super) fn find_unreachable_follower(&self) -> Option<Finding> {
        let log = self.log;
        let [tenure] = self.tenures else { return None };
        if !log.system.uses_quorum || tenure.until.is_some() || log.last - log.first > MAX_EXCERPT_SPAN {
            return None;
        }
        // The members of a new cluster start one by one.
        let since = tenure.from.map_or(log.first, |from| from + SLACK);
        let peers = self.failures(tenure.leader, since, log.last, since).into_keys().flatten();
        let outages = peers.filter_map(|peer| self.follower_outage(tenure.leader, peer, since));
        let combined = outages.reduce(|mut all, other| {
            if other.notice == all.notice && other.first <= all.last && all.first <= other.last {
                all.first = all.first.max(other.first);
                all.recovered_at = all.recovered_at.zip(other.recovered_at).map(|(one, other)| one.max(other));
                all.peers.extend(other.peers);
                all.lines.extend(other.lines);
            }
            all
        });
        combined.map(Stated::into_finding)
    }

    fn follower_outage(&self, leader: MemberId, peer: MemberId, since: LogTime) -> Option<Stated> {
        let log = self.log;
        let (failure, last, last_line) = self.failures(leader, since, log.last, since).remove(&Some(peer))?;
        let (first, _) = self.symptoms(since, last).find(|(event, symptom)| {
            let is_error = matches!(symptom.kind, SymptomKind::Connection(_) | SymptomKind::NoContact);
            is_error && event.member == leader && symptom.peer == Some(peer)
        })?;
        let recovery = log
            .events_of(leader, first.at + 1)
            .filter(|event| match event.kind {
                LogEventKind::FoundPeer { peer: other } | LogEventKind::RefusedVote { candidate: other, .. } => {
                    other == peer
                }
                _ => false,
            })
            .find(|event| event.at > last - SLACK);
        // The timeline covers a follower that was down and came back.
        let is_restart = !is_packet_loss(failure) && (recovery.is_some() || log.has_log(peer));
        let recovered_at = recovery.map(|event| event.at);
        if is_restart || recovery.is_none() && last - first.at < MIN_FOLLOWER_OUTAGE {
            return None;
        }
        let lines = [first.line, last_line].into_iter().chain(recovery.map(|event| event.line)).collect();
        let stated = Stated::lasting(Notice::FollowerUnreachable(failure), leader, Some(peer), first.at..=last, lines);
        Some(Stated { recovered_at, ..stated })
    }
}

fn is_packet_loss(failure: Failure) -> bool {
    matches!(failure, Failure::Timeout | Failure::NoRoute)
}
