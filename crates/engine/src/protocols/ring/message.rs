//! Messages that travel around the ring.

use crate::sim::ProcessId;
use crate::sim::cluster::term_and_role::Term;
use crate::sim::network::message::Purpose::{Candidacy, Election, Heartbeat};
use crate::sim::network::message::{ABSENT, FieldValues, Message, MessageKind, Shape};

/// A ring message. `hops` counts the sends so far, starting at 1 for the originator.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum RingMessage {
    /// Nominates `candidate`, the highest id seen so far on the ring. `hops` counts the sends so far.
    Election { candidate: ProcessId, hops: u8 },
    /// Announces that `leader` won, because its id circled the ring. `hops` counts the sends so far.
    Elected { leader: ProcessId, hops: u8 },
    /// The leader's heartbeat, passed around the ring. `hops` counts the sends so far.
    Alive { leader: ProcessId, hops: u8 },
    /// Acknowledges a message, so that its sender doesn't presume this node dead and skip it.
    Ack,
}

impl Message for RingMessage {
    const KINDS: &'static [MessageKind] = &[
        MessageKind { id: "election", fields: &["candidate", "hops"], purposes: &[Election, Candidacy] },
        MessageKind { id: "elected", fields: &["leader", "hops"], purposes: &[Election] },
        MessageKind { id: "alive", fields: &["leader", "hops"], purposes: &[Heartbeat] },
        MessageKind { id: "ack", fields: &[], purposes: &[Heartbeat] },
    ];

    fn kind(&self) -> u8 {
        match self {
            RingMessage::Election { .. } => 0,
            RingMessage::Elected { .. } => 1,
            RingMessage::Alive { .. } => 2,
            RingMessage::Ack => 3,
        }
    }

    fn shape(&self) -> Shape {
        match self {
            RingMessage::Election { .. } => Shape::Request,
            RingMessage::Elected { .. } => Shape::Command,
            RingMessage::Alive { .. } => Shape::Heartbeat,
            RingMessage::Ack => Shape::Reply,
        }
    }

    fn term(&self) -> Option<Term> {
        None
    }

    fn field_values(&self) -> FieldValues {
        match *self {
            RingMessage::Election { candidate: node, hops }
            | RingMessage::Elected { leader: node, hops }
            | RingMessage::Alive { leader: node, hops } => [node.number().into(), hops.into(), ABSENT, ABSENT, ABSENT],
            RingMessage::Ack => [ABSENT; 5],
        }
    }
}

impl RingMessage {
    /// A copy of the message with the hop count incremented.
    pub(super) fn next_hop(mut self) -> RingMessage {
        if let Self::Election { hops, .. } | Self::Elected { hops, .. } | Self::Alive { hops, .. } = &mut self {
            *hops = hops.saturating_add(1);
        }
        self
    }
}
