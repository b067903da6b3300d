//! The state of each process over time, and the intervals with more than one leader.

use crate::sim::cluster::term_and_role::{Role, RoleState, Term};
use crate::sim::{Event, EventId, EventKind, Micros, Simulation};

/// Maximum number of state changes kept in one process's timeline row. At this limit, the oldest half is evicted.
const MAX_SPANS: usize = 16_384;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LaneState {
    Up,
    Candidate,
    Leader,
    /// The process is frozen, as in a GC pause, but keeps its role.
    Paused,
    Down,
}

/// A period on the timeline in which a process stays in one state. It lasts from `event` until the process's next span.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Span {
    pub event: EventId,
    pub at: Micros,
    pub state: LaneState,
    /// The role that the process believes it has, even while paused.
    pub role: Role,
    /// The process's term if it is a leader or a candidate, and `None` for a follower.
    pub term: Option<Term>,
    /// In a protocol without terms, the number of the tenure that a leader holds or a candidate competes for.
    pub tenure: Option<Term>,
    /// Translation key of the protocol's own name for the role. Empty for a follower.
    pub title: &'static str,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub struct Lanes {
    lanes: Vec<Vec<Span>>,
    /// The event and time at which the cluster began (`true`) or ceased (`false`) to have more than one leader.
    multi_leader: Vec<(EventId, Micros, bool)>,
}

impl Lanes {
    /// Builds the timeline rows from each process's state spans and the times at which multiple leaders began or ceased
    /// to exist, both in chronological order.
    pub fn new(lanes: Vec<Vec<Span>>, multi_leader: Vec<(EventId, Micros, bool)>) -> Lanes {
        Lanes { lanes, multi_leader }
    }

    /// The state spans of the process at index `slot`, in chronological order. Before the first, the process had not
    /// started.
    pub fn spans(&self, slot: usize) -> &[Span] {
        self.lanes.get(slot).map_or(&[], Vec::as_slice)
    }

    /// The state spans of the process at index `slot` that overlap the time from `from` to `until`.
    pub fn within(&self, slot: usize, from: Micros, until: Micros) -> &[Span] {
        let spans = self.spans(slot);
        let first = spans.partition_point(|span| span.at <= from).saturating_sub(1);
        let end = spans.partition_point(|span| span.at <= until);
        &spans[first.min(end)..end]
    }

    /// Copies the timeline rows for a time range, omitting state spans too short to draw: those that end within
    /// `resolution` of the previous visible one.
    pub fn downsample(&self, (from, until): (Micros, Micros), resolution: Micros) -> Lanes {
        let lane = |slot: usize| {
            let spans = self.within(slot, from, until);
            let mut last_end = None;
            let is_visible = |&(index, _): &(usize, &Span)| {
                let end = spans.get(index + 1).map_or(Micros::MAX, |next| next.at);
                let is_visible = last_end.is_none_or(|last_end| end - last_end >= resolution);
                last_end = if is_visible { Some(end) } else { last_end };
                is_visible
            };
            spans.iter().enumerate().filter(is_visible).map(|(_, span)| *span).collect()
        };
        Lanes { lanes: (0..self.lanes.len()).map(lane).collect(), multi_leader: self.multi_leader.clone() }
    }

    /// The (start, end) of each interval with multiple leaders, in order. The last one may still be open.
    pub fn multi_leader_intervals(&self) -> impl Iterator<Item = (Micros, Option<Micros>)> + '_ {
        let starts = self.multi_leader.iter().enumerate().filter(|(_, change)| change.2);
        starts.map(|(index, change)| (change.1, self.multi_leader.get(index + 1).map(|end| end.1)))
    }

    pub(super) fn ensure_slots(&mut self, slots: usize) {
        if self.lanes.len() < slots {
            self.lanes.resize(slots, Vec::new());
        }
    }

    pub(super) fn record(&mut self, sim: &dyn Simulation, event: &Event) {
        let slot = sim.topology().slot(event.process);
        let Some(lane) = self.lanes.get_mut(slot) else { return };
        let before = lane.last().map_or((Role::Follower, None, ""), |span| (span.role, span.term, span.title));
        let (state, (role, term, title)) = match event.kind {
            EventKind::Started { .. } => (LaneState::Up, (Role::Follower, None, "")),
            EventKind::Crashed => (LaneState::Down, (Role::Follower, None, "")),
            EventKind::Paused { .. } => (LaneState::Paused, before),
            EventKind::Resumed { .. } => (state_for_role(before.0), before),
            EventKind::RoleChanged(role_state) => (state_for_role(role_state.role), displayed_role(&role_state)),
            _ => return,
        };
        let tenure = match event.kind {
            _ if role == Role::Follower || sim.has_terms() => None,
            EventKind::RoleChanged(role_state) => sim.facts().tenure_number(event.process, role_state),
            _ => lane.last().and_then(|span| span.tenure),
        };
        let span = Span { event: event.id, at: event.at, state, role, term, tenure, title };
        if lane.last().is_some_and(|last| Span { event: span.event, at: span.at, ..*last } == span) {
            return;
        }
        if lane.len() >= MAX_SPANS {
            lane.drain(..MAX_SPANS / 2);
        }
        lane.push(span);
        // The timeline keeps these intervals itself, because it also shows what follows a rewound position.
        let has_multiple = sim.facts().has_rival_claims();
        if self.multi_leader.last().map_or(has_multiple, |last| last.2 != has_multiple) {
            self.multi_leader.push((event.id, event.at, has_multiple));
        }
    }

    pub(super) fn truncate(&mut self, event: EventId) {
        for lane in &mut self.lanes {
            lane.truncate(lane.partition_point(|span| span.event < event));
        }
        self.multi_leader.truncate(self.multi_leader.partition_point(|change| change.0 < event));
    }
}

/// The role, term and role label to draw on the timeline. Followers get no term or label, so they all look the same.
fn displayed_role(role_state: &RoleState) -> (Role, Option<Term>, &'static str) {
    match role_state.role {
        Role::Follower => (Role::Follower, None, ""),
        role => (role, role_state.term, role_state.label_id),
    }
}

fn state_for_role(role: Role) -> LaneState {
    match role {
        Role::Follower => LaneState::Up,
        Role::Candidate => LaneState::Candidate,
        Role::Leader => LaneState::Leader,
    }
}
