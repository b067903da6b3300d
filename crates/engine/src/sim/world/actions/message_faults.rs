//! Drops, duplicates, delays or immediately delivers messages in flight.

use super::ActionResult;
use super::refusals::{DISCARDS_DUPLICATES, MESSAGE_STALLED, NO_SUCH_MESSAGE, TOO_MANY_MESSAGES, require};
use crate::sim::journal::Effect;
use crate::sim::network::in_flight::{DelayFilter, DropFilter};
use crate::sim::protocol::{Protocol, Transport};
use crate::sim::system::MessageChange;
use crate::sim::world::World;
use crate::sim::{CompactSort, END_OF_TIME, Flight, FlightState, LossReason, MessageSelector, Micros, Simulation};

/// Duplication stops once this many messages are in flight, because repeating it would exhaust memory.
const MAX_FLIGHTS_FOR_DUPLICATION: usize = 50_000;

impl<P: Protocol> World<P> {
    fn select_flights(&self, selector: MessageSelector) -> Vec<u32> {
        match selector {
            MessageSelector::One(id) => self.kernel.find_flight(id).into_iter().collect(),
            MessageSelector::Matching { kind, from, to } | MessageSelector::All { kind, from, to } => {
                let is_selected = |flight: &Flight| {
                    matches!(flight.state, FlightState::InFlight | FlightState::Stalled)
                        && self.kernel.matches(&flight.message, kind, from, to)
                };
                let flights = &self.kernel.flights;
                (0..flights.len() as u32).filter(|&index| is_selected(&flights[index as usize])).collect()
            }
        }
    }

    /// Changes the selected messages of the app, which has no flights. Returns whether there were any.
    fn change_app_messages(&mut self, selector: MessageSelector, change: MessageChange) -> bool {
        self.kernel.system.is_some_and(|system| (system.change_messages)(self, selector, change))
    }

    /// Checks that one of the selected `flights` is on its way, and so can be moved.
    fn check_moving(&self, flights: &[u32]) -> ActionResult {
        require(!flights.is_empty(), NO_SUCH_MESSAGE)?;
        require(
            flights.iter().any(|&index| self.kernel.flights[index as usize].state == FlightState::InFlight),
            MESSAGE_STALLED,
        )
    }

    pub(super) fn deliver_messages(&mut self, selector: MessageSelector) -> ActionResult {
        let flights = self.select_flights(selector);
        if !self.change_app_messages(selector, MessageChange::Deliver) {
            self.check_moving(&flights)?;
        }
        for index in flights {
            self.move_arrival(index, self.kernel.now);
        }
        Ok(())
    }

    pub(super) fn duplicate_messages(&mut self, selector: MessageSelector) -> ActionResult {
        let has_app_messages = self.change_app_messages(selector, MessageChange::Duplicate);
        let mut result = require(has_app_messages, NO_SUCH_MESSAGE);
        for index in self.select_flights(selector) {
            result = result.or(self.duplicate(index));
        }
        result
    }

    pub(super) fn drop_messages(&mut self, selector: MessageSelector) -> ActionResult {
        let flights = self.select_flights(selector);
        let mut has_dropped = self.change_app_messages(selector, MessageChange::Drop);
        let action = self.kernel.current_action();
        for &index in &flights {
            let flight = self.kernel.flights[index as usize];
            let message = flight.message;
            let awaits_tcp = flight.state == FlightState::Stalled && self.kernel.network.config.is_tcp();
            if flight.transport == Transport::Connection && flight.state != FlightState::InFlight && !awaits_tcp {
                // The message is stalled on a cut connection, or was already lost along with an earlier one.
                continue;
            }
            has_dropped = true;
            self.kernel.note_loss(&message);
            self.kernel.journal_drop(flight, action.clone(), matches!(selector, MessageSelector::All { .. }));
            self.lose_flight(index, message.from, LossReason::Dropped);
            self.reset_connection_after(&flight);
        }
        match selector {
            MessageSelector::All { kind, from, to } => {
                self.kernel.drop_filters.push(DropFilter { kind, from, to, once: false, action })
            }
            _ if has_dropped => {}
            _ if !flights.is_empty() => return Err(MESSAGE_STALLED),
            MessageSelector::One(_) => return Err(NO_SUCH_MESSAGE),
            MessageSelector::Matching { kind, from, to } => {
                self.kernel.drop_filters.push(DropFilter { kind, from, to, once: true, action });
            }
        }
        Ok(())
    }

    pub(super) fn delay_messages(&mut self, selector: MessageSelector, delay: Micros) -> ActionResult {
        let flights = self.select_flights(selector);
        let has_app_messages = self.change_app_messages(selector, MessageChange::Delay(delay));
        if let MessageSelector::All { kind, from, to } = selector {
            self.kernel.delay_filters.push(DelayFilter { kind, from, to, delay, action: self.kernel.current_action() });
        } else if !has_app_messages {
            self.check_moving(&flights)?;
        }
        self.postpone(flights, delay);
        Ok(())
    }

    pub(super) fn hold_messages(&mut self, delay: Micros) {
        let (kernel, kinds) = (&self.kernel, Simulation::message_kinds(self));
        let held = (0..kernel.flights.len() as u32).filter(|&index| {
            let flight = &kernel.flights[index as usize];
            // The notice that a connection has closed must not overtake the connection's messages.
            flight.state == FlightState::InFlight
                && !kernel.is_routine(flight, kinds)
                && kernel.next_link_change(flight).is_none()
        });
        self.postpone(held.collect(), delay);
    }

    fn postpone(&mut self, flights: Vec<u32>, delay: Micros) {
        // A delay on a connection also moves later messages, so compute all times first and apply them in send order.
        let new_arrival = |index: u32| {
            let flight = &self.kernel.flights[index as usize];
            (flight.message.nth, index, flight.arrives_at.saturating_add(delay))
        };
        let mut delayed: Vec<(u32, u32, Micros)> = flights.into_iter().map(new_arrival).collect();
        delayed.sort_compactly_by_key(|&(nth, ..)| nth);
        delayed.into_iter().for_each(|(_, index, at)| self.move_arrival(index, at));
    }

    /// Drops the later messages on a dropped message's connection and resets it, since a connection can't have gaps.
    fn reset_connection_after(&mut self, flight: &Flight) {
        let (from, to, nth) = (flight.message.from, flight.message.to, flight.message.nth);
        if flight.transport != Transport::Connection {
            return;
        }
        for later in self.kernel.flights_on_link(from, to, FlightState::InFlight) {
            if self.kernel.flights[later as usize].message.nth > nth {
                self.lose_flight(later, to, LossReason::ConnectionReset);
            }
        }
        self.reset_connection(from, to);
    }

    fn duplicate(&mut self, index: u32) -> ActionResult {
        let flight = self.kernel.flights[index as usize];
        require(flight.transport == Transport::Datagram, DISCARDS_DUPLICATES)?;
        require(self.kernel.flights.len() < MAX_FLIGHTS_FOR_DUPLICATION, TOO_MANY_MESSAGES)?;
        // Store payloads and protocol payloads are stored separately.
        let store_message = self.kernel.store_payloads.get(index as usize).copied().flatten();
        let payload = self.payloads.get(index as usize).cloned().flatten();
        let copy = self.kernel.schedule_flight(Flight { arrives_at: flight.arrives_at + 1, ..flight });
        if let Some(store_message) = store_message {
            self.kernel.put_store_payload(copy, store_message);
        } else if let Some(payload) = payload {
            self.put_payload(copy, payload);
        }
        self.kernel.changes.network = true;
        Ok(())
    }

    fn move_arrival(&mut self, index: u32, at: Micros) {
        let flight = self.kernel.flights[index as usize];
        if flight.state != FlightState::InFlight {
            return;
        }
        let at = at.min(END_OF_TIME);
        self.kernel.note_latency(&flight.message, at - flight.sent_at);
        if at > flight.arrives_at {
            let link = (flight.message.from, flight.message.to);
            self.kernel.impair(link, Effect::Delayed, self.kernel.current_action(), at - flight.arrives_at, at);
        }
        if flight.transport == Transport::Datagram {
            return self.kernel.reschedule(index, at);
        }
        // Preserve FIFO order: earlier messages can't arrive after this one, and later ones can't arrive before it.
        let (from, to, nth) = (flight.message.from, flight.message.to, flight.message.nth);
        for other in self.kernel.flights_on_link(from, to, FlightState::InFlight) {
            let entry = &self.kernel.flights[other as usize];
            let (sent_earlier, arrives_at) = (entry.message.nth <= nth, entry.arrives_at);
            if sent_earlier && arrives_at > at || !sent_earlier && arrives_at <= at || other == index {
                self.kernel.reschedule(other, at);
            }
        }
        self.kernel.network.hold_until(from, to, at);
    }
}
