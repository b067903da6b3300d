//! Tells a follower's acknowledgment of new log entries from the routine messages that have the same type.

use super::Facts;
use crate::sim::network::message::Purpose;
use crate::sim::{Event, EventKind, MessageRef};

/// How far back a message is compared with earlier ones, so that the work per message is bounded.
const MAX_SEARCHED_EVENTS: u64 = 4_000;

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
        let earlier = (sent.id.saturating_sub(MAX_SEARCHED_EVENTS)..sent.id).rev();
        for event in earlier.map_while(|id| self.sim.history().event(id)) {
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
