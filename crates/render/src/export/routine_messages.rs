//! Decides which messages a sequence diagram folds, because they only repeat one that it already shows.

use conclave_engine::sim::network::message::{FieldValues, Purpose};
use conclave_engine::sim::{
    Event, EventId, EventKind, FIRST_STORE_KIND, LedgerEntry, MessageRef, Micros, ProcessId, Simulation,
    is_store_rejection,
};
use conclave_text::message_kind;
use std::collections::{BTreeMap, BTreeSet};

/// Messages are identified by the event in which they were sent.
pub(super) struct RoutineMessages {
    /// Whether each message is shown, as far as that has been decided.
    decisions: BTreeMap<EventId, bool>,
    /// The sender, receiver, label and announced values of the routine messages shown since the latest action.
    shown: BTreeSet<(ProcessId, ProcessId, String, Option<FieldValues>)>,
    pub folded_count: usize,
}

impl RoutineMessages {
    /// Requests that the store rejects and the writes in `verdicts` are never folded.
    pub fn new(sim: &dyn Simulation, verdicts: &[LedgerEntry]) -> RoutineMessages {
        let history = sim.history();
        let is_rejection =
            |event: &&Event| matches!(event.kind, EventKind::Sent { message, .. } if is_store_rejection(message.kind));
        let rejected = history.events().filter(is_rejection).filter_map(|reply| request_of(reply.id, sim));
        let harmful = verdicts.iter().filter_map(|write| history.event(write.event)?.cause);
        let decisions = rejected.chain(harmful).map(|sent| (sent, true)).collect();
        RoutineMessages { decisions, shown: BTreeSet::new(), folded_count: 0 }
    }

    /// Shows the next message of every kind again, because an action may have changed what happens to it.
    pub fn reset(&mut self) {
        self.shown.clear();
    }

    /// Whether the diagram shows `message`, which has this `label`. `event` is its sending or its end.
    pub fn shows(&mut self, event: &Event, message: &MessageRef, label: &str, sim: &dyn Simulation) -> bool {
        let sent = if matches!(event.kind, EventKind::Sent { .. }) { Some(event.id) } else { event.cause };
        let sent = sent.unwrap_or(event.id);
        if let Some(&is_shown) = self.decisions.get(&sent) {
            return is_shown;
        }
        let has_purpose = |purpose| message_kind(sim, message.kind).is_some_and(|kind| kind.has_purpose(purpose));
        // Kafka's controller announces a new leader in a routine reply.
        let news = (has_purpose(Purpose::Routine) && has_purpose(Purpose::Election)).then_some(message.values);
        let is_first = self.shown.insert((message.from, message.to, label.to_owned(), news));
        // A reply from the store or a service is shown together with its request.
        let request = request_of(sent, sim).filter(|_| !message.from.is_node() && news.is_none());
        let with_request = request.and_then(|request| self.decisions.get(&request)).copied();
        let is_shown = !is_routine(message, event.at, sim) || with_request.unwrap_or(is_first);
        self.decisions.insert(sent, is_shown);
        self.folded_count += usize::from(!is_shown);
        is_shown
    }
}

/// The message whose delivery caused the message `sent`.
pub(super) fn request_of(sent: EventId, sim: &dyn Simulation) -> Option<EventId> {
    let delivery = sim.history().event(sim.history().event(sent)?.cause?)?;
    delivery.cause.filter(|_| matches!(delivery.kind, EventKind::Delivered { .. }))
}

/// Whether a message is part of normal operation: store traffic, polling, or a leader's renewal of its lease.
fn is_routine(message: &MessageRef, at: Micros, sim: &dyn Simulation) -> bool {
    if message.kind >= FIRST_STORE_KIND {
        return !is_store_rejection(message.kind);
    }
    let Some(kind) = message_kind(sim, message.kind).filter(|kind| !kind.has_purpose(Purpose::Rejection)) else {
        return false;
    };
    let has_entries = kind.fields.iter().zip(message.values).any(|(field, value)| *field == "count" && value > 0);
    let ends = [message.from, message.to];
    let involves_leader = || {
        let mut tenures = sim.facts().tenures().iter();
        tenures.any(|it| ends.contains(&it.process) && it.from < at && it.until.is_none_or(|until| at < until))
    };
    let is_renewal = kind.has_purpose(Purpose::Election) && ends.iter().any(|end| !end.is_node()) && involves_leader();
    kind.has_purpose(Purpose::Routine) && !has_entries || is_renewal
}
