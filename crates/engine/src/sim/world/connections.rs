//! Closes connections, and reports that to the protocols that watch them.

use super::World;
use crate::sim::journal::Effect;
use crate::sim::protocol::{LinkChange, Protocol, ProtocolSettings, Transport};
use crate::sim::{FlightState, LossReason, ProcessId};

impl<P: Protocol> World<P> {
    /// Whether the protocol asks for a connection. One that merely runs over TCP isn't told when a connection closes.
    fn watches_connection(&self, from: ProcessId, to: ProcessId) -> bool {
        from != to && self.settings[self.kernel.topology.slot(from)].transport(from, to) == Transport::Connection
    }

    /// Loses a connection's stalled messages in both directions and, with `incoming`, those on their way to `me`.
    pub(super) fn discard_messages(&mut self, me: ProcessId, peer: ProcessId, incoming: bool) {
        self.kernel.network.cancel_backoff(me, peer);
        self.kernel.set_impaired((me, peer), Effect::Backoff, false);
        self.kernel.set_impaired((peer, me), Effect::Backoff, false);
        for index in 0..self.kernel.flights.len() {
            let flight = &self.kernel.flights[index];
            let route = (flight.message.from, flight.message.to);
            let is_discarded = match flight.state {
                FlightState::InFlight => incoming && me != peer && route == (peer, me),
                FlightState::Stalled => route == (me, peer) || route == (peer, me),
                _ => false,
            };
            if is_discarded && flight.transport == Transport::Connection {
                self.lose_flight(index as u32, route.1, LossReason::ConnectionReset);
            }
        }
    }

    /// Closes a connection that has lost a message for good.
    pub(super) fn reset_connection(&mut self, from: ProcessId, to: ProcessId) {
        let network = &self.kernel.network;
        if network.next_retransmission(from, to).or(network.next_retransmission(to, from)).is_some() {
            self.kernel.changes.role_states = true;
            self.discard_messages(from, to, false);
        }
        if self.watches_connection(from, to) {
            self.kernel.send_reset(from, to);
            self.kernel.send_reset(to, from);
        }
    }

    /// Lets a node that reconnects give up on a connection that has been stalled for too long.
    pub(super) fn replace_stalled_connection(&mut self, from: ProcessId, to: ProcessId) {
        if from.is_node()
            && let Some(limit) = self.settings[self.kernel.topology.slot(from)].reconnects_after()
            && self.kernel.network.stalled_since(from, to).is_some_and(|since| self.kernel.now >= since + limit)
        {
            self.reset_connection(from, to);
        }
    }

    /// Tells `peer` that the connections of `me` have closed, because it has crashed.
    pub(super) fn notify_of_crash(&mut self, me: ProcessId, peer: ProcessId) {
        if me == peer || !self.settings[self.kernel.topology.slot(peer)].notices_crashes() {
            return self.notify_peer(me, peer, LinkChange::Down);
        }
        if self.kernel.runtimes[self.kernel.topology.slot(me)].is_powered_off {
            return;
        }
        // A late heartbeat must not bring the crashed process back.
        for index in self.kernel.flights_on_link(me, peer, FlightState::InFlight) {
            self.kernel.network.hold_until(me, peer, self.kernel.flights[index as usize].arrives_at);
        }
        self.kernel.send_link_change(me, peer, false);
    }

    /// Tells `peer` that `me` has started or is down, after the messages that are already on their way. A machine without
    /// power tells it nothing.
    pub(super) fn notify_peer(&mut self, me: ProcessId, peer: ProcessId, change: LinkChange) {
        let has_power = !self.kernel.runtimes[self.kernel.topology.slot(me)].is_powered_off;
        if has_power && self.watches_connection(me, peer) {
            self.kernel.send_link_change(me, peer, change == LinkChange::Up);
        }
    }
}
