//! Sends messages and tracks them until they are delivered or lost.

use super::delay_and_loss::Delivery;
use super::message::{FieldValues, Shape};
use super::tcp::MIN_RTO;
use crate::sim::cluster::term_and_role::Term;
use crate::sim::event_queue::{QueueEntry, QueueItem};
use crate::sim::journal::Culprit;
use crate::sim::protocol::Transport;
use crate::sim::{
    CompactSort, END_OF_TIME, EventId, EventKind, FIRST_STORE_KIND, HOUR, Kernel, LossReason, MessageId, MessageRef,
    Micros, ProcessId, STORE_KINDS, Target,
};

/// A message that has been sent, with its timing and without its payload.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Flight {
    pub message: MessageRef,
    pub shape: Shape,
    pub term: Option<Term>,
    pub sent_at: Micros,
    /// Later than `sent_at` if the message was stalled before it left.
    pub departed_at: Micros,
    /// The scheduled arrival time, even if the message is lost. `END_OF_TIME` while it is stalled.
    pub arrives_at: Micros,
    pub sent_event: EventId,
    /// When the message was lost, which may be before `arrives_at`. Equals `sent_at` as long as it isn't lost.
    pub lost_at: Micros,
    pub state: FlightState,
    pub transport: Transport,
    /// Entries in the event queue with a lower sequence number are from before the arrival was moved.
    pub(crate) min_sequence: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FlightState {
    InFlight,
    /// The message is held until its link heals or TCP retransmits it.
    Stalled,
    /// The message has arrived and is waiting in a paused process's inbox.
    InInbox,
    Lost(LossReason),
    /// An unused entry in the simulator's table of messages. The read interface never returns one.
    Free,
}

/// How many messages of one kind were sent, delivered and lost.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct MessageCounts {
    pub sent: u64,
    pub delivered: u64,
    pub lost: u64,
}

/// Delay and loss between nodes during the current step or action. Used to check the assumptions of protocols that need
/// bounded delays.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Disruption {
    /// Whether an injected action, rather than the protocol, started the current simulation step.
    pub from_action: bool,
    /// The longest one-way delay of any message so far, including messages that are still in flight.
    pub max_latency: Micros,
    /// Whether a message was lost for a reason other than its receiver being down.
    pub message_lost: bool,
}

/// Drops matching messages as they are sent.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DropFilter {
    pub action: Culprit,
    pub kind: Option<u8>,
    pub from: Option<Target>,
    pub to: Option<Target>,
    /// Whether the filter drops only the next matching message instead of every one.
    pub once: bool,
}

/// Delays matching messages as they are sent.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DelayFilter {
    pub action: Culprit,
    pub kind: Option<u8>,
    pub from: Option<Target>,
    pub to: Option<Target>,
    pub delay: Micros,
}

/// Number of lost messages retained for rendering.
const MAX_RECENTLY_LOST: usize = 32;

impl Kernel {
    /// The number of undelivered messages, less as many as TCP's backlogs could account for.
    pub(crate) fn undelivered_count(&self) -> usize {
        (self.flights.len() - self.free_flights.len()).saturating_sub(self.network.peak_backlog)
    }

    /// Sends a message and returns its indexes in `flights`, under which the caller stores the payload: none if the
    /// message is lost, two if it is duplicated.
    #[allow(clippy::too_many_arguments)]
    pub(crate) fn send(
        &mut self,
        from: ProcessId,
        to: ProcessId,
        kind: u8,
        shape: Shape,
        term: Option<Term>,
        values: FieldValues,
        transport: Transport,
    ) -> [Option<u32>; 2] {
        let extra_delay = if self.delay_filters.is_empty() {
            0
        } else {
            self.injected_delay(&MessageRef { from, to, nth: 0, kind, values })
        };
        let is_tcp = self.network.uses_tcp(from, to);
        let overflows = is_tcp && !self.admit_to_tcp(from, to);
        let (delivery, nth) = self.network.plan_delivery(from, to, transport, self.now.saturating_add(extra_delay));
        // Without TCP, a cut connection can't be reset, so its messages can't be dropped.
        let may_drop = !self.drop_filters.is_empty() && (is_tcp || delivery != Delivery::Stalled);
        let filter = if may_drop { self.drop_filter_for(&MessageRef { from, to, nth, kind, values }) } else { None };
        let delivery = if filter.is_some() {
            Delivery::Lost(LossReason::Dropped)
        } else if overflows {
            Delivery::Lost(LossReason::ConnectionReset)
        } else {
            delivery
        };
        let message = MessageRef { from, to, nth, kind, values };
        self.message_counts_mut(kind).sent += 1;
        self.changes.network = true;
        let (arrives_at, loss) = match delivery {
            Delivery::Arrives(at) | Delivery::Resent(at) | Delivery::Duplicated(at, _) => (Some(at), None),
            Delivery::Lost(reason) => (None, Some(reason)),
            Delivery::Stalled => (None, None),
        };
        if let Delivery::Duplicated(_, duplicate_at) = delivery {
            self.note_latency(&message, duplicate_at - self.now);
        } else if let Delivery::Resent(at) = delivery {
            self.journal_resend(from, to, MIN_RTO, at);
        }
        match arrives_at {
            Some(at) => self.note_latency(&message, at - self.now),
            // The message is only late, but nothing bounds its delay.
            None if is_tcp && loss.is_none() => self.note_latency(&message, HOUR),
            None => self.note_loss(&message),
        }
        let sent_event = self.push_event(from, EventKind::Sent { message, arrives_at, loss }, false);
        let flight = Flight {
            message,
            shape,
            term,
            sent_at: self.now,
            departed_at: self.now,
            arrives_at: arrives_at.unwrap_or(END_OF_TIME),
            sent_event,
            lost_at: self.now,
            state: if delivery == Delivery::Stalled { FlightState::Stalled } else { FlightState::InFlight },
            transport,
            min_sequence: 0,
        };
        if let Some(reason) = loss {
            self.message_counts_mut(kind).lost += 1;
            let (low, high) = self.network.latency(from, to);
            let flight = Flight { arrives_at: self.now + low.midpoint(high), ..flight };
            self.record_lost(flight, reason);
            if let Some(index) = filter {
                self.apply_drop_filter(index, flight);
            } else if reason == LossReason::Random && self.history.is_enabled() {
                self.journal_random_loss(flight);
            }
            return [None, None];
        }
        let index = self.allocate_flight(flight);
        if let Some(at) = arrives_at {
            self.queue.push(at, QueueItem::Arrival { flight: index });
            if self.is_newly_late(from, to, at) {
                self.journal_transit(index, at);
            }
        }
        let Delivery::Duplicated(_, arrives_at) = delivery else { return [Some(index), None] };
        let duplicate = self.schedule_flight(Flight { arrives_at, ..self.flights[index as usize] });
        [Some(index), Some(duplicate)]
    }

    /// Whether the message at `index` in `flights` is still due at `entry`. A fault may have dropped or delayed it.
    #[inline]
    fn is_arrival_live(&self, index: u32, entry: &QueueEntry) -> bool {
        let flight = &self.flights[index as usize];
        flight.state == FlightState::InFlight && flight.arrives_at == entry.at && entry.sequence >= flight.min_sequence
    }

    #[inline]
    pub(crate) fn is_live_arrival_next(&self) -> bool {
        let Some(next) = self.queue.peek() else { return false };
        matches!(next.item, QueueItem::Arrival { flight } if self.is_arrival_live(flight, next))
    }

    /// Starts the step in which the receiver handles the message at `index` in `flights`.
    pub(crate) fn begin_delivery(&mut self, index: u32) {
        let Flight { message, sent_event, sent_at, .. } = self.flights[index as usize];
        self.reset_step(Some(sent_event));
        self.push_event(message.to, EventKind::Delivered { message }, true);
        // An action may have delayed the message long ago, but the delay only affects the receiver now.
        self.note_latency(&message, self.now - sent_at);
        self.message_counts_mut(message.kind).delivered += 1;
    }

    /// Keeps the message at `index` in `flights` for the paused process at `slot`, as a step of its own.
    pub(crate) fn queue_in_inbox(&mut self, slot: usize, index: u32) {
        let Flight { message, sent_event, .. } = self.flights[index as usize];
        self.begin_step(message.to, EventKind::Queued { message }, Some(sent_event));
        self.flights[index as usize].state = FlightState::InInbox;
        self.runtimes[slot].inbox.push_back(index);
        self.changes.network = true;
    }

    /// Tracks the highest latency between nodes in the current step, in `Disruption::max_latency`.
    #[inline]
    pub(crate) fn note_latency(&mut self, message: &MessageRef, latency: Micros) {
        if message.from.is_node() && message.to.is_node() {
            self.disruption.max_latency = self.disruption.max_latency.max(latency);
        }
    }

    /// Notes in `disruption` that the current step lost a message between nodes or delayed it indefinitely.
    pub(crate) fn note_loss(&mut self, message: &MessageRef) {
        self.disruption.message_lost |= message.from.is_node() && message.to.is_node();
    }

    /// The extra delay that injected faults add to a message: the longest of the matching delay filters, or 0.
    pub(in crate::sim) fn injected_delay(&self, message: &MessageRef) -> Micros {
        self.delay_filter_for(message).map_or(0, |filter| filter.delay)
    }

    pub(in crate::sim) fn delay_filter_for(&self, message: &MessageRef) -> Option<&DelayFilter> {
        let matching = self.delay_filters.iter().filter(|it| self.matches(message, it.kind, it.from, it.to));
        matching.max_by_key(|filter| filter.delay)
    }

    fn drop_filter_for(&self, message: &MessageRef) -> Option<usize> {
        self.drop_filters.iter().position(|filter| self.matches(message, filter.kind, filter.from, filter.to))
    }

    /// Whether a filter drops `message`. A filter for a single message is then used up.
    pub(in crate::sim) fn take_drop_filter(&mut self, message: &MessageRef) -> bool {
        let Some(index) = self.drop_filter_for(message) else { return false };
        if self.drop_filters[index].once {
            self.drop_filters.remove(index);
        }
        true
    }

    /// The filter that drops every message of this `kind` on a link. Without a kind, any such filter counts.
    pub(in crate::sim) fn standing_drop(
        &self,
        from: ProcessId,
        to: ProcessId,
        kind: Option<u8>,
    ) -> Option<&DropFilter> {
        self.drop_filters.iter().filter(|filter| !filter.once).find(|filter| {
            let kind = kind.or(filter.kind).unwrap_or_default();
            let message = MessageRef { from, to, nth: 0, kind, values: FieldValues::default() };
            self.matches(&message, filter.kind, filter.from, filter.to)
        })
    }

    fn apply_drop_filter(&mut self, index: usize, flight: Flight) {
        let once = self.drop_filters[index].once;
        self.journal_drop(flight, self.drop_filters[index].action.clone(), !once);
        if once {
            self.drop_filters.remove(index);
        }
    }

    /// Whether a message has the given kind, sender and receiver. `None` matches anything.
    pub fn matches(&self, message: &MessageRef, kind: Option<u8>, from: Option<Target>, to: Option<Target>) -> bool {
        kind.is_none_or(|kind| kind == message.kind)
            && from.is_none_or(|target| self.resolve(target) == Some(message.from))
            && to.is_none_or(|target| self.resolve(target) == Some(message.to))
    }

    pub(crate) fn record_lost(&mut self, flight: Flight, reason: LossReason) {
        if self.recently_lost.len() == MAX_RECENTLY_LOST {
            self.recently_lost.pop_front();
        }
        let flight = Flight { state: FlightState::Lost(reason), lost_at: self.now, ..flight };
        self.recently_lost.push_back(flight);
        self.changes.network = true;
    }

    /// The counters for a message kind. The store's message kinds are kept after the protocol's in `counts_by_kind`.
    pub(crate) fn message_counts_mut(&mut self, kind: u8) -> &mut MessageCounts {
        let index = self.counts_index(kind);
        &mut self.counts_by_kind[index]
    }

    pub fn message_counts(&self, kind: u8) -> MessageCounts {
        self.counts_by_kind.get(self.counts_index(kind)).copied().unwrap_or_default()
    }

    fn counts_index(&self, kind: u8) -> usize {
        match kind.checked_sub(FIRST_STORE_KIND) {
            Some(offset) => self.counts_by_kind.len() - STORE_KINDS.len() + usize::from(offset),
            None => usize::from(kind),
        }
    }

    /// Adds a message to `flights`, schedules its arrival and returns its index.
    #[inline]
    pub(crate) fn schedule_flight(&mut self, flight: Flight) -> u32 {
        let index = self.allocate_flight(flight);
        self.queue.push(flight.arrives_at, QueueItem::Arrival { flight: index });
        index
    }

    pub(crate) fn reschedule(&mut self, index: u32, at: Micros) {
        let flight = &mut self.flights[index as usize];
        flight.arrives_at = at;
        flight.state = FlightState::InFlight;
        if self.network.config.is_tcp() {
            // An old entry for the same time would let the message overtake earlier ones.
            flight.min_sequence = self.queue.next_sequence();
        }
        self.queue.push(at, QueueItem::Arrival { flight: index });
        self.changes.network = true;
    }

    #[inline]
    fn allocate_flight(&mut self, flight: Flight) -> u32 {
        if let Some(index) = self.free_flights.pop() {
            self.flights[index as usize] = flight;
            return index;
        }
        self.flights.push(flight);
        self.flights.len() as u32 - 1
    }

    /// Marks an entry of `flights` as reusable. The caller must remove the message's payload.
    #[inline]
    pub(crate) fn free_flight(&mut self, index: u32) {
        self.flights[index as usize].state = FlightState::Free;
        self.free_flights.push(index);
        self.changes.network = true;
    }

    /// The index in `flights` of the message `id`, if it is still in flight or waiting on a cut link.
    pub(crate) fn find_flight(&self, id: MessageId) -> Option<u32> {
        let has_id = |flight: &Flight| {
            let MessageRef { from, to, nth, .. } = flight.message;
            matches!(flight.state, FlightState::InFlight | FlightState::Stalled) && id == MessageId { from, to, nth }
        };
        self.flights.iter().position(has_id).map(|index| index as u32)
    }

    /// The indexes in `flights` of the messages from `from` to `to` that are in `state`, in send order.
    pub(crate) fn flights_on_link(&self, from: ProcessId, to: ProcessId, state: FlightState) -> Vec<u32> {
        let on_link = |flight: &Flight| flight.state == state && flight.message.from == from && flight.message.to == to;
        let flights = self.flights.iter().enumerate().filter(|(_, flight)| on_link(flight));
        let mut found: Vec<(u32, u32)> = flights.map(|(index, flight)| (flight.message.nth, index as u32)).collect();
        found.sort_compactly_by_key(|&(nth, _)| nth);
        found.into_iter().map(|(_, index)| index).collect()
    }
}
