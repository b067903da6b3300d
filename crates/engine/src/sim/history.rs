//! A bounded log of a run's events. The player recomputes evicted events from a checkpoint on demand.

use super::event::{Event, EventId, EventKind, MessageRef};
use super::faults::descriptions::FieldRef;
use super::faults::{Fault, Initiator};
use super::rule::{Reason, Rule};
use super::time::Micros;
use super::{MessageSelector, ProcessId, Simulation, Target};
use std::collections::VecDeque;

/// Default number of events that a history retains.
pub const DEFAULT_CAPACITY: usize = 32_768;

/// A record of an action, such as a crash or a client write, that the script or the user injected.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Action {
    pub at: Micros,
    pub initiator: Initiator,
    pub fault: Fault,
    /// The process that the action was applied to, after resolving a role such as `leader`.
    pub target: Option<ProcessId>,
}

impl Action {
    /// Whether the action was applied to `process`, alone or as part of its region.
    pub fn applies_to(&self, process: ProcessId) -> bool {
        self.target == Some(process) || self.fault.target().is_some_and(|target| target.is_region_of(process))
    }

    /// Replaces the roles that `target` doesn't cover, such as a link's far end, with the nodes that hold them now.
    /// An action on every matching message keeps its roles, because it follows them from node to node.
    pub(super) fn with_roles_resolved(&self, sim: &dyn Simulation) -> Action {
        let resolve = |target: &mut Target| *target = sim.resolve(*target).map_or(*target, Target::Process);
        let mut action = self.clone();
        for field in action.fault.describe().fields {
            match field.value {
                FieldRef::Endpoints(from, to, _) => {
                    resolve(to);
                    if sim.resolve(*from) != sim.resolve(*to) {
                        resolve(from);
                    }
                }
                FieldRef::Successor(Some(to)) => resolve(to),
                FieldRef::Groups(groups) => groups.iter_mut().flatten().for_each(resolve),
                FieldRef::Messages(MessageSelector::Matching { from, to, .. }, _) => {
                    from.iter_mut().chain(to).for_each(resolve)
                }
                _ => {}
            }
        }
        action
    }
}

#[derive(Clone, Debug, Default)]
pub struct History {
    events: VecDeque<Event>,
    first: EventId,
    capacity: usize,
    /// Every action (injected fault, repair or client request) in the run, in order.
    pub actions: Vec<Action>,
    digest: u64,
}

impl History {
    pub fn new(capacity: usize) -> History {
        History { capacity, digest: 0xcbf2_9ce4_8422_2325, ..History::default() }
    }

    pub(crate) fn is_enabled(&self) -> bool {
        self.capacity > 0
    }

    pub(crate) fn capacity(&self) -> usize {
        self.capacity
    }

    /// ID of the oldest retained event.
    pub fn first(&self) -> EventId {
        self.first
    }

    /// One past the ID of the newest event.
    pub fn end(&self) -> EventId {
        self.first + self.events.len() as u64
    }

    pub fn event(&self, id: EventId) -> Option<&Event> {
        let index = id.checked_sub(self.first)?;
        self.events.get(usize::try_from(index).ok()?)
    }

    /// The retained events, oldest first.
    pub fn events(&self) -> impl DoubleEndedIterator<Item = &Event> + ExactSizeIterator {
        self.events.iter()
    }

    /// A hash of the event sequence, used to check that two runs are identical.
    pub fn digest(&self) -> u64 {
        self.digest
    }

    #[inline(always)]
    pub(super) fn push(&mut self, event: Event) {
        if self.events.is_empty() {
            self.first = event.id;
        } else if self.events.len() == self.capacity {
            self.events.pop_front();
            self.first += 1;
        }
        let fold = |hash: u64, part: u64| (hash ^ part).wrapping_mul(0x0000_0100_0000_01b3).rotate_left(23);
        let (kind, detail) = digest_parts(&event.kind);
        self.digest = fold(fold(fold(self.digest, event.at), u64::from(event.process.code()) << 8 | kind), detail);
        self.events.push_back(event);
    }

    #[inline]
    pub(super) fn set_rule(&mut self, id: EventId, rule: Rule) {
        if let Some(event) = self.event_mut(id) {
            event.rule = Some(rule);
        }
    }

    pub(super) fn set_reason(&mut self, id: EventId, reason: Reason) {
        if let Some(event) = self.event_mut(id) {
            event.reason = Some(reason);
        }
    }

    #[inline]
    fn event_mut(&mut self, id: EventId) -> Option<&mut Event> {
        let index = id.checked_sub(self.first)?;
        self.events.get_mut(usize::try_from(index).ok()?)
    }

    /// Rewinds the history: discards events from `end` onward and all but the first `action_count` actions. `digest` is
    /// the hash that the event sequence had at that point.
    pub(crate) fn rewind(&mut self, end: EventId, action_count: usize, digest: u64) {
        self.events.truncate(usize::try_from(end.saturating_sub(self.first)).unwrap_or(usize::MAX));
        self.first = self.first.min(end);
        self.actions.truncate(action_count);
        self.digest = digest;
    }
}

/// A number for the event's kind and a hash of its content, which are folded into the hash of the whole history.
#[inline(always)]
fn digest_parts(kind: &EventKind) -> (u64, u64) {
    match kind {
        EventKind::Started { incarnation } => (1, u64::from(*incarnation)),
        EventKind::Crashed => (2, 0),
        EventKind::Wiped => (3, 0),
        EventKind::Paused { .. } => (4, 0),
        EventKind::Resumed { timers_first } => (5, u64::from(*timers_first)),
        EventKind::Sent { message, arrives_at, .. } => (6, hash_message(message) ^ arrives_at.unwrap_or(0) << 20),
        EventKind::Delivered { message } => (7, hash_message(message)),
        EventKind::Queued { message } => (8, hash_message(message)),
        EventKind::Lost { message, .. } => (9, hash_message(message)),
        EventKind::TimerFired { timer } => (10, u64::from(*timer)),
        EventKind::Persisted { write_id } => (11, u64::from(*write_id)),
        EventKind::LinkChanged { peer, up } => (12, u64::from(peer.code()) << 1 | u64::from(*up)),
        EventKind::RoleChanged(state) => (13, (state.role as u64) << 48 ^ state.term.map_or(0, |term| term.number)),
        &EventKind::Note(note) => {
            let [first, second, _] = note.numbers();
            (14, first ^ second << 24)
        }
        EventKind::ClientRequest { id, .. } => (15, u64::from(*id)),
        EventKind::ClientResponse { id, .. } => (16, u64::from(*id)),
        EventKind::Action { index } => (17, u64::from(*index)),
        EventKind::ActionFailed => (18, 0),
        EventKind::StoreApplied => (20, 0),
        EventKind::WriteLost { id, .. } => (21, u64::from(*id)),
        EventKind::WriteRecovered { id, .. } => (22, u64::from(*id)),
        EventKind::WorkloadStep { number, .. } => (19, *number),
    }
}

fn hash_message(message: &MessageRef) -> u64 {
    let [a, b, ..] = message.values;
    u64::from(message.kind) << 56 ^ u64::from(message.to.code()) << 40 ^ u64::from(message.nth) << 16 ^ a ^ b << 32
}
