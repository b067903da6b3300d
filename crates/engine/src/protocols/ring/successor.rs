//! Forwards messages to the next responsive node in the ring and skips nodes that don't acknowledge them (C-7).

use super::message::RingMessage;
use super::process::{Fx, Ring, RingTimer, State, rule};
use super::rule_switches::Switch;
use super::settings::Direction;
use crate::sim::{Note, ProcessId};

impl Ring {
    /// All other nodes in ring order, nearest first.
    pub(super) fn successors(&self) -> impl Iterator<Item = ProcessId> + use<> {
        let (me, node_count, direction) = (self.me.number(), self.node_count, self.direction);
        (1..node_count).map(move |steps| {
            let offset = if direction == Direction::Ascending { steps } else { node_count - steps };
            ProcessId::Node((me - 1 + offset) % node_count + 1)
        })
    }

    /// The nearest node not presumed dead, or `None` if this node is alone.
    pub fn successor(&self) -> Option<ProcessId> {
        self.successors().find(|&node| !self.is_skipped(node))
    }

    pub(crate) fn is_skipped(&self, node: ProcessId) -> bool {
        self.skipped & 1 << node.number() != 0
    }

    /// Sends a message to the successor and keeps it until it is acknowledged.
    pub(super) fn forward(&mut self, message: RingMessage, fx: &mut Fx<'_>) {
        let Some(successor) = self.successor() else {
            // The node is alone in the ring, so its own id returns immediately.
            let own_id = RingMessage::Election { candidate: self.me, hops: 1 };
            if message == own_id && self.state == State::Participant {
                self.become_leader(fx);
            }
            return;
        };
        fx.send(successor, message);
        if self.awaiting_ack != Some(successor) {
            self.awaiting_ack = Some(successor);
            self.unacked.clear();
            fx.cancel_timer(RingTimer::Ack);
        }
        self.unacked.push(message);
        if !fx.is_running(RingTimer::Ack) {
            fx.set_timer(RingTimer::Ack, fx.settings.ack_timeout);
        }
    }

    /// Stops skipping a node that has shown that it is alive.
    pub(super) fn mark_alive(&mut self, node: ProcessId) {
        self.skipped &= !(1 << node.number());
    }

    pub(super) fn on_ack(&mut self, from: ProcessId, fx: &mut Fx<'_>) {
        if self.awaiting_ack == Some(from) {
            self.awaiting_ack = None;
            self.unacked.clear();
            fx.cancel_timer(RingTimer::Ack);
        }
    }

    /// Presumes the successor dead after an ack timeout and resends the unacknowledged messages to the next node (C-7).
    pub(super) fn skip_successor(&mut self, fx: &mut Fx<'_>) {
        let Some(silent) = self.awaiting_ack.take() else { return };
        let unacked = std::mem::take(&mut self.unacked);
        if fx.settings.switches.contains(Switch::KeepDeadSuccessor) {
            return;
        }
        fx.because(rule(7));
        self.skipped |= 1 << silent.number();
        fx.note(Note::Skipped { node: silent });
        for message in unacked {
            self.forward(message, fx);
        }
    }
}
