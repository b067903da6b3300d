//! TCP's retransmission (docs/tcp.md). A lost packet stalls one direction of a link until a retransmission gets through.
//!
//! The times are Linux's defaults, from include/net/tcp.h and the documentation of `tcp_retries2`.
//!
//! - The timeout starts at 200 ms plus the link's mean round trip, and doubles up to 120 s (`TCP_RTO_MIN`,
//!   `TCP_RTO_MAX`).
//! - The first retry is a tail loss probe, which doesn't double the timeout (`tcp_schedule_loss_probe`).
//! - The first timeout after 924.6 s closes the connection (`tcp_retries2`).

use crate::sim::event_queue::QueueItem;
use crate::sim::{EventKind, FlightState, Kernel, MILLISECOND, Micros, Network, Note, ProcessId, SECOND};

/// The bounds of the retransmission timeout: `TCP_RTO_MIN` and `TCP_RTO_MAX`.
pub(super) const MIN_RTO: Micros = 200 * MILLISECOND;
const MAX_RTO: Micros = 120 * SECOND;
/// The first retransmission timeout after a stall of this length closes the connection.
const GIVE_UP_AFTER: Micros = 924_600 * MILLISECOND;
/// The most messages that can wait in one direction of a link. One more closes the connection.
pub const MAX_TCP_BACKLOG: usize = 1_024;

/// The state of a sender that waits to retransmit.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct Backoff {
    since: Micros,
    retry_at: Micros,
    backlog: u16,
    /// Whether a cut has stopped any of the attempts, as opposed to random loss alone.
    pub follows_cut: bool,
    /// Whether a cut or total packet loss has.
    was_hopeless: bool,
    /// Whether the receiver has yet to learn that the previous connection was closed.
    owes_reset: bool,
}

impl Network {
    /// Whether a link uses TCP. The store's links never do.
    pub fn uses_tcp(&self, from: ProcessId, to: ProcessId) -> bool {
        self.config.is_tcp() && from != ProcessId::Store && to != ProcessId::Store
    }

    /// Whether a cut stops the messages in this direction, or TCP's acknowledgments of them.
    pub fn is_severed(&self, from: ProcessId, to: ProcessId) -> bool {
        self.is_cut(from, to) || self.uses_tcp(from, to) && self.is_cut(to, from)
    }

    /// When the sender will next retransmit, if this direction is stalled.
    pub fn next_retransmission(&self, from: ProcessId, to: ProcessId) -> Option<Micros> {
        self.link(from, to).backoff.map(|backoff| backoff.retry_at)
    }

    /// Since when either direction of a link has been stalled.
    pub(in crate::sim) fn stalled_since(&self, one: ProcessId, other: ProcessId) -> Option<Micros> {
        [self.link(one, other), self.link(other, one)].iter().filter_map(|link| Some(link.backoff?.since)).min()
    }

    /// Whether a link has healed, but at least one end has yet to retransmit.
    pub fn is_backing_off(&self, one: ProcessId, other: ProcessId) -> bool {
        self.is_intact(one, other) && !self.is_linked(one, other)
    }

    /// Whether TCP gets nothing through in this direction, or did so and has yet to retransmit.
    pub(in crate::sim) fn is_tcp_dead(&self, from: ProcessId, to: ProcessId) -> bool {
        self.is_hopeless(from, to) || self.link(from, to).backoff.is_some_and(|backoff| backoff.was_hopeless)
    }

    /// Acknowledgments are cumulative, so the way back matters only if it loses all of them.
    fn is_hopeless(&self, from: ProcessId, to: ProcessId) -> bool {
        self.drops_everything(from, to) || self.drops_everything(to, from)
    }

    pub(crate) fn cancel_backoff(&mut self, one: ProcessId, other: ProcessId) {
        self.link_mut(one, other).backoff = None;
        self.link_mut(other, one).backoff = None;
    }

    fn loses_packet(&mut self, from: ProcessId, to: ProcessId) -> bool {
        let loss = self.link(from, to).overrides.loss.unwrap_or(self.config.loss);
        self.is_hopeless(from, to) || self.link_mut(from, to).rng.bernoulli(loss)
    }
}

impl Kernel {
    /// Stalls the link if the next message's packet is lost. Returns false if the backlog has no room for the message.
    pub(super) fn admit_to_tcp(&mut self, from: ProcessId, to: ProcessId) -> bool {
        if self.network.link(from, to).backoff.is_none() && self.network.loses_packet(from, to) {
            self.back_off(from, to, false);
        }
        let link = self.network.link_mut(from, to);
        let Some(backoff) = &mut link.backoff else { return true };
        if usize::from(backoff.backlog) == MAX_TCP_BACKLOG {
            return false;
        }
        backoff.backlog += 1;
        if backoff.backlog > link.peak_backlog {
            link.peak_backlog += 1;
            self.network.peak_backlog += 1;
        }
        true
    }

    /// Schedules the next retransmission. Linux sends a tail loss probe after about one timeout, and only then starts
    /// the timeout that doubles. Each later wait is therefore as long as the whole stall so far.
    fn back_off(&mut self, from: ProcessId, to: ProcessId, owes_reset: bool) {
        let now = self.now;
        let out = self.network.latency(from, to);
        let back = self.network.latency(to, from);
        let round_trip = (out.0 + out.1 + back.0 + back.1) / 2;
        let is_severed = self.network.is_severed(from, to);
        let is_hopeless = self.network.is_hopeless(from, to);
        let first = Backoff { since: now, retry_at: now, ..Backoff::default() };
        let backoff = self.network.link_mut(from, to).backoff.get_or_insert(first);
        backoff.owes_reset |= owes_reset;
        backoff.follows_cut |= is_severed;
        backoff.was_hopeless |= is_hopeless;
        backoff.retry_at = now + (now - backoff.since).max(MIN_RTO + round_trip).min(MAX_RTO);
        self.queue.push(backoff.retry_at, QueueItem::Retransmit { from, to });
        let Backoff { since, retry_at, .. } = *backoff;
        self.journal_resend(from, to, retry_at - since, retry_at);
    }

    /// Handles a retransmission timeout, as a step of its own. Returns false if the sender gives up.
    pub(crate) fn retransmit(&mut self, from: ProcessId, peer: ProcessId) -> bool {
        let Some(backoff) = self.network.link(from, peer).backoff else { return true };
        let gives_up = self.now - backoff.since >= GIVE_UP_AFTER;
        let note = if gives_up {
            Note::ConnectionTimedOut { peer }
        } else if self.network.loses_packet(from, peer) {
            self.back_off(from, peer, false);
            Note::RetransmissionLost { peer }
        } else {
            self.network.link_mut(from, peer).backoff = None;
            if backoff.owes_reset {
                self.send_link_change(from, peer, false);
            }
            self.release_backlog(from, peer);
            Note::Retransmitted { peer }
        };
        self.begin_step(from, EventKind::Note(note), None);
        self.changes.network = true;
        // Whether a leader reaches its quorum may have changed.
        self.changes.role_states |= backoff.follows_cut;
        !gives_up
    }

    /// Sends the stalled messages of a link on their way, in order.
    pub(crate) fn release_backlog(&mut self, from: ProcessId, to: ProcessId) {
        for index in self.flights_on_link(from, to, FlightState::Stalled) {
            let message = self.flights[index as usize].message;
            let delay = if self.network.config.is_tcp() { self.injected_delay(&message) } else { 0 };
            let at = self.network.reserve_arrival(from, to, self.now + delay);
            self.flights[index as usize].departed_at = self.now;
            self.reschedule(index, at);
        }
    }

    /// Tells `to` that its connection to `from` came up or broke, unless the link is cut.
    pub(crate) fn send_link_change(&mut self, from: ProcessId, to: ProcessId, up: bool) {
        if !self.network.is_cut(from, to) {
            let at = self.network.reserve_arrival(from, to, self.now);
            let slot = self.topology.slot(to) as u8;
            let peer = self.topology.slot(from) as u8;
            self.queue.push(at, QueueItem::LinkChanged { slot, peer, up });
        }
    }

    /// Tells `to` that a running peer has closed the connection. TCP keeps trying across a cut, so that the receiver never
    /// takes later messages for a stream without gaps.
    pub(crate) fn send_reset(&mut self, from: ProcessId, to: ProcessId) {
        if self.network.config.is_tcp() && self.network.is_cut(from, to) {
            self.back_off(from, to, true);
        }
        self.send_link_change(from, to, false);
    }
}
