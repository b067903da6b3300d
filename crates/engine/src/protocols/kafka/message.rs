//! Messages between brokers and the controller.

use super::disk::{Entry, PartitionState};
use crate::sim::Micros;
use crate::sim::cluster::term_and_role::Term;
use crate::sim::network::message::Purpose::{Acknowledgment, Election, Rejection, Replication, Request, Routine};
use crate::sim::network::message::{self, ABSENT, FieldValues, MessageKind, Shape};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// Broker to controller: renews the session and reports the broker's latest partition state. `incarnation` is the
    /// broker's boot time, which lets the controller detect a restart. `wants_shutdown` asks for a controlled shutdown.
    /// `clean_shutdown` is the latest incarnation that completed one.
    Heartbeat { partition: PartitionState, incarnation: Micros, wants_shutdown: bool, clean_shutdown: Option<Micros> },
    /// Controller to broker: the partition's current leader and in-sync replicas (ISR). `incarnation` is the boot time
    /// with which the broker registered, if any, and identifies the process that the message is meant for.
    /// `fenced` is a bit mask of the brokers that have no session.
    LeaderAndIsr { partition: PartitionState, incarnation: Option<Micros>, fenced: u32 },
    /// Leader to controller: asks to set the in-sync replicas to `isr`, a bit mask of broker ids, provided that
    /// `leader_epoch` and the partition state's `version` are still current.
    AlterIsr { leader_epoch: u32, version: u64, isr: u32 },
    /// Follower to leader: requests records from `offset` on. `last_epoch` is the epoch of the follower's last record.
    Fetch { epoch: u32, offset: u32, last_epoch: u32 },
    /// Leader to follower: the records from `offset` on, which may be none.
    Records { epoch: u32, offset: u32, entries: Vec<Entry>, high_watermark: u32 },
    /// Leader to follower: the follower's log has diverged and must be truncated to offset `truncate_to`. The other
    /// fields echo the fetch, so a late duplicate can't drop newer records.
    Diverged { epoch: u32, offset: u32, last_epoch: u32, truncate_to: u32 },
    /// Leader to follower: rejects a fetch that had a stale leader epoch. `epoch` is the current one.
    Fenced { epoch: u32 },
}

/// The kind numbers of the messages that replicate a write.
pub(super) const FETCH: u8 = 3;
pub(super) const RECORDS: u8 = 4;

impl message::Message for Message {
    const KINDS: &'static [MessageKind] = &[
        MessageKind { id: "beat", fields: &[], purposes: &[Routine] },
        MessageKind { id: "state", fields: &["epoch", "leader", "version"], purposes: &[Election, Routine] },
        MessageKind { id: "alter_isr", fields: &["epoch", "version"], purposes: &[Request] },
        MessageKind { id: "fetch", fields: &["epoch", "offset"], purposes: &[Request, Routine, Acknowledgment] },
        MessageKind { id: "records", fields: &["epoch", "offset", "count"], purposes: &[Replication, Routine] },
        MessageKind { id: "diverged", fields: &["epoch", "offset"], purposes: &[Rejection] },
        MessageKind { id: "fenced", fields: &["epoch"], purposes: &[Rejection] },
    ];

    fn kind(&self) -> u8 {
        match self {
            Message::Heartbeat { .. } => 0,
            Message::LeaderAndIsr { .. } => 1,
            Message::AlterIsr { .. } => 2,
            Message::Fetch { .. } => FETCH,
            Message::Records { .. } => RECORDS,
            Message::Diverged { .. } => 5,
            Message::Fenced { .. } => 6,
        }
    }

    fn shape(&self) -> Shape {
        match self {
            Message::Heartbeat { .. } => Shape::Heartbeat,
            Message::LeaderAndIsr { .. } => Shape::Command,
            Message::AlterIsr { .. } => Shape::Write,
            Message::Fetch { .. } => Shape::Request,
            Message::Records { entries, .. } if entries.is_empty() => Shape::Reply,
            Message::Records { .. } => Shape::Entries,
            Message::Diverged { .. } | Message::Fenced { .. } => Shape::Reject,
        }
    }

    fn term(&self) -> Option<Term> {
        let epoch = match self {
            Message::Heartbeat { .. } => return None,
            Message::LeaderAndIsr { partition, .. } => partition.leader_epoch,
            Message::AlterIsr { leader_epoch, .. } => *leader_epoch,
            Message::Fetch { epoch, .. }
            | Message::Records { epoch, .. }
            | Message::Diverged { epoch, .. }
            | Message::Fenced { epoch } => *epoch,
        };
        (epoch > 0).then(|| Term::new(epoch.into()))
    }

    fn field_values(&self) -> FieldValues {
        let pad = |a: u64, b: u64, c: u64| [a, b, c, ABSENT, ABSENT];
        match self {
            Message::Heartbeat { .. } => [ABSENT; 5],
            Message::LeaderAndIsr { partition: p, .. } => pad(p.leader_epoch.into(), p.leader.into(), p.version),
            Message::AlterIsr { leader_epoch, version, .. } => pad((*leader_epoch).into(), *version, ABSENT),
            Message::Fetch { epoch, offset, .. } => pad((*epoch).into(), (*offset).into(), ABSENT),
            Message::Records { epoch, offset, entries, .. } => {
                pad((*epoch).into(), (*offset).into(), entries.len() as u64)
            }
            Message::Diverged { epoch, truncate_to, .. } => pad((*epoch).into(), (*truncate_to).into(), ABSENT),
            Message::Fenced { epoch } => pad((*epoch).into(), ABSENT, ABSENT),
        }
    }
}
