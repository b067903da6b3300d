//! Lets a user choose the next event, within the order that connections and disks impose.

use super::event_queue::{QueueEntry, QueueItem};
use super::network::message::{MessageKind, Purpose};
use super::protocol::Transport;
use super::{Flight, FlightState, Kernel, Micros, TimerProgress};

impl Kernel {
    /// Whether a message is background traffic. `kinds` are the protocol's, so they leave out the store's.
    pub fn is_routine(&self, flight: &Flight, kinds: &[MessageKind]) -> bool {
        kinds.get(usize::from(flight.message.kind)).is_none_or(|kind| {
            // Kafka's controller announces a new leader in a routine message.
            let known_term = self.role_states[self.topology.slot(flight.message.to)].term;
            kind.is_routine(&flight.message.values)
                && !(kind.has_purpose(Purpose::Election) && flight.term > known_term)
        })
    }

    /// When the receiver of `flight` will next learn that the connection to the sender has closed or reopened.
    pub(crate) fn next_link_change(&self, flight: &Flight) -> Option<Micros> {
        let ends = [flight.message.to, flight.message.from].map(|process| self.topology.slot(process) as u8);
        let is_on_link = |entry: &&QueueEntry| matches!(entry.item, QueueItem::LinkChanged { slot, peer, .. } if [slot, peer] == ends);
        self.queue.entries().filter(is_on_link).map(|entry| entry.at).min()
    }

    /// Whether a message may be the next to arrive. On a connection, everything that was sent earlier comes first.
    pub fn can_arrive_next(&self, flight: &Flight) -> bool {
        let (from, to) = (flight.message.from, flight.message.to);
        let is_ahead = |other: &Flight| {
            let message = other.message;
            other.state == FlightState::InFlight
                && (message.from, message.to) == (from, to)
                && message.nth < flight.message.nth
        };
        let follows_link_change = self.next_link_change(flight).is_some_and(|at| at < flight.arrives_at);
        flight.state == FlightState::InFlight
            && (flight.transport == Transport::Datagram || !self.flights.iter().any(is_ahead) && !follows_link_change)
    }

    /// Makes a running timer of the process at index `slot` due now.
    pub(crate) fn expire_timer(&mut self, slot: usize, progress: TimerProgress) {
        // This is the run in which the messages in flight take longer than the timeout, so algorithms that assume
        // bounded delays promise nothing in it.
        let process = self.topology.process_at(slot);
        for index in 0..self.flights.len() {
            let Flight { message, state, .. } = self.flights[index];
            if state == FlightState::InFlight && (message.from == process || message.to == process) {
                self.note_latency(&message, progress.due_at - progress.set_at);
            }
        }
        let set_by = self.timers.state(slot, progress.timer).map_or(0, |state| state.set_by);
        self.timers.set(slot, progress.timer, progress.set_at, self.now, set_by, &mut self.queue);
    }

    /// Makes the pending disk writes of the process at index `slot` due now.
    pub(crate) fn flush_disk(&mut self, slot: usize) {
        let entries: Vec<QueueEntry> = std::iter::from_fn(|| self.queue.pop()).collect();
        for QueueEntry { at, sequence, item } in entries {
            let is_flushed = matches!(item, QueueItem::DiskWrite { slot: writer, .. } if usize::from(writer) == slot);
            self.queue.push_with_sequence(if is_flushed { self.now } else { at }, sequence, item);
        }
        self.runtimes[slot].disk_free_at = self.now;
    }
}
