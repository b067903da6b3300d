//! The endpoints, times and outcome of every message in a run.

use crate::sim::network::message::Shape;
use crate::sim::{Event, EventId, EventKind, Flight, LossReason, MILLISECOND, MessageRef, Micros, SECOND};

/// Maximum number of messages kept for the timeline, about ten minutes of traffic for nine nodes. At this limit, the
/// oldest quarter is evicted.
const MAX_SEGMENTS: usize = 1 << 18;

/// Maximum number of copies of one message, counting network duplicates, that the timeline records.
const MAX_COPIES: usize = 16;

/// Longest assumed message delay. A query for a time range looks back this far for messages still in flight.
const MAX_FLIGHT_TIME: Micros = 5 * SECOND;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DeliveryState {
    InFlight,
    Delivered,
    /// The message has arrived, but is waiting in the inbox of a paused process.
    Queued,
    Lost(LossReason),
}

/// One message, drawn as a line from its sender to its receiver.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Segment {
    pub sent_event: EventId,
    pub sent_at: Micros,
    /// The delivery or loss event, or `EventId::MAX` while in flight.
    pub end_event: EventId,
    /// Actual or expected arrival time, or `Micros::MAX` if unknown.
    pub end_at: Micros,
    /// The term (or ballot or epoch) that the message carries, or `NO_TERM` if it has none.
    pub term: u64,
    /// The message's sequence number among those from this sender to this receiver.
    pub sequence: u32,
    pub from: u8,
    pub to: u8,
    pub kind: u8,
    pub shape: Shape,
    pub state: DeliveryState,
    /// Whether it acknowledges new log entries.
    pub is_acknowledgment: bool,
}

pub const NO_TERM: u64 = u64::MAX;

impl Segment {
    pub(super) fn new(
        event: &Event,
        (from, to): (u8, u8),
        message: &MessageRef,
        flight: Option<&Flight>,
        (arrives_at, loss): (Option<Micros>, Option<LossReason>),
        is_acknowledgment: bool,
    ) -> Segment {
        // The kernel only briefly retains the time at which a lost message would have arrived.
        let expected_arrival = flight.map_or(event.at + 20 * MILLISECOND, |flight| flight.arrives_at);
        let (end_event, end_at, state) = match (arrives_at, loss) {
            (_, Some(reason)) => (event.id, expected_arrival, DeliveryState::Lost(reason)),
            (Some(at), None) => (EventId::MAX, at, DeliveryState::InFlight),
            (None, None) => (EventId::MAX, Micros::MAX, DeliveryState::InFlight),
        };
        let term = flight.and_then(|flight| flight.term).map_or(NO_TERM, |term| term.number);
        let shape = flight.map_or(Shape::Reply, |flight| flight.shape);
        let (sent_event, sent_at, sequence, kind) = (event.id, event.at, message.nth, message.kind);
        Segment {
            sent_event,
            sent_at,
            end_event,
            end_at,
            term,
            sequence,
            from,
            to,
            kind,
            shape,
            state,
            is_acknowledgment,
        }
    }

    /// Whether this is steady-state traffic: a heartbeat or a plain reply.
    pub fn is_routine(&self) -> bool {
        matches!(self.shape, Shape::Heartbeat | Shape::Reply) && !self.is_acknowledgment
    }
}

#[derive(Clone, Debug, Default)]
pub struct Messages {
    /// The recorded messages, ordered by send time.
    list: Vec<Segment>,
}

impl Messages {
    pub fn list(&self) -> &[Segment] {
        &self.list
    }

    /// Messages that may be in flight during a time range, ordered by send time.
    pub fn within(&self, from: Micros, until: Micros) -> impl Iterator<Item = &Segment> {
        let first = self.list.partition_point(|segment| segment.sent_at < from.saturating_sub(MAX_FLIGHT_TIME));
        let end = self.list.partition_point(|segment| segment.sent_at <= until);
        self.list[first.min(end)..end].iter().filter(move |segment| segment.end_at >= from)
    }

    /// Number of messages sent in `from..until`.
    pub fn sent_within(&self, from: Micros, until: Micros) -> usize {
        let count_before = |at: Micros| self.list.partition_point(|segment| segment.sent_at < at);
        count_before(until).saturating_sub(count_before(from))
    }

    pub(super) fn push(&mut self, segment: Segment) {
        if self.list.len() >= MAX_SEGMENTS {
            self.list.drain(..MAX_SEGMENTS / 4);
        }
        self.list.push(segment);
    }

    pub(super) fn finish(&mut self, sent_event: EventId, event: &Event) {
        let Some(index) = self.find(sent_event) else { return };
        let state = match event.kind {
            EventKind::Queued { .. } => DeliveryState::Queued,
            EventKind::Lost { reason, .. } => DeliveryState::Lost(reason),
            _ => DeliveryState::Delivered,
        };
        let has_room = self.list[index].state == DeliveryState::InFlight || self.count_copies(index) < MAX_COPIES;
        let segment = &mut self.list[index];
        match segment.state {
            // The process has resumed, so the original arrival time stays.
            DeliveryState::Queued => segment.state = state,
            DeliveryState::InFlight => (segment.state, segment.end_at, segment.end_event) = (state, event.at, event.id),
            // A duplicate delivery gets its own segment.
            DeliveryState::Delivered | DeliveryState::Lost(_) if has_room => {
                let duplicate = Segment { state, end_at: event.at, end_event: event.id, ..*segment };
                self.list.insert(index + 1, duplicate);
            }
            DeliveryState::Delivered | DeliveryState::Lost(_) => {}
        }
    }

    /// Updates the expected arrival time of a message in flight.
    pub(super) fn reschedule(&mut self, sent_event: EventId, at: Micros) {
        if let Some(index) = self.find(sent_event)
            && self.list[index].state == DeliveryState::InFlight
        {
            self.list[index].end_at = at;
        }
    }

    /// Number of recorded copies of the message at `index`, counting network duplicates, up to `MAX_COPIES`.
    fn count_copies(&self, index: usize) -> usize {
        let sent_event = self.list[index].sent_event;
        let end = self.list.partition_point(|segment| segment.sent_event <= sent_event);
        self.list[..end].iter().rev().take(MAX_COPIES).take_while(|segment| segment.sent_event == sent_event).count()
    }

    fn find(&self, sent_event: EventId) -> Option<usize> {
        let end = self.list.partition_point(|segment| segment.sent_event <= sent_event);
        // Among duplicates, prefer the first one still in flight.
        let copies = (0..end).rev().take(MAX_COPIES).take_while(|&index| self.list[index].sent_event == sent_event);
        copies.min_by_key(|&index| (self.list[index].state != DeliveryState::InFlight, index))
    }

    /// Discards the messages sent from simulation event `event` on, and marks those that arrived or were lost since
    /// then as in flight again. Returns the send time of the first discarded message, if any.
    pub(super) fn truncate(&mut self, event: EventId) -> Option<Micros> {
        let keep_count = self.list.partition_point(|segment| segment.sent_event < event);
        let since = self.list.get(keep_count).map(|segment| segment.sent_at);
        self.list.truncate(keep_count);
        let last_sent_at = self.list.last().map_or(0, |segment| segment.sent_at);
        let newest_first = self.list.iter_mut().rev();
        for segment in newest_first.take_while(|segment| segment.sent_at + 2 * MAX_FLIGHT_TIME >= last_sent_at) {
            let dropped_on_send = segment.end_event == segment.sent_event;
            if segment.end_event != EventId::MAX && segment.end_event >= event && !dropped_on_send {
                // The message is in flight again, and its old end time becomes the expected arrival.
                (segment.end_event, segment.state) = (EventId::MAX, DeliveryState::InFlight);
            }
        }
        since
    }
}
