//! Tells a follower's acknowledgment of new log entries from the routine messages that have the same type.

use super::Facts;
use crate::sim::network::message::Purpose;
use crate::sim::{Event, EventKind, MessageRef};

/// How far back a message is compared with earlier ones, so that the work per message is bounded.
const MAX_SEARCHED_EVENTS: usize = 4_000;

/// # Acknowledgments
impl Facts<'_> {
    /// Whether the event `sent` sends the leader a log position that it hasn't received from this follower yet. These
    /// messages let a write commit, even if they answer a heartbeat or poll for more entries.
    pub fn is_acknowledgment(self, sent: &Event) -> bool {
        let EventKind::Sent { message, loss, .. } = sent.kind else { return false };
        let Some(kind) = self.sim.message_kinds().get(usize::from(message.kind)) else { return false };
        let Some((_, position)) = kind.log_position(&message.values) else {
            return kind.has_purpose(Purpose::Acknowledgment);
        };
        if position == 0 {
            return false;
        }
        let is_same_type =
            |other: MessageRef| (other.from, other.to, other.kind) == (message.from, message.to, message.kind);
        let history = self.sim.history();
        let later_count = history.end().saturating_sub(sent.id) as usize;
        for event in history.events().rev().skip(later_count).take(MAX_SEARCHED_EVENTS) {
            match event.kind {
                EventKind::Delivered { message: other } if is_same_type(other) => {
                    return other.values != message.values;
                }
                // Of the repeats that a cut link loses, only the first counts.
                EventKind::Sent { message: other, .. }
                    if loss.is_some() && is_same_type(other) && other.values == message.values =>
                {
                    return false;
                }
                _ => {}
            }
        }
        true
    }
}
