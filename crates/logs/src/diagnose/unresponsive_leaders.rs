//! Narrows down what happened to a lost leader, using what its peers logged about it.

use super::Evidence;
use super::connections::Explanation;
use super::finding::Cause;
use crate::analyze::{SLACK, TRANSITION_WINDOW};
use crate::line_ref::LineRef;
use crate::parse::{LogEventKind, MemberId, SymptomKind};
use crate::time::{LogTime, SECOND};

/// Messages that were in flight during an election arrive within this time.
const IN_FLIGHT_TIME: LogTime = SECOND / 2;

/// How long followers may take to give up on a leader that has left.
const DEPARTURE_TIME: LogTime = 15 * SECOND;

impl Evidence<'_> {
    /// A more specific explanation than `cause` for the loss of `leader` at the time `at`, if there is one.
    pub(super) fn refine(&self, leader: MemberId, at: LogTime, cause: &Cause) -> Option<Explanation> {
        match cause {
            Cause::Unknown | Cause::Unresponsive | Cause::LeaderDown if let Some(line) = self.departure(leader, at) => {
                Some((Cause::Shutdown, vec![line]))
            }
            Cause::Unknown | Cause::Unresponsive => {
                self.still_running(leader, at).or_else(|| self.master_down(leader, at))
            }
            // Dropped connections only suggest that the leader went down.
            Cause::LeaderDown if !self.log.has_log(leader) => self.still_running(leader, at),
            _ => None,
        }
    }

    /// The line in which a peer learned that `leader` was leaving the cluster, shortly before it was lost.
    fn departure(&self, leader: MemberId, at: LogTime) -> Option<LineRef> {
        let mut symptoms = self.symptoms(at - DEPARTURE_TIME, at + SLACK);
        let (event, _) =
            symptoms.find(|(_, symptom)| (symptom.kind, symptom.peer) == (SymptomKind::PeerLeft, Some(leader)))?;
        let has_returned =
            self.tenures.iter().any(|tenure| tenure.from.is_some_and(|from| event.at < from && from < at));
        (!has_returned).then_some(event.line)
    }

    /// A message that `leader` sent as leader after it was lost, which rules out a crash.
    pub(super) fn still_running(&self, leader: MemberId, at: LogTime) -> Option<Explanation> {
        let later = &self.tenures[self.tenures.partition_point(|tenure| tenure.from <= Some(at))..];
        let soon = later.iter().take_while(|tenure| tenure.from < Some(at + TRANSITION_WINDOW));
        let mut later_tenures = soon.filter(|tenure| tenure.leader == leader && !tenure.resumed);
        let reelected_at = later_tenures.find_map(|tenure| tenure.from);
        let until = reelected_at.unwrap_or(at + TRANSITION_WINDOW);
        let (event, _) = self
            .symptoms(at + IN_FLIGHT_TIME, until)
            .find(|(_, symptom)| matches!(symptom.kind, SymptomKind::StaleLeader(_)) && symptom.peer == Some(leader))?;
        Some((Cause::StillRunning { at: event.at }, vec![event.line]))
    }

    /// The lines in which the sentinels mark `master` as down before they replace it.
    pub(super) fn master_down(&self, master: MemberId, at: LogTime) -> Option<Explanation> {
        let end = at + self.lead_time();
        let mut later = self.log.events_between(at, end).iter();
        let switch = later.find(|event| event.kind == LogEventKind::LeaderChanged { previous: Some(master) });
        let symptoms = || {
            let symptoms = self.symptoms(at - SLACK, switch.map_or(end, |event| event.at));
            symptoms.filter(|(_, symptom)| symptom.peer == Some(master))
        };
        let suspicion = symptoms().find(|(_, symptom)| symptom.kind == SymptomKind::MasterDown);
        let agreement = symptoms().find_map(|(event, symptom)| match symptom.kind {
            SymptomKind::MasterDownAgreed(votes) => Some((event.line, votes)),
            _ => None,
        });
        let (agreement_line, votes) = agreement.unzip();
        let lines: Vec<_> = suspicion.map(|(event, _)| event.line).into_iter().chain(agreement_line).collect();
        let cause = Cause::MasterDown { is_agreed: agreement.is_some(), votes: votes.flatten() };
        (!lines.is_empty()).then_some((cause, lines))
    }
}
