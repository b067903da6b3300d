//! Jumps to the next or previous milestone, such as an election or a fault.

use super::milestones::{Milestone, MilestoneKind};
use super::player::Player;
use crate::sim::{END_OF_TIME, EventId, MINUTE, Micros};

/// How far past the end of the played run to simulate in search of the next milestone (notable event). A lease's lock
/// delay alone can last a minute.
const MAX_LOOKAHEAD: Micros = 2 * MINUTE;

/// A category of milestones (notable events, such as elections) that the user can jump between.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MilestoneFilter {
    /// Matches the timeline events in which a node starts an election.
    Election,
    /// Matches the timeline events in which a node becomes leader or steps down.
    LeaderChange,
    /// Matches scripted or user actions on the timeline, such as a crash, and random process pauses.
    Fault,
    /// Matches the timeline events in which a node or the shared store rejects a request.
    Rejection,
    /// Matches the timeline events in which a log entry is first committed.
    Commit,
    /// Matches timeline events in which a stale leader corrupts the store or an acknowledged write is lost.
    Corruption,
    /// Matches the timeline events in which an invariant is violated.
    Violation,
}

impl MilestoneFilter {
    pub const ALL: [MilestoneFilter; 7] = {
        use MilestoneFilter::*;
        [Election, LeaderChange, Fault, Rejection, Commit, Corruption, Violation]
    };

    pub fn matches(self, kind: MilestoneKind) -> bool {
        match kind {
            MilestoneKind::Election => self == MilestoneFilter::Election,
            MilestoneKind::Leader | MilestoneKind::SteppedDown => self == MilestoneFilter::LeaderChange,
            MilestoneKind::Action(_) | MilestoneKind::Pause => self == MilestoneFilter::Fault,
            MilestoneKind::Rejection | MilestoneKind::UnknownOutcome | MilestoneKind::VoteDenied => {
                self == MilestoneFilter::Rejection
            }
            MilestoneKind::Commit(_) | MilestoneKind::Decision => self == MilestoneFilter::Commit,
            MilestoneKind::Corruption | MilestoneKind::WriteLost => self == MilestoneFilter::Corruption,
            MilestoneKind::Violation(_) => self == MilestoneFilter::Violation,
        }
    }
}

impl Player {
    /// Seeks to the next matching milestone, simulating ahead if needed. Returns false and keeps the current position
    /// if there is none within `MAX_LOOKAHEAD`.
    pub fn seek_next(&mut self, filter: MilestoneFilter) -> bool {
        self.seek_next_where(|kind| filter.matches(kind))
    }

    /// Seeks to the previous matching milestone. Returns false if there is none.
    pub fn seek_previous(&mut self, filter: MilestoneFilter) -> bool {
        self.seek_previous_where(|kind| filter.matches(kind))
    }

    /// Seeks to the next milestone (notable event) other than a denied vote or a commit, simulating ahead if needed.
    /// Returns false if there is none within `MAX_LOOKAHEAD`.
    pub fn next_milestone(&mut self) -> bool {
        self.seek_next_where(|kind| !kind.is_minor())
    }

    /// Seeks to the previous milestone (notable event) other than a denied vote or a commit. Returns false if there is
    /// none.
    pub fn previous_milestone(&mut self) -> bool {
        self.seek_previous_where(|kind| !kind.is_minor())
    }

    fn seek_next_where(&mut self, predicate: impl Fn(MilestoneKind) -> bool) -> bool {
        if let Some(event) = self.first_milestone_from(&predicate, self.simulation.event_count()) {
            self.seek_event(event);
            return true;
        }
        let (current, furthest, step_origin) = (self.moment(), self.furthest, self.step_origin);
        if !self.is_live() {
            self.play_to(furthest.at, |player| player.moment() >= furthest);
        }
        let known_events = self.simulation.event_count();
        let until = self.now().saturating_add(MAX_LOOKAHEAD).min(END_OF_TIME);
        self.play_to(until, |player| player.first_milestone_from(&predicate, known_events).is_some());
        if let Some(event) = self.first_milestone_from(&predicate, known_events) {
            self.seek_event(event);
            return true;
        }
        self.seek_step(current.steps);
        self.simulation.advance_to(current.at);
        self.furthest = furthest;
        self.step_origin = step_origin;
        // Discard the lookahead, which the user never saw.
        self.truncate_indexes(known_events);
        false
    }

    fn seek_previous_where(&mut self, predicate: impl Fn(MilestoneKind) -> bool) -> bool {
        let kernel = self.simulation.kernel();
        let (now, events, last_step) = (self.now(), self.simulation.event_count(), kernel.step_event());
        let is_earlier = |milestone: &&Milestone| {
            predicate(milestone.kind) && (milestone.event < last_step || milestone.event < events && milestone.at < now)
        };
        let milestones = self.milestones.list().iter().chain(self.milestones.minor());
        let Some(event) = milestones.filter(is_earlier).map(|milestone| milestone.event).max() else { return false };
        self.seek_event(event);
        true
    }

    /// ID of the first event, from ID `events` on, that produced a recorded milestone matching `predicate`.
    fn first_milestone_from(&self, predicate: &impl Fn(MilestoneKind) -> bool, events: EventId) -> Option<EventId> {
        let first_in = |list: &[Milestone]| {
            let later = list.iter().rev().take_while(|milestone| milestone.event >= events);
            later.filter(|milestone| predicate(milestone.kind)).map(|milestone| milestone.event).min()
        };
        let (major, minor) = (first_in(self.milestones.list()), first_in(self.milestones.minor()));
        major.into_iter().chain(minor).min()
    }
}
