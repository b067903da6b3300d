//! Messages between ZooKeeper clients and servers, and within the ensemble.

use super::data_tree::{DataTree, Operation, Origin, SessionId, Txn, Znode};
use crate::sim::Micros;
use crate::sim::cluster::term_and_role::Term;
use crate::sim::network::message::{self, ABSENT, FieldValues, MessageKind, Purpose, Shape};

/// An epoch and the last transaction number seen in it. ZooKeeper packs both into one zxid.
pub type EpochZxid = (u32, u64);

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// A request from a client to a server. `connection` is the client's own number for the connection.
    Request { connection: u64, request: ClientRequest },
    /// A server's reply, with the server's latest epoch and zxid.
    Reply { connection: u64, last_seen: EpochZxid, reply: Reply },
    /// A message between servers.
    Ensemble(PeerMessage),
}

/// A request from a client to a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ClientRequest {
    /// Resumes `session`, or opens a new session if it is `None`.
    Connect { session: Option<SessionId>, last_seen: EpochZxid, timeout: Micros },
    /// A client heartbeat that keeps the session alive.
    Ping,
    /// Asks for an ephemeral sequential znode, tagged with `guid` so the client can find it after a lost reply.
    Create { guid: u64 },
    /// Asks for the children of the election znode: the znodes of all clients that compete for leadership.
    GetChildren,
    /// Asks the server to send a `WatchEvent` when the znode with this sequence number is deleted.
    Watch { sequence: u32 },
    /// Deletes the client's znode.
    Delete { sequence: u32 },
    /// Ends the session, which deletes its znodes.
    CloseSession,
    /// Asks the server to reply once it has applied all earlier writes, so that the next read is up to date.
    Sync,
    /// Closes the connection but keeps the session.
    Disconnect,
}

/// A reply or notification from a server to a client.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Reply {
    /// The session is open, with the negotiated timeout.
    Connected { session: SessionId, timeout: Micros },
    /// The session has expired.
    Expired,
    /// The server refused the connection: it isn't serving clients, or is behind the client's last seen zxid.
    Refused,
    /// Confirms a client's `Create` request and returns the new ephemeral sequential znode.
    Created { znode: Znode },
    /// Answers `GetChildren` with the znodes of all clients that compete for leadership.
    Children { znodes: Vec<Znode> },
    /// Answers a request to watch the znode numbered `sequence`. The watch is set only if the znode `exists`.
    Watching { sequence: u32, exists: bool },
    /// Confirms the deletion of the znode numbered `sequence`. Also sent if the znode was already gone.
    Deleted { sequence: u32 },
    /// The server has applied all writes that preceded the client's `Sync` request.
    Synced,
    /// Notifies the client that the znode that it was watching, numbered `sequence`, was deleted.
    WatchEvent { sequence: u32 },
    /// The server's answer to a client's `Ping` heartbeat.
    Pong,
    /// The server closed the connection.
    Closed,
}

/// A message between servers of the ensemble.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum PeerMessage {
    /// A leaderless server asks to follow the receiver, in case the receiver is the ensemble's leader.
    Join { accepted_epoch: u32 },
    /// Answers a request to follow (`Join`): the sender has no leader either.
    NoLeader,
    /// Asks to lead `epoch`. `last_logged` is the sender's current epoch and last zxid.
    Claim { epoch: u32, last_logged: (u32, u64) },
    /// A vote for the candidate that asked, with a `Claim` message, to lead the ensemble in `epoch`.
    Grant { epoch: u32 },
    /// The leader's complete state, sent to a joining follower: its data tree and uncommitted transactions.
    Snapshot { epoch: u32, tree: DataTree, uncommitted: Vec<Txn> },
    /// Asks a follower to log a transaction.
    Propose { epoch: u32, txn: Txn },
    /// A follower tells the leader that all transactions up to `zxid` are durable on its disk.
    Ack { epoch: u32, zxid: u64 },
    /// The leader tells a follower that all transactions up to `zxid` are committed.
    Commit { epoch: u32, zxid: u64 },
    /// Tells a follower that the ensemble's leader is still alive. Sent every half tick.
    Heartbeat { epoch: u32 },
    /// A follower's answer to a heartbeat, listing the client sessions active since its previous answer.
    HeartbeatReply { epoch: u32, touched_sessions: Vec<SessionId> },
    /// Forwards a client's operation to the leader.
    Submit { operation: Operation, origin: Origin },
    /// Asks the leader whether a reconnecting client's session is still alive.
    Validate { session: SessionId, origin: Origin },
    /// The leader's reply to `Validate`: whether the reconnecting client's session is still alive.
    Validated { session: SessionId, alive: bool, origin: Origin },
}

const SESSION_FIELDS: &[&str] = &["session"];
const SEQUENCE_FIELDS: &[&str] = &["sequence"];
const ZXID_FIELDS: &[&str] = &["zxid"];

impl message::Message for Message {
    const KINDS: &'static [MessageKind] = &[
        MessageKind { id: "connect", fields: &["session", "zxid"], purposes: &[] },
        MessageKind { id: "ping", fields: &[], purposes: &[Purpose::Heartbeat] },
        MessageKind { id: "create", fields: &[], purposes: &[Purpose::Election] },
        MessageKind { id: "get_children", fields: &[], purposes: &[Purpose::Election] },
        MessageKind { id: "watch", fields: SEQUENCE_FIELDS, purposes: &[Purpose::Election] },
        MessageKind { id: "delete", fields: SEQUENCE_FIELDS, purposes: &[] },
        MessageKind { id: "close_session", fields: &[], purposes: &[] },
        MessageKind { id: "bye", fields: &[], purposes: &[] },
        MessageKind { id: "connected", fields: SESSION_FIELDS, purposes: &[] },
        MessageKind { id: "expired", fields: &[], purposes: &[Purpose::Rejection] },
        MessageKind { id: "refused", fields: &[], purposes: &[Purpose::Rejection] },
        MessageKind { id: "created", fields: &["sequence", "zxid"], purposes: &[Purpose::Election] },
        MessageKind { id: "children", fields: &["count", "zxid"], purposes: &[Purpose::Election] },
        MessageKind { id: "watching", fields: &["sequence", "exists"], purposes: &[Purpose::Election] },
        MessageKind { id: "deleted", fields: SEQUENCE_FIELDS, purposes: &[] },
        MessageKind { id: "event", fields: SEQUENCE_FIELDS, purposes: &[Purpose::Election] },
        MessageKind { id: "pong", fields: ZXID_FIELDS, purposes: &[Purpose::Routine] },
        MessageKind { id: "closed", fields: &[], purposes: &[Purpose::Rejection] },
        MessageKind { id: "join", fields: &["epoch"], purposes: &[] },
        MessageKind { id: "idle", fields: &[], purposes: &[] },
        MessageKind { id: "claim", fields: &["epoch", "zxid"], purposes: &[] },
        MessageKind { id: "grant", fields: &["epoch"], purposes: &[] },
        MessageKind { id: "install", fields: &["epoch", "zxid"], purposes: &[] },
        MessageKind { id: "propose", fields: &["epoch", "zxid"], purposes: &[] },
        MessageKind { id: "logged", fields: &["epoch", "zxid"], purposes: &[] },
        MessageKind { id: "commit", fields: &["epoch", "zxid"], purposes: &[] },
        MessageKind { id: "beat", fields: &["epoch"], purposes: &[Purpose::Routine] },
        MessageKind { id: "beat_reply", fields: &["epoch", "sessions"], purposes: &[Purpose::Routine] },
        MessageKind { id: "submit", fields: &[], purposes: &[] },
        MessageKind { id: "validate", fields: SESSION_FIELDS, purposes: &[] },
        MessageKind { id: "validated", fields: &["session", "alive"], purposes: &[] },
        MessageKind { id: "sync", fields: &[], purposes: &[] },
        MessageKind { id: "synced", fields: &["zxid"], purposes: &[] },
    ];

    fn kind(&self) -> u8 {
        match self {
            Message::Request { request, .. } => match request {
                ClientRequest::Connect { .. } => 0,
                ClientRequest::Ping => 1,
                ClientRequest::Create { .. } => 2,
                ClientRequest::GetChildren => 3,
                ClientRequest::Watch { .. } => 4,
                ClientRequest::Delete { .. } => 5,
                ClientRequest::CloseSession => 6,
                ClientRequest::Disconnect => 7,
                ClientRequest::Sync => 31,
            },
            Message::Reply { reply, .. } => match reply {
                Reply::Connected { .. } => 8,
                Reply::Expired => 9,
                Reply::Refused => 10,
                Reply::Created { .. } => 11,
                Reply::Children { .. } => 12,
                Reply::Watching { .. } => 13,
                Reply::Deleted { .. } => 14,
                Reply::WatchEvent { .. } => 15,
                Reply::Pong => 16,
                Reply::Closed => 17,
                Reply::Synced => 32,
            },
            Message::Ensemble(message) => match message {
                PeerMessage::Join { .. } => 18,
                PeerMessage::NoLeader => 19,
                PeerMessage::Claim { .. } => 20,
                PeerMessage::Grant { .. } => 21,
                PeerMessage::Snapshot { .. } => 22,
                PeerMessage::Propose { .. } => 23,
                PeerMessage::Ack { .. } => 24,
                PeerMessage::Commit { .. } => 25,
                PeerMessage::Heartbeat { .. } => 26,
                PeerMessage::HeartbeatReply { .. } => 27,
                PeerMessage::Submit { .. } => 28,
                PeerMessage::Validate { .. } => 29,
                PeerMessage::Validated { .. } => 30,
            },
        }
    }

    fn shape(&self) -> Shape {
        match self.kind() {
            0 | 3 | 4 | 18 | 20 | 29 | 31 => Shape::Request,
            1 | 26 => Shape::Heartbeat,
            2 | 5 | 6 | 28 => Shape::Write,
            8 | 21 => Shape::Grant,
            7 | 9 | 10 | 17 => Shape::Reject,
            12 | 22 | 23 => Shape::Entries,
            15 | 25 => Shape::Command,
            _ => Shape::Reply,
        }
    }

    fn term(&self) -> Option<Term> {
        match self {
            Message::Reply { reply: Reply::Created { znode }, .. } => Some(Term::new(znode.czxid)),
            _ => None,
        }
    }

    fn field_values(&self) -> FieldValues {
        let two_fields = |a: u64, b: u64| [a, b, ABSENT, ABSENT, ABSENT];
        let one_field = |a: u64| two_fields(a, ABSENT);
        match self {
            Message::Request { request, .. } => match request {
                ClientRequest::Connect { session, last_seen, .. } => two_fields(session.unwrap_or(ABSENT), last_seen.1),
                ClientRequest::Watch { sequence } | ClientRequest::Delete { sequence } => one_field((*sequence).into()),
                _ => [ABSENT; 5],
            },
            Message::Reply { last_seen: (_, zxid), reply, .. } => match reply {
                Reply::Connected { session, .. } => one_field(*session),
                Reply::Created { znode } => two_fields(znode.sequence.into(), znode.czxid),
                Reply::Children { znodes } => two_fields(znodes.len() as u64, *zxid),
                Reply::Watching { sequence, exists } => two_fields((*sequence).into(), (*exists).into()),
                Reply::Deleted { sequence } | Reply::WatchEvent { sequence } => one_field((*sequence).into()),
                Reply::Pong | Reply::Synced => one_field(*zxid),
                Reply::Expired | Reply::Refused | Reply::Closed => [ABSENT; 5],
            },
            Message::Ensemble(message) => match message {
                PeerMessage::Join { accepted_epoch } => one_field((*accepted_epoch).into()),
                PeerMessage::Claim { epoch, last_logged } => two_fields((*epoch).into(), last_logged.1),
                PeerMessage::Grant { epoch } | PeerMessage::Heartbeat { epoch } => one_field((*epoch).into()),
                PeerMessage::Snapshot { epoch, tree, .. } => two_fields((*epoch).into(), tree.zxid),
                PeerMessage::Propose { epoch, txn } => two_fields((*epoch).into(), txn.zxid),
                PeerMessage::Ack { epoch, zxid } | PeerMessage::Commit { epoch, zxid } => {
                    two_fields((*epoch).into(), *zxid)
                }
                PeerMessage::HeartbeatReply { epoch, touched_sessions } => {
                    two_fields((*epoch).into(), touched_sessions.len() as u64)
                }
                PeerMessage::Validate { session, .. } => one_field(*session),
                PeerMessage::Validated { session, alive, .. } => two_fields(*session, (*alive).into()),
                PeerMessage::NoLeader | PeerMessage::Submit { .. } => [ABSENT; 5],
            },
        }
    }
}
