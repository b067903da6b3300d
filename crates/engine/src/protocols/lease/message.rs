//! Requests from candidates to the lease service, and its responses.

use super::disk::Lease;
use super::eligibility::Lsn;
use crate::sim::cluster::term_and_role::Term;
use crate::sim::network::message::{self, ABSENT, FieldValues, MessageKind, Purpose, Shape};
use crate::sim::{Micros, NodeSet};

/// The `request_id` of a change notification that the service pushes to candidates.
pub const WATCH_ID: u64 = 0;

/// A request or response. `request_id` is at least 1 and lets a candidate recognize late responses. `members` are
/// the nodes that have a member key.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// A candidate's request to read the lease record from the lease service.
    Get { request_id: u64 },
    /// A candidate's compare-and-set request: store `lease` if its version is the stored version plus one.
    Put { request_id: u64, lease: Lease },
    /// The lease service's current record, sent in reply to a read (`Get`) or pushed as a change notification.
    Record { request_id: u64, lease: Lease, members: NodeSet },
    /// The lease service's reply to a successful write (`Put`). `lease` is the record that it stored.
    Done { request_id: u64, lease: Lease, members: NodeSet },
    /// The lease service's reply to a rejected write (`Put`). `lease` is the current record.
    Conflict { request_id: u64, lease: Lease, members: NodeSet },
    /// A request to another node's Patroni agent. `sent_at` identifies it. `is_failsafe` marks a primary's request to
    /// keep running without the service.
    GetStatus { sent_at: Micros, is_failsafe: bool },
    /// The agent's reply. A node with `nofailover` has the priority 0. `stopped_at` is its WAL position, unless that
    /// is advancing with the primary's.
    Status { sent_at: Micros, lag: u64, stopped_at: Option<Lsn>, priority: u64, is_primary: bool },
}

const LEASE_FIELDS: &[&str] = &["holder", "version", "transitions"];

impl message::Message for Message {
    const KINDS: &'static [MessageKind] = &[
        MessageKind { id: "get", fields: &[], purposes: &[Purpose::Routine] },
        MessageKind { id: "put", fields: LEASE_FIELDS, purposes: &[Purpose::Election] },
        MessageKind { id: "record", fields: LEASE_FIELDS, purposes: &[Purpose::Routine] },
        MessageKind { id: "done", fields: LEASE_FIELDS, purposes: &[Purpose::Election] },
        MessageKind { id: "conflict", fields: LEASE_FIELDS, purposes: &[Purpose::Election, Purpose::Rejection] },
        MessageKind { id: "get_status", fields: &[], purposes: &[Purpose::Routine] },
        MessageKind { id: "member_status", fields: &["lag", "priority"], purposes: &[Purpose::Routine] },
    ];

    fn kind(&self) -> u8 {
        match self {
            Message::Get { .. } => 0,
            Message::Put { .. } => 1,
            Message::Record { .. } => 2,
            Message::Done { .. } => 3,
            Message::Conflict { .. } => 4,
            Message::GetStatus { .. } => 5,
            Message::Status { .. } => 6,
        }
    }

    fn shape(&self) -> Shape {
        match self {
            Message::Get { .. } | Message::GetStatus { .. } => Shape::Request,
            Message::Put { .. } => Shape::Write,
            Message::Record { .. } | Message::Status { .. } => Shape::Reply,
            Message::Done { .. } => Shape::Grant,
            Message::Conflict { .. } => Shape::Reject,
        }
    }

    fn term(&self) -> Option<Term> {
        match self {
            Message::Put { lease, .. } | Message::Done { lease, .. } => Some(Term::new(lease.transitions)),
            _ => None,
        }
    }

    fn field_values(&self) -> FieldValues {
        match self {
            Message::Get { .. } | Message::GetStatus { .. } => [ABSENT; 5],
            Message::Status { lag, priority, .. } => [*lag, *priority, ABSENT, ABSENT, ABSENT],
            Message::Put { lease, .. }
            | Message::Record { lease, .. }
            | Message::Done { lease, .. }
            | Message::Conflict { lease, .. } => {
                [lease.holder.into(), lease.version, lease.transitions, ABSENT, ABSENT]
            }
        }
    }
}
