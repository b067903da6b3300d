//! Protocol-independent metadata about messages.

/// The symbol used to draw a message.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Shape {
    /// A request for a vote, a promise or an election, drawn as an outlined ballot.
    Request,
    /// A response that grants a request, drawn as a filled ballot.
    Grant,
    /// A response that rejects a request, drawn as a crossed-out ballot.
    Reject,
    /// A heartbeat or other keepalive, drawn as a disc.
    Heartbeat,
    Reply,
    /// A message with log entries, drawn as a disc with a page.
    Entries,
    /// A write with a fencing token, drawn as a page with a seal.
    Write,
    /// A message that gives an order or announces a result, such as TimeoutNow or Coordinator, drawn as a flag.
    Command,
}

/// The function of a message kind. Protocol-independent code uses this instead of message IDs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Purpose {
    /// The message helps choose a leader, so it counts toward the cost of an election.
    Election,
    /// Asks the receiver to accept the sender as leader. Ignoring it with a recorded `Reason` counts as a rejection.
    Candidacy,
    /// A request, other than a bid for leadership, that the receiver can reject or ignore.
    Request,
    /// The message always rejects a request. A response that can either accept or reject has a `granted` or `success`
    /// field instead.
    Rejection,
    /// Names the sender's choice of leader. The message is drawn as a ballot.
    Vote,
    /// A binding vote or promise, which the sender persists before sending.
    DurableVote,
    /// The message only shows that its sender is alive. Sequence diagrams and the condensed event log omit it.
    Heartbeat,
    /// The message is sent regularly in normal operation. The condensed event log omits it if it has no entries.
    Routine,
    /// The message carries log entries to be replicated.
    Replication,
    /// Tells the leader that the sender stores log entries. A kind that is also sent routinely says how much of the log
    /// in an `index` or `offset` field.
    Acknowledgment,
}

/// Describes one of a protocol's message types. Its number is its index in `Message::KINDS`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MessageKind {
    /// Stable ID, such as `"vote_request"`, used in scenario files and translation keys.
    pub id: &'static str,
    /// The names of this message type's fields, in the order of their values in `FieldValues`.
    pub fields: &'static [&'static str],
    pub purposes: &'static [Purpose],
}

impl MessageKind {
    pub fn has_purpose(&self, purpose: Purpose) -> bool {
        self.purposes.contains(&purpose)
    }

    /// The value of the field `name` in a message of this kind, if it has one.
    pub fn field(&self, values: &FieldValues, name: &str) -> Option<u64> {
        let index = self.fields.iter().position(|&field| field == name)?;
        values.get(index).copied().filter(|&value| value != ABSENT)
    }

    /// The name and value of the field in which a message of this kind acknowledges a log position.
    pub fn log_position(&self, values: &FieldValues) -> Option<(&'static str, u64)> {
        if !self.has_purpose(Purpose::Acknowledgment) {
            return None;
        }
        ["index", "offset"].into_iter().find_map(|name| Some((name, self.field(values, name)?)))
    }

    /// Whether a message of this kind is background traffic: a heartbeat, or a periodic message without log entries.
    pub fn is_routine(&self, values: &FieldValues) -> bool {
        let has_entries = self.field(values, "count").is_some_and(|count| count > 0);
        self.has_purpose(Purpose::Heartbeat) || self.has_purpose(Purpose::Routine) && !has_entries
    }
}

/// A message's numeric fields, in the order of `MessageKind::fields`. Unused entries are `ABSENT`.
pub type FieldValues = [u64; 5];

/// The placeholder in a message's `FieldValues` for a field that has no value.
pub const ABSENT: u64 = u64::MAX;

/// Implemented by each protocol's message type.
pub trait Message: Clone + Eq + std::hash::Hash + std::fmt::Debug {
    const KINDS: &'static [MessageKind];

    /// This message's type, as an index into `KINDS`.
    fn kind(&self) -> u8;
    fn shape(&self) -> Shape;
    /// The term that the message is sent for, which determines its color.
    fn term(&self) -> Option<crate::sim::cluster::term_and_role::Term>;
    fn field_values(&self) -> FieldValues;
}
