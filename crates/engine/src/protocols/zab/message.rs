//! Messages between Zab servers: election notifications, and packets between a leader and its learners.

use super::disk::Txn;
use super::membership::Voters;
use super::vote::{Ballot, State};
use super::zxid::Zxid;
use crate::sim::cluster::term_and_role::Term;
use crate::sim::network::message::{self, ABSENT, FieldValues, MessageKind, Purpose, Shape};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// A Fast Leader Election message that tells a peer which server the sender votes for.
    Notification(Ballot),
    /// A packet between a leader and a learner (a follower or observer). The learner chooses the `connection` number.
    Zab { connection: u64, packet: Packet },
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Packet {
    /// FOLLOWERINFO: opens the connection and reports the follower's accepted epoch.
    FollowerInfo { accepted_epoch: u32 },
    /// Connection refused: the peer isn't leading, or hasn't opened its port yet.
    Refused,
    /// LEADERINFO: the prospective leader proposes its new epoch to a follower.
    LeaderInfo { epoch: u32 },
    /// ACKEPOCH: acknowledges the new epoch and reports the follower's current epoch and last zxid. `current_epoch` is
    /// `None` if the follower had already accepted the new epoch; such an ack doesn't count toward the quorum.
    AckEpoch { current_epoch: Option<u32>, zxid: Zxid },
    /// DIFF: the leader will synchronize the follower by sending its missing transactions up to zxid `to`.
    Diff { to: Zxid },
    /// TRUNC: the follower must discard its transactions after `to`.
    Trunc { to: Zxid },
    /// SNAP: the leader sends a snapshot that replaces the follower's whole transaction history.
    Snap { history: Vec<Txn> },
    /// PROPOSAL: asks a follower to log a transaction.
    Proposal(Txn),
    /// COMMIT: all transactions up to `zxid` are committed.
    Commit { zxid: Zxid },
    /// NEWLEADER: the leader of `epoch` has finished sending its history and asks the follower to ack it.
    NewLeader { epoch: u32 },
    /// ACK: all transactions up to `zxid` are durable. A zxid with counter 0 acknowledges NEWLEADER.
    Ack { zxid: Zxid },
    /// UPTODATE: the follower may start serving clients.
    UpToDate,
    /// PING: the leader's heartbeat.
    Ping,
    /// A follower's or observer's reply to the leader's PING heartbeat.
    Pong,
    /// A client write that a follower forwards to the leader.
    Request { id: u32, value: u64 },
    /// The sender closed the connection.
    Closed,
    /// INFORM: sends a committed transaction to an observer.
    Inform(Txn),
    /// Tells a peer the voter set after the last reconfiguration. Sent just before an election notification.
    Voters(Voters),
}

/// The kind numbers of the messages that replicate a write.
pub(super) const PROPOSAL: u8 = 10;
pub(super) const ACK: u8 = 13;

const VOTE_FIELDS: &[&str] = &["leader", "epoch", "zxid_epoch", "zxid_counter", "round"];
const TXN_FIELDS: &[&str] = &["zxid_epoch", "zxid_counter", "value"];
const ZXID_FIELDS: &[&str] = &["zxid_epoch", "zxid_counter"];

impl message::Message for Message {
    const KINDS: &'static [MessageKind] = &[
        MessageKind { id: "looking_vote", fields: VOTE_FIELDS, purposes: &[Purpose::Election, Purpose::Vote] },
        MessageKind { id: "following_vote", fields: VOTE_FIELDS, purposes: &[Purpose::Election, Purpose::Vote] },
        MessageKind { id: "leading_vote", fields: VOTE_FIELDS, purposes: &[Purpose::Election, Purpose::Vote] },
        MessageKind { id: "follower_info", fields: &["epoch"], purposes: &[Purpose::Election, Purpose::Request] },
        MessageKind { id: "refused", fields: &[], purposes: &[Purpose::Rejection] },
        MessageKind { id: "leader_info", fields: &["epoch"], purposes: &[Purpose::Election] },
        MessageKind {
            id: "ack_epoch",
            fields: &["zxid_epoch", "zxid_counter", "epoch"],
            purposes: &[Purpose::Election, Purpose::DurableVote],
        },
        MessageKind { id: "diff", fields: ZXID_FIELDS, purposes: &[Purpose::Replication] },
        MessageKind { id: "trunc", fields: ZXID_FIELDS, purposes: &[] },
        MessageKind { id: "snap", fields: &["zxid_epoch", "zxid_counter", "count"], purposes: &[Purpose::Replication] },
        MessageKind { id: "proposal", fields: TXN_FIELDS, purposes: &[Purpose::Replication] },
        MessageKind { id: "commit", fields: ZXID_FIELDS, purposes: &[] },
        MessageKind { id: "new_leader", fields: &["epoch"], purposes: &[] },
        MessageKind { id: "ack", fields: ZXID_FIELDS, purposes: &[Purpose::Acknowledgment] },
        MessageKind { id: "up_to_date", fields: &[], purposes: &[] },
        MessageKind { id: "ping", fields: &[], purposes: &[Purpose::Heartbeat] },
        MessageKind { id: "pong", fields: &[], purposes: &[Purpose::Routine] },
        MessageKind { id: "request", fields: &["request", "value"], purposes: &[] },
        MessageKind { id: "closed", fields: &[], purposes: &[Purpose::Rejection] },
        MessageKind { id: "inform", fields: TXN_FIELDS, purposes: &[] },
        MessageKind { id: "voters", fields: &["count"], purposes: &[] },
    ];

    fn kind(&self) -> u8 {
        match self {
            Message::Notification(ballot) => ballot.state as u8,
            Message::Zab { packet, .. } => packet.kind(),
        }
    }

    fn shape(&self) -> Shape {
        match self {
            Message::Notification(ballot) if ballot.state == State::Looking => Shape::Request,
            Message::Notification(_) => Shape::Grant,
            Message::Zab { packet, .. } => packet.shape(),
        }
    }

    fn term(&self) -> Option<Term> {
        let epoch = match self {
            Message::Notification(ballot) => ballot.vote.epoch,
            Message::Zab { packet, .. } => match packet {
                Packet::LeaderInfo { epoch } | Packet::NewLeader { epoch } => *epoch,
                Packet::Proposal(txn) | Packet::Inform(txn) => txn.zxid.epoch,
                Packet::Commit { zxid } | Packet::Ack { zxid } => zxid.epoch,
                _ => return None,
            },
        };
        (epoch > 0).then(|| Term::new(epoch.into()))
    }

    fn field_values(&self) -> FieldValues {
        let zxid_and = |zxid: Zxid, extra: u64| [zxid.epoch.into(), zxid.counter.into(), extra, ABSENT, ABSENT];
        let single_field = |number: u64| [number, ABSENT, ABSENT, ABSENT, ABSENT];
        match self {
            Message::Notification(Ballot { vote, round, .. }) => {
                [vote.leader.into(), vote.epoch, vote.zxid.epoch, vote.zxid.counter, *round].map(u64::from)
            }
            Message::Zab { packet, .. } => match packet {
                Packet::FollowerInfo { accepted_epoch } => single_field((*accepted_epoch).into()),
                Packet::LeaderInfo { epoch } | Packet::NewLeader { epoch } => single_field((*epoch).into()),
                Packet::AckEpoch { current_epoch, zxid } => zxid_and(*zxid, current_epoch.map_or(ABSENT, u64::from)),
                Packet::Diff { to } | Packet::Trunc { to } => zxid_and(*to, ABSENT),
                Packet::Commit { zxid } | Packet::Ack { zxid } => zxid_and(*zxid, ABSENT),
                Packet::Snap { history } => {
                    zxid_and(history.last().map_or(Zxid::ZERO, |txn| txn.zxid), history.len() as u64)
                }
                Packet::Proposal(txn) | Packet::Inform(txn) => zxid_and(txn.zxid, txn.client_value()),
                Packet::Voters(voters) => single_field(voters.servers.len() as u64),
                Packet::Request { id, value } => [u64::from(*id), *value, ABSENT, ABSENT, ABSENT],
                Packet::Refused | Packet::UpToDate | Packet::Ping | Packet::Pong | Packet::Closed => [ABSENT; 5],
            },
        }
    }
}

impl Packet {
    fn kind(&self) -> u8 {
        match self {
            Packet::FollowerInfo { .. } => 3,
            Packet::Refused => 4,
            Packet::LeaderInfo { .. } => 5,
            Packet::AckEpoch { .. } => 6,
            Packet::Diff { .. } => 7,
            Packet::Trunc { .. } => 8,
            Packet::Snap { .. } => 9,
            Packet::Proposal(_) => PROPOSAL,
            Packet::Commit { .. } => 11,
            Packet::NewLeader { .. } => 12,
            Packet::Ack { .. } => ACK,
            Packet::UpToDate => 14,
            Packet::Ping => 15,
            Packet::Pong => 16,
            Packet::Request { .. } => 17,
            Packet::Closed => 18,
            Packet::Inform(_) => 19,
            Packet::Voters(_) => 20,
        }
    }

    fn shape(&self) -> Shape {
        match self {
            Packet::FollowerInfo { .. } => Shape::Request,
            Packet::Refused | Packet::Closed => Shape::Reject,
            Packet::AckEpoch { .. } => Shape::Grant,
            Packet::Diff { .. } | Packet::Trunc { .. } | Packet::Snap { .. } => Shape::Entries,
            Packet::Proposal(_) | Packet::Inform(_) => Shape::Entries,
            Packet::Ping => Shape::Heartbeat,
            Packet::Ack { .. } | Packet::Pong => Shape::Reply,
            Packet::Request { .. } => Shape::Write,
            Packet::LeaderInfo { .. } | Packet::NewLeader { .. } | Packet::UpToDate => Shape::Command,
            Packet::Commit { .. } | Packet::Voters(_) => Shape::Command,
        }
    }
}
