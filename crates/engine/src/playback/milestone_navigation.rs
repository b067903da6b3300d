//! Finds the next or previous milestone, such as an election or a fault.

use super::milestones::{Milestone, MilestoneKind, Milestones};
use super::player::{Moment, Player};
use super::scout::Scout;
use super::slices::{Allowance, Progress, percent};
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

/// A search for a milestone, which leaves the player where it is.
pub struct MilestoneSearch {
    filter: Option<MilestoneFilter>,
    /// The milestone's event, if the run has been played that far.
    found: Option<EventId>,
    lookahead: Option<Lookahead>,
}

/// The part of the run that hasn't been played yet.
struct Lookahead {
    scout: Scout,
    milestones: Milestones,
    first_event: EventId,
    from: Micros,
}

impl Player {
    /// Begins a search for the next or the previous milestone that matches `filter`. Without a filter, denied votes and
    /// commits don't count.
    pub fn find_milestone(&mut self, filter: Option<MilestoneFilter>, is_forward: bool) -> MilestoneSearch {
        if !is_forward {
            return MilestoneSearch { filter, found: self.previous_milestone(filter), lookahead: None };
        }
        let first_event = self.simulation.event_count();
        let found = first_milestone_from(&self.milestones, filter, first_event);
        let lookahead = found.is_none().then(|| Lookahead {
            scout: self.scout(self.furthest),
            milestones: self.milestones.clone(),
            first_event,
            from: self.furthest.at,
        });
        MilestoneSearch { filter, found, lookahead }
    }

    fn previous_milestone(&self, filter: Option<MilestoneFilter>) -> Option<EventId> {
        let kernel = self.simulation.kernel();
        let (now, events, last_step) = (self.now(), self.simulation.event_count(), kernel.step_event());
        let is_earlier =
            |milestone: &&Milestone| milestone.event < last_step || milestone.event < events && milestone.at < now;
        let milestones = self.milestones.list().iter().chain(self.milestones.minor());
        milestones.filter(|it| is_wanted(it, filter)).filter(is_earlier).map(|milestone| milestone.event).max()
    }
}

impl MilestoneSearch {
    /// Searches until the `allowance` is spent. The result is the milestone's event, or `None` if there is none within
    /// `MAX_LOOKAHEAD`.
    pub fn resume(&mut self, allowance: &mut Allowance) -> Progress<Option<EventId>> {
        let Some(Lookahead { scout, milestones, first_event, from }) = &mut self.lookahead else {
            return Progress::Break(self.found);
        };
        let end = Moment { at: from.saturating_add(MAX_LOOKAHEAD).min(END_OF_TIME), steps: u64::MAX };
        while !allowance.is_spent() {
            let Some(changes) = scout.step_within(end, allowance) else { return Progress::Break(None) };
            milestones.update(scout.sim(), changes.verdicts);
            if let Some(event) = first_milestone_from(milestones, self.filter, *first_event) {
                return Progress::Break(Some(event));
            }
            *first_event = scout.sim().event_count().max(*first_event);
        }
        Progress::Continue(percent(*from, scout.sim().now(), end.at))
    }
}

fn is_wanted(milestone: &Milestone, filter: Option<MilestoneFilter>) -> bool {
    filter.map_or(!milestone.kind.is_minor(), |filter| filter.matches(milestone.kind))
}

/// ID of the first event, from ID `events` on, that produced one of the `milestones` and matches `filter`.
fn first_milestone_from(milestones: &Milestones, filter: Option<MilestoneFilter>, events: EventId) -> Option<EventId> {
    let first_in = |list: &[Milestone]| {
        let later = list.iter().rev().take_while(|milestone| milestone.event >= events);
        later.filter(|milestone| is_wanted(milestone, filter)).map(|milestone| milestone.event).min()
    };
    first_in(milestones.list()).into_iter().chain(first_in(milestones.minor())).min()
}
