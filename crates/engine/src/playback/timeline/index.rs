//! Builds the timeline's lanes, messages and traffic counts from the events of a run.

use super::failovers::PlayedFailovers;
use super::lanes::Lanes;
use super::messages::{Messages, Segment};
use super::traffic::Traffic;
use super::write_outages::PlayedWriteOutages;
use crate::sim::{
    Action, ClientHistory, Event, EventId, EventKind, Flight, FlightState, Kernel, RequestId, Simulation, StaleRead,
    check_linearizability,
};
use std::cell::OnceCell;

/// With more messages in flight than this, `find_flight` skips its linear search. Realistic runs have far fewer.
const MAX_FLIGHTS_SCANNED: usize = 2_048;

#[derive(Clone, Debug, Default)]
pub struct TimelineIndex {
    /// ID of the first event that has not been added to the timeline yet.
    next_event: EventId,
    pub lanes: Lanes,
    pub messages: Messages,
    pub traffic: Traffic,
    pub failovers: PlayedFailovers,
    pub write_outages: PlayedWriteOutages,
    /// All scripted and user actions played so far. Kept here because the simulation's history drops later ones on a
    /// rewind.
    pub actions: Vec<Action>,
    /// Client requests and responses, as far as the run has been played.
    pub clients: ClientHistory,
    /// Whether this index's copy of the client request history is out of date and must be refreshed.
    clients_changed: bool,
    /// The requests that have been answered since the last refresh.
    answered: Vec<RequestId>,
    /// Whether a rewind, a crash or a lost write may have changed other requests too.
    needs_all_clients: bool,
    stale_reads: OnceCell<Vec<StaleRead>>,
}

impl TimelineIndex {
    /// Adds the events since the last call to the timeline. Call this after every step, while the simulation still has
    /// the messages in flight.
    pub(crate) fn update(&mut self, simulation: &dyn Simulation) {
        let history = simulation.history();
        let end = history.end();
        if self.next_event >= end {
            return;
        }
        let kernel = simulation.kernel();
        self.lanes.ensure_slots(kernel.topology.slot_count());
        self.needs_all_clients |= self.next_event < history.first();
        let mut first_action = None;
        for id in self.next_event.max(history.first())..end {
            if let Some(event) = history.event(id) {
                self.record(simulation, event);
                if let EventKind::Action { index: action } = event.kind {
                    first_action = first_action.or(Some(action as usize));
                }
            }
        }
        self.next_event = end;
        self.failovers.update(simulation);
        self.write_outages.update(simulation);
        if std::mem::take(&mut self.clients_changed) {
            if std::mem::take(&mut self.needs_all_clients) {
                self.clients = kernel.clients.clone();
            } else {
                self.clients.catch_up(&kernel.clients, &self.answered);
            }
            self.answered.clear();
            self.stale_reads = OnceCell::new();
        }
        if let Some(first) = first_action {
            self.actions.truncate(first);
            self.actions.extend_from_slice(&history.actions[self.actions.len()..]);
            // The action may have changed delivery times.
            let in_flight = kernel.flights.iter().filter(|flight| flight.state == FlightState::InFlight);
            in_flight.for_each(|flight| self.messages.reschedule(flight.sent_event, flight.arrives_at));
        }
    }

    /// Discards the timeline data for simulation event `event` and all later ones.
    pub fn truncate(&mut self, event: EventId) {
        self.next_event = self.next_event.min(event);
        self.clients_changed = true;
        self.needs_all_clients = true;
        self.lanes.truncate(event);
        self.failovers.truncate(event);
        self.write_outages.truncate(event);
        if let Some(since) = self.messages.truncate(event) {
            self.traffic.truncate_at(since, &self.messages);
        }
    }

    /// Reads that violate linearizability.
    pub fn stale_reads(&self) -> &[StaleRead] {
        self.stale_reads.get_or_init(|| check_linearizability(&self.clients).stale_reads)
    }

    fn record(&mut self, simulation: &dyn Simulation, event: &Event) {
        let kernel = simulation.kernel();
        let slot = kernel.topology.slot(event.process);
        match event.kind {
            EventKind::Sent { message, arrives_at, loss } => {
                let to = kernel.topology.slot(message.to);
                let flight = find_flight(kernel, event.id);
                let is_acknowledgment = simulation.facts().is_acknowledgment(event);
                let segment = Segment::new(
                    event,
                    (slot as u8, to as u8),
                    &message,
                    flight,
                    (arrives_at, loss),
                    is_acknowledgment,
                );
                self.traffic.record(&segment, kernel.topology.slot_count());
                self.messages.push(segment);
            }
            EventKind::Delivered { message } | EventKind::Queued { message } | EventKind::Lost { message, .. } => {
                // The cause of a loss in mid-flight is the action, not the sending.
                let lost = (!event.starts_step).then(|| kernel.recently_lost.iter().rfind(|it| it.message == message));
                if let Some(sent_event) = lost.flatten().map(|flight| flight.sent_event).or(event.cause) {
                    self.messages.finish(sent_event, event);
                }
            }
            EventKind::ClientRequest { .. } => self.clients_changed = true,
            EventKind::ClientResponse { id, .. } => {
                self.clients_changed = true;
                self.answered.push(id);
            }
            EventKind::Crashed | EventKind::WriteLost { .. } | EventKind::WriteRecovered { .. } => {
                self.needs_all_clients = true;
                self.lanes.record(simulation, event);
            }
            _ => self.lanes.record(simulation, event),
        }
    }
}

/// Finds the in-flight or recently lost message sent by `sent_event`. The scan is linear, so it is skipped above
/// `MAX_FLIGHTS_SCANNED` messages.
pub(crate) fn find_flight(kernel: &Kernel, sent_event: EventId) -> Option<&Flight> {
    if kernel.flights.len() > MAX_FLIGHTS_SCANNED {
        return None;
    }
    let in_flight = kernel.flights.iter().filter(|flight| flight.state != FlightState::Free);
    let mut candidates = kernel.recently_lost.iter().rev().chain(in_flight);
    candidates.find(|flight| flight.sent_event == sent_event)
}
