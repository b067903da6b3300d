//! Messages between Bully nodes.

use crate::sim::cluster::term_and_role::Term;
use crate::sim::network::message::Purpose::{Candidacy, Election, Heartbeat, Rejection};
use crate::sim::network::message::{ABSENT, FieldValues, Message, MessageKind, Shape};

/// Identifies one election attempt by a node. The incarnation is durable (Stoller), so a reply meant for an earlier
/// incarnation can't be mistaken for a current one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Attempt {
    pub incarnation: u32,
    pub number: u32,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum BullyMessage {
    /// Starts an election by asking a node with a higher ID whether it is alive.
    Election { attempt: Attempt },
    /// Reply to an Election message: the sender has a higher ID, is alive and takes over the election.
    Ok { attempt: Attempt },
    /// Announces that the sender is the new coordinator. `reply_to` identifies the last election that the sender saw
    /// the receiver start, so that the receiver can ignore an outdated announcement.
    Coordinator { reply_to: Option<Attempt> },
    /// The coordinator's periodic message that tells the other nodes that it is alive and still leading.
    Heartbeat,
    /// Tells a candidate or the coordinator that the sender is reachable and counts toward its quorum (B-10). `attempt`
    /// is the candidate's election attempt, or `None` in reply to a heartbeat.
    Here { attempt: Option<Attempt> },
}

impl Message for BullyMessage {
    const KINDS: &'static [MessageKind] = &[
        MessageKind { id: "election", fields: &["incarnation", "attempt"], purposes: &[Election, Candidacy] },
        MessageKind { id: "ok", fields: &["incarnation", "attempt"], purposes: &[Election, Rejection] },
        MessageKind { id: "coordinator", fields: &["incarnation", "attempt"], purposes: &[Election] },
        MessageKind { id: "heartbeat", fields: &[], purposes: &[Heartbeat] },
        MessageKind { id: "here", fields: &["incarnation", "attempt"], purposes: &[Heartbeat] },
    ];

    fn kind(&self) -> u8 {
        match self {
            BullyMessage::Election { .. } => 0,
            BullyMessage::Ok { .. } => 1,
            BullyMessage::Coordinator { .. } => 2,
            BullyMessage::Heartbeat => 3,
            BullyMessage::Here { .. } => 4,
        }
    }

    fn shape(&self) -> Shape {
        match self {
            BullyMessage::Election { .. } => Shape::Request,
            BullyMessage::Ok { .. } => Shape::Reject,
            BullyMessage::Coordinator { .. } => Shape::Command,
            BullyMessage::Heartbeat => Shape::Heartbeat,
            BullyMessage::Here { .. } => Shape::Reply,
        }
    }

    fn term(&self) -> Option<Term> {
        None
    }

    fn field_values(&self) -> FieldValues {
        let attempt_fields =
            |attempt: Attempt| [u64::from(attempt.incarnation), u64::from(attempt.number), ABSENT, ABSENT, ABSENT];
        match *self {
            BullyMessage::Election { attempt } | BullyMessage::Ok { attempt } => attempt_fields(attempt),
            BullyMessage::Coordinator { reply_to: attempt } | BullyMessage::Here { attempt } => {
                attempt.map_or([ABSENT; 5], attempt_fields)
            }
            BullyMessage::Heartbeat => [ABSENT; 5],
        }
    }
}
