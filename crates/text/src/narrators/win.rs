//! Finds the latest election win in a run's history, and the events that led to it.

use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::{Event, EventId, EventKind, Fault, MessageRef, Micros, ProcessId, Simulation};

/// The moment at which the latest leader took over.
pub(super) struct Win<'a> {
    pub sim: &'a dyn Simulation,
    pub node: ProcessId,
    pub term: Option<Term>,
    /// The event in which `node` became leader.
    pub event: &'a Event,
    /// The previous leader, if there was one.
    pub predecessor: Option<ProcessId>,
    /// When the previous leader took over, or 0.
    pub since: Micros,
}

impl<'a> Win<'a> {
    /// The latest election win. `None` if a rule has been disabled, or if an action other than a client request has
    /// followed the win.
    pub fn latest(sim: &'a dyn Simulation) -> Option<Win<'a>> {
        let (tenure, earlier) = sim.facts().tenures().split_last()?;
        let history = sim.history();
        let is_request = |fault: &Fault| matches!(fault, Fault::Write(..) | Fault::Read(..));
        let last_action = history.actions.iter().rposition(|action| !is_request(&action.fault));
        if sim.disabled_rules() != 0 || last_action.is_some_and(|index| history.actions[index].at > tenure.from) {
            return None;
        }
        let mut events = (history.first()..first_event_after(sim, tenure.from)).rev().map_while(|id| history.event(id));
        // An action at the same instant may have come before or after the win.
        let event = events.find(|event| match event.kind {
            EventKind::Action { index } => last_action == Some(index as usize),
            EventKind::RoleChanged(state) => state.role == Role::Leader && event.process == tenure.process,
            _ => false,
        })?;
        matches!(event.kind, EventKind::RoleChanged(_)).then(|| Win {
            sim,
            node: tenure.process,
            term: tenure.term,
            event,
            predecessor: earlier.last().map(|previous| previous.process),
            since: earlier.last().map_or(0, |previous| previous.from),
        })
    }

    /// The retained events between the previous win and this one, newest first.
    pub fn earlier_events(&self) -> impl Iterator<Item = &'a Event> + use<'a> {
        let (history, since) = (self.sim.history(), self.since);
        (0..self.event.id).rev().map_while(move |id| history.event(id).filter(|event| event.at >= since))
    }

    pub fn cause_of(&self, event: &Event) -> Option<&'a Event> {
        self.sim.history().event(event.cause?)
    }

    /// The message that `event` delivers, if it is of the kind with this id.
    pub fn delivered(&self, event: &Event, kind: &str) -> Option<MessageRef> {
        let EventKind::Delivered { message } = event.kind else { return None };
        self.is_kind(&message, kind).then_some(message)
    }

    /// The message that `event` sends, if it is of the kind with this id.
    pub fn sent(&self, event: &Event, kind: &str) -> Option<MessageRef> {
        let EventKind::Sent { message, .. } = event.kind else { return None };
        self.is_kind(&message, kind).then_some(message)
    }

    fn is_kind(&self, message: &MessageRef, kind: &str) -> bool {
        self.sim.message_kinds().get(usize::from(message.kind)).is_some_and(|known| known.id == kind)
    }

    /// Whether `event` is the expiry of the timer with this id.
    pub fn is_timeout(&self, event: &Event, id: &str) -> bool {
        matches!(event.kind, EventKind::TimerFired { timer } if self.sim.timer_names().get(usize::from(timer)) == Some(&id))
    }

    /// The nodes with a higher ID than the winner's, and whether all of them are down.
    pub fn higher_nodes(&self) -> (Vec<ProcessId>, bool) {
        let higher: Vec<ProcessId> =
            self.sim.topology().nodes().filter(|&node| self.sim.labels().ids.is_higher(node, self.node)).collect();
        let all_down = higher.iter().all(|&node| self.sim.node(node).is_down());
        (higher, all_down)
    }
}

/// The ID of the first retained event later than `at`, or else the end of the history.
fn first_event_after(sim: &dyn Simulation, at: Micros) -> EventId {
    let history = sim.history();
    let (mut low, mut high) = (history.first(), history.end());
    while low < high {
        let middle = low.midpoint(high);
        if history.event(middle).is_some_and(|event| event.at <= at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    low
}
