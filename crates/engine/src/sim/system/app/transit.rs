//! Carries the app's requests and responses. Its links lose, delay and duplicate them as the store's links would.

use super::{Answer, App, Attempt, Task, delay};
use crate::sim::network::message::ABSENT;
use crate::sim::system::MessageChange;
use crate::sim::{END_OF_TIME, Kernel, MessageRef, MessageSelector, Micros, ProcessId};

/// The app's messages have no kind that an action could name.
const KIND: u8 = u8::MAX;
/// Duplication stops at this many tasks, because repeating it would exhaust memory.
const MAX_TASKS_FOR_DUPLICATION: usize = 50_000;

/// A request, or the response to it, on its way.
#[derive(Clone, Copy, Debug)]
pub(super) struct Packet {
    pub attempt: Attempt,
    /// `None` for the request.
    pub answer: Option<Answer>,
    nth: u32,
    arrives_at: Micros,
}

impl Packet {
    fn message(&self) -> MessageRef {
        let node = self.attempt.node;
        let (from, to) = if self.answer.is_some() { (node, ProcessId::Store) } else { (ProcessId::Store, node) };
        MessageRef { from, to, nth: self.nth, kind: KIND, values: [ABSENT; 5] }
    }

    fn is_selected(&self, kernel: &Kernel, selector: MessageSelector) -> bool {
        match selector {
            MessageSelector::One(id) => self.message().id() == id,
            MessageSelector::Matching { kind, from, to } | MessageSelector::All { kind, from, to } => {
                kernel.matches(&self.message(), kind, from, to)
            }
        }
    }
}

/// Whether a cut, total packet loss or a lasting `drop` stops all of the app's messages on a directed link.
pub(super) fn is_blocked(kernel: &Kernel, from: ProcessId, to: ProcessId) -> bool {
    kernel.network.drops_everything(from, to) || kernel.standing_drop(from, to, Some(KIND)).is_some()
}

impl App {
    /// Sends a request, or the response `answer`. `latency` is the link's usual delay, as drawn for this message.
    pub(super) fn transmit(&mut self, kernel: &mut Kernel, attempt: Attempt, answer: Option<Answer>, latency: Micros) {
        let mut packet = Packet { attempt, answer, nth: 0, arrives_at: 0 };
        let MessageRef { from, to, .. } = packet.message();
        let link = kernel.network.link_mut(from, to);
        link.sent += 1;
        packet.nth = link.sent;
        if kernel.take_drop_filter(&packet.message()) || kernel.network.loses_message(from, to) {
            return;
        }
        let leaves_at = kernel.now.saturating_add(kernel.injected_delay(&packet.message()));
        let latency = kernel.network.latency_spike(from, to).unwrap_or(latency);
        self.schedule_packet(kernel, packet, leaves_at.saturating_add(latency));
        if kernel.network.duplicates_message(from, to) {
            let latency = delay(kernel, from, to);
            self.schedule_packet(kernel, packet, leaves_at.saturating_add(latency));
        }
    }

    /// A response that would come after its attempt's timeout is discarded.
    fn schedule_packet(&mut self, kernel: &mut Kernel, packet: Packet, arrives_at: Micros) {
        let arrives_at = arrives_at.min(END_OF_TIME).max(kernel.now);
        if packet.answer.is_some() && arrives_at >= packet.attempt.deadline {
            return;
        }
        if let Some(Answer::Confirmed(id)) = packet.answer
            && self.is_awaited(packet.attempt)
        {
            self.state_mut(packet.attempt.request).confirmed.get_or_insert(id);
        }
        self.schedule(kernel, arrives_at - kernel.now, Task::Deliver(Packet { arrives_at, ..packet }));
    }

    /// Forgets that the confirmation in `packet` is on its way.
    pub(super) fn lose_packet(&mut self, packet: Packet) {
        let state = self.state_mut(packet.attempt.request);
        if let Some(Answer::Confirmed(id)) = packet.answer
            && state.confirmed == Some(id)
            && state.finished_at.is_none()
        {
            state.confirmed = None;
        }
    }

    /// Returns whether it changed any message.
    pub(super) fn change_packets(
        &mut self,
        kernel: &mut Kernel,
        selector: MessageSelector,
        change: MessageChange,
    ) -> bool {
        if matches!(change, MessageChange::Duplicate) && self.tasks.len() >= MAX_TASKS_FOR_DUPLICATION {
            return false;
        }
        let select = |&(ticket, task): &(u32, Task)| match task {
            Task::Deliver(packet) if packet.is_selected(kernel, selector) => Some((ticket, packet)),
            _ => None,
        };
        let selected: Vec<(u32, Packet)> = self.tasks.iter().filter_map(select).collect();
        for &(ticket, packet) in &selected {
            if !matches!(change, MessageChange::Duplicate) {
                self.cancel(ticket);
                self.lose_packet(packet);
            }
            match change {
                MessageChange::Drop => {}
                MessageChange::Duplicate => self.schedule_packet(kernel, packet, packet.arrives_at + 1),
                MessageChange::Delay(by) => self.schedule_packet(kernel, packet, packet.arrives_at.saturating_add(by)),
                MessageChange::Deliver => self.schedule_packet(kernel, packet, kernel.now),
            }
        }
        !selected.is_empty()
    }
}
