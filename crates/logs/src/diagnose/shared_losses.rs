//! Finds followers that lost their leader together, in logs that don't show that leader's tenure ending.

use super::Evidence;
use super::finding::{Cause, Finding, Incident};
use crate::analyze::{SLACK, TRANSITION_WINDOW};
use crate::parse::{LeaderKind, LogEvent, LogEventKind as Kind, MemberId, Quirk};
use crate::time::LogTime;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SharedLoss {
    pub followers: Vec<MemberId>,
    /// The time from the first follower's loss to the last one's.
    pub spread: LogTime,
    /// The only member that then won an election, and when.
    pub successor: Option<(MemberId, LogTime)>,
    /// Whether a line shows that the successor had a quorum.
    pub is_confirmed: bool,
}

impl Evidence<'_> {
    /// A finding for the first such loss that precedes every known leader.
    pub(super) fn explain_shared_loss(&self) -> Option<Finding> {
        let log = self.log;
        let until = self.tenures.iter().map(|tenure| tenure.first_seen.at).min().unwrap_or(log.last);
        // A loss can also be dated back by a timeout, in which case no line has its time.
        let is_loss = |event: &&LogEvent| {
            matches!(event.kind, Kind::LostLeader { leader: None, .. })
                && log.line_at(event.member, event.at).is_some()
                && !self.has_just_started(event)
        };
        let mut losses = log
            .events_between(log.first, until)
            .iter()
            .filter(is_loss)
            .filter(|_| log.system.has(Quirk::FollowsUnnamedLeader));
        let losses = losses.find_map(|first| {
            let mut together = vec![first];
            for loss in log.events_between(first.at, first.at + SLACK).iter().filter(is_loss) {
                if together.iter().all(|other| !log.aliases.may_be_same(other.member, loss.member)) {
                    together.push(loss);
                }
            }
            (together.len() > 1).then_some(together)
        })?;
        let (first, last) = (losses.first()?, losses.last()?);
        let wins = || {
            log.events_between(first.at, last.at + TRANSITION_WINDOW)
                .iter()
                .filter(|event| matches!(event.kind, Kind::BecameLeader { .. }))
        };
        let confirmed =
            wins().find(|win| matches!(win.kind, Kind::BecameLeader { leader_kind: LeaderKind::Elected, .. }));
        let has_given_up = |win: &LogEvent| {
            let mut later =
                log.events_of(win.member, win.at + 1).take_while(|event| event.at < win.at + TRANSITION_WINDOW);
            later.any(|event| {
                matches!(event.kind, Kind::BecameFollower { .. } | Kind::BecameCandidate { .. } | Kind::SteppedDown(_))
            })
        };
        let win = confirmed.or_else(|| wins().next().filter(|win| wins().count() == 1 && !has_given_up(win)));
        let loss = SharedLoss {
            followers: losses.iter().map(|loss| loss.member).collect(),
            spread: last.at - first.at,
            successor: win.map(|win| (win.member, win.at)),
            is_confirmed: confirmed.is_some(),
        };
        Some(Finding {
            incident: Incident::SharedLoss(loss),
            member: first.member,
            at: first.at,
            cause: Cause::Unresponsive,
            lines: losses.iter().copied().chain(win).map(|event| event.line).collect(),
            leaderless: win.map_or(log.last, |win| win.at) - first.at,
        })
    }
}
