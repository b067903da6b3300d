//! Reads the network and the messages on it.

use crate::sim::{Flight, FlightState, MessageCounts, Network, ProcessId, Simulation, Target};

/// # The network and its messages
impl dyn Simulation {
    /// The links between the processes, with their latencies and cuts.
    pub fn network(&self) -> &Network {
        &self.kernel().network
    }

    /// The messages that are on their way and have an arrival time, in no particular order.
    pub fn messages_in_flight(&self) -> impl Iterator<Item = &Flight> + Clone {
        self.kernel().flights.iter().filter(|flight| flight.state == FlightState::InFlight)
    }

    /// The messages in flight, and those that wait on a cut connection or in a paused process's inbox.
    pub fn undelivered_messages(&self) -> impl Iterator<Item = &Flight> {
        self.kernel().flights.iter().filter(|flight| flight.state != FlightState::Free)
    }

    /// The undelivered messages, followed by the last few that were lost.
    pub fn undelivered_and_lost_messages(&self) -> impl Iterator<Item = &Flight> {
        self.undelivered_messages().chain(&self.kernel().recently_lost)
    }

    /// The most messages that were undelivered at any one time.
    pub fn peak_undelivered(&self) -> usize {
        self.kernel().flights.len()
    }

    /// The totals so far for one kind of message. `kind` is a position in [`Simulation::message_kinds`].
    pub fn message_counts(&self, kind: u8) -> MessageCounts {
        self.kernel().message_counts(kind)
    }

    /// The totals so far for all the algorithm's messages, without those to and from the store.
    pub fn total_message_counts(&self) -> MessageCounts {
        let mut total = MessageCounts::default();
        for counts in &self.kernel().counts_by_kind[..self.message_kinds().len()] {
            total.sent += counts.sent;
            total.delivered += counts.delivered;
            total.lost += counts.lost;
        }
        total
    }

    /// Whether a message is background traffic, such as a heartbeat.
    pub fn is_routine(&self, message: &Flight) -> bool {
        self.kernel().is_routine(message, self.message_kinds())
    }

    /// Whether a message may be the next to arrive. On a connection, everything that was sent earlier comes first.
    pub fn can_arrive_next(&self, message: &Flight) -> bool {
        self.kernel().can_arrive_next(message)
    }

    /// Whether a fault will drop or delay some of the messages that are sent from now on, apart from cut links.
    pub fn has_message_filters(&self) -> bool {
        let kernel = self.kernel();
        !kernel.drop_filters.is_empty() || !kernel.delay_filters.is_empty()
    }

    /// Whether a message filter drops every message from one process to another.
    pub fn filters_out(&self, from: ProcessId, to: ProcessId) -> bool {
        let covers = |end: Option<Target>, process| end.is_none_or(|end| self.resolve(end) == Some(process));
        let mut lasting = self.kernel().drop_filters.iter().filter(|filter| !filter.once && filter.kind.is_none());
        lasting.any(|filter| covers(filter.from, from) && covers(filter.to, to))
    }
}
