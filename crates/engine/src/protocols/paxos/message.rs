//! Paxos messages.

use super::value::Value;
use super::{Ballot, Slot};
use crate::sim::cluster::term_and_role::Term;
use crate::sim::network::message::Purpose::{
    Acknowledgment, Candidacy, DurableVote, Election, Heartbeat, Rejection, Replication, Request,
};
use crate::sim::network::message::{ABSENT, FieldValues, Message, MessageKind, Shape};

/// A value that an acceptor has accepted, with its log slot and ballot, as reported in a Promise.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct AcceptedSlot {
    pub slot: Slot,
    pub ballot: Ballot,
    pub value: Value,
}

/// Why an acceptor rejected a ballot.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum NackReason {
    /// The acceptor has promised an equal or higher ballot.
    Preempted,
    /// The acceptor has granted a lease to another leader, or may have done so before a crash.
    Leased,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum PaxosMessage {
    /// Phase 1a: asks acceptors to promise `ballot` for all log slots from `first_slot` on.
    Prepare { ballot: Ballot, first_slot: Slot },
    /// Phase 1b: the acceptor promises to reject ballots below `ballot` and reports the values that it has accepted.
    Promise { ballot: Ballot, accepted: Vec<AcceptedSlot> },
    /// Phase 2a: asks acceptors to accept `value` in `slot`. The leader knows all slots up to `chosen` to be chosen.
    Accept { ballot: Ballot, slot: Slot, value: Value, chosen: Slot },
    /// Phase 2b: the acceptor reports that it has accepted `value` for `slot` in `ballot`.
    Accepted { ballot: Ballot, slot: Slot, value: Value },
    /// Rejects `ballot` and reports the ballot that the acceptor has promised.
    Nack { ballot: Ballot, promised: Ballot, reason: NackReason },
    /// Asserts leadership and reports that all log slots up to `chosen` are chosen. `seq` counts the heartbeats in this
    /// ballot.
    Heartbeat { ballot: Ballot, seq: u64, chosen: Slot },
    /// Acknowledges heartbeat `seq`, and grants a lease if leases are enabled. The sender has learned all slots up to
    /// `chosen`.
    HeartbeatReply { ballot: Ballot, seq: u64, chosen: Slot },
    /// Catch-up message for a lagging node: the values chosen for the log slots from `first_slot` on.
    Chosen { ballot: Ballot, first_slot: Slot, values: Vec<Value> },
    /// Asks whether the recipient has a leader. Carries the highest ballot that the sender has seen.
    Probe { ballot: Ballot },
    /// Answers `Probe`: whether the sender has a leader, and the `ballot` and `seq` of the latest known heartbeat.
    ProbeReply { ballot: Ballot, seq: u64, has_leader: bool },
}

/// The kind numbers of the messages that replicate a write.
pub(super) const ACCEPT: u8 = 2;
pub(super) const ACCEPTED: u8 = 3;

impl PaxosMessage {
    /// The ballot that the message refers to.
    pub(crate) fn ballot(&self) -> Ballot {
        use PaxosMessage::*;
        match *self {
            Prepare { ballot, .. }
            | Promise { ballot, .. }
            | Accept { ballot, .. }
            | Accepted { ballot, .. }
            | Nack { ballot, .. }
            | Heartbeat { ballot, .. }
            | HeartbeatReply { ballot, .. }
            | Chosen { ballot, .. }
            | Probe { ballot }
            | ProbeReply { ballot, .. } => ballot,
        }
    }
}

impl Message for PaxosMessage {
    const KINDS: &'static [MessageKind] = &[
        MessageKind { id: "prepare", fields: &["ballot", "by", "slot"], purposes: &[Election, Candidacy] },
        MessageKind {
            id: "promise",
            fields: &["ballot", "by", "accepted_slots", "accepted_ballot", "accepted_by"],
            purposes: &[Election, DurableVote],
        },
        MessageKind {
            id: "accept",
            fields: &["ballot", "by", "slot", "value", "chosen"],
            purposes: &[Request, Replication],
        },
        MessageKind { id: "accepted", fields: &["ballot", "by", "slot", "value"], purposes: &[Acknowledgment] },
        MessageKind {
            id: "nack",
            fields: &["ballot", "by", "promised", "promised_by", "leased"],
            purposes: &[Rejection],
        },
        MessageKind { id: "heartbeat", fields: &["ballot", "by", "beat", "chosen"], purposes: &[Heartbeat] },
        MessageKind { id: "heartbeat_reply", fields: &["ballot", "by", "beat", "chosen"], purposes: &[Heartbeat] },
        MessageKind { id: "chosen", fields: &["ballot", "by", "slot", "count"], purposes: &[] },
        MessageKind { id: "probe", fields: &["ballot", "by"], purposes: &[] },
        MessageKind { id: "probe_reply", fields: &["ballot", "by", "beat", "follows"], purposes: &[] },
    ];

    fn kind(&self) -> u8 {
        match self {
            PaxosMessage::Prepare { .. } => 0,
            PaxosMessage::Promise { .. } => 1,
            PaxosMessage::Accept { .. } => ACCEPT,
            PaxosMessage::Accepted { .. } => ACCEPTED,
            PaxosMessage::Nack { .. } => 4,
            PaxosMessage::Heartbeat { .. } => 5,
            PaxosMessage::HeartbeatReply { .. } => 6,
            PaxosMessage::Chosen { .. } => 7,
            PaxosMessage::Probe { .. } => 8,
            PaxosMessage::ProbeReply { .. } => 9,
        }
    }

    fn shape(&self) -> Shape {
        match self {
            PaxosMessage::Prepare { .. } | PaxosMessage::Probe { .. } => Shape::Request,
            PaxosMessage::Promise { .. } => Shape::Grant,
            PaxosMessage::Accept { .. } | PaxosMessage::Chosen { .. } => Shape::Entries,
            PaxosMessage::Nack { .. } => Shape::Reject,
            PaxosMessage::Heartbeat { .. } => Shape::Heartbeat,
            PaxosMessage::Accepted { .. } => Shape::Reply,
            PaxosMessage::HeartbeatReply { .. } | PaxosMessage::ProbeReply { .. } => Shape::Reply,
        }
    }

    fn term(&self) -> Option<Term> {
        match self {
            PaxosMessage::Nack { promised, .. } => Some(*promised),
            other => Some(other.ballot()).filter(|ballot| ballot.number > 0),
        }
    }

    fn field_values(&self) -> FieldValues {
        let Ballot { number, node: by } = self.ballot();
        let fields = |a, b, c| [number, u64::from(by), a, b, c];
        match self {
            PaxosMessage::Prepare { first_slot, .. } => fields(*first_slot, ABSENT, ABSENT),
            PaxosMessage::Promise { accepted, .. } => {
                let highest = accepted.iter().map(|report| report.ballot).max();
                let (number, node) = highest.map_or((ABSENT, ABSENT), |ballot| (ballot.number, ballot.node.into()));
                fields(accepted.len() as u64, number, node)
            }
            PaxosMessage::Accept { slot, value, chosen, .. } => fields(*slot, value.number(), *chosen),
            PaxosMessage::Accepted { slot, value, .. } => fields(*slot, value.number(), ABSENT),
            PaxosMessage::Nack { promised, reason, .. } => {
                fields(promised.number, u64::from(promised.node), u64::from(*reason == NackReason::Leased))
            }
            PaxosMessage::Heartbeat { seq, chosen, .. } | PaxosMessage::HeartbeatReply { seq, chosen, .. } => {
                fields(*seq, *chosen, ABSENT)
            }
            PaxosMessage::Chosen { first_slot, values, .. } => fields(*first_slot, values.len() as u64, ABSENT),
            PaxosMessage::Probe { .. } => fields(ABSENT, ABSENT, ABSENT),
            PaxosMessage::ProbeReply { seq, has_leader, .. } => fields(*seq, u64::from(*has_leader), ABSENT),
        }
    }
}
