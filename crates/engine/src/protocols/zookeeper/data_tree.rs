//! The ensemble's replicated state machine: sessions and ephemeral znodes.

use crate::sim::Micros;
use std::collections::BTreeMap;

/// A session's id, which is the zxid of the transaction that opened the session.
pub type SessionId = u64;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Session {
    pub client: u8,
    pub timeout: Micros,
}

/// An ephemeral sequential znode. Its name is `<guid>-n_<sequence>`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Znode {
    pub sequence: u32,
    /// The zxid that created the znode, used as the fencing token.
    pub czxid: u64,
    pub owner: SessionId,
    pub guid: u64,
    /// The znode's data: the number of the client that created it.
    pub client: u8,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Operation {
    /// Opens a session with the negotiated timeout.
    CreateSession { client: u8, timeout: Micros },
    /// Ends a session and deletes its znodes. Requested by the client, or by the leader when the session expires.
    CloseSession { session: SessionId, expired: bool },
    /// Creates an ephemeral sequential znode.
    Create { session: SessionId, guid: u64 },
    /// Deletes the znode with this sequence number.
    Delete { session: SessionId, sequence: u32 },
    /// A no-op. A server that has applied it has also applied all earlier writes.
    Sync { session: SessionId },
}

/// The client connection that requested an operation and gets the reply. All zeros if no client requested it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Origin {
    pub server: u8,
    pub client: u8,
    pub connection: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Txn {
    pub zxid: u64,
    pub operation: Operation,
    pub origin: Origin,
}

/// The result of applying an `Operation`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outcome {
    Opened(SessionId),
    Closed,
    Created(Znode),
    Deleted(u32),
    Synced,
    /// The operation failed because its session has expired or was closed.
    NoSession,
    NoNode(u32),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct DataTree {
    pub zxid: u64,
    /// The sequence number for the next znode: the number of children created since the parent znode was created.
    pub next_sequence: u32,
    pub sessions: BTreeMap<SessionId, Session>,
    pub znodes: BTreeMap<u32, Znode>,
}

impl Operation {
    /// The session that made the request, or `None` for a session creation or expiry.
    pub(crate) fn requesting_session(&self) -> Option<SessionId> {
        match *self {
            Operation::CreateSession { .. } | Operation::CloseSession { expired: true, .. } => None,
            Operation::CloseSession { session, .. }
            | Operation::Create { session, .. }
            | Operation::Delete { session, .. }
            | Operation::Sync { session } => Some(session),
        }
    }
}

impl DataTree {
    /// Applies a transaction deterministically and appends the znodes that it removes to `deleted`.
    pub(crate) fn apply(&mut self, txn: &Txn, deleted: &mut Vec<Znode>) -> Outcome {
        self.zxid = txn.zxid;
        match txn.operation {
            Operation::CreateSession { client, timeout } => {
                self.sessions.insert(txn.zxid, Session { client, timeout });
                Outcome::Opened(txn.zxid)
            }
            Operation::CloseSession { session, .. } => {
                if self.sessions.remove(&session).is_none() {
                    return Outcome::NoSession;
                }
                deleted.extend(self.znodes.values().filter(|znode| znode.owner == session));
                self.znodes.retain(|_, znode| znode.owner != session);
                Outcome::Closed
            }
            Operation::Create { session, guid } => {
                let Some(&Session { client, .. }) = self.sessions.get(&session) else { return Outcome::NoSession };
                let znode = Znode { sequence: self.next_sequence, czxid: txn.zxid, owner: session, guid, client };
                self.next_sequence += 1;
                self.znodes.insert(znode.sequence, znode);
                Outcome::Created(znode)
            }
            Operation::Sync { .. } => Outcome::Synced,
            Operation::Delete { session, sequence } => {
                if !self.sessions.contains_key(&session) {
                    return Outcome::NoSession;
                }
                let Some(znode) = self.znodes.remove(&sequence) else { return Outcome::NoNode(sequence) };
                deleted.push(znode);
                Outcome::Deleted(sequence)
            }
        }
    }

    /// The znode with the lowest sequence number, whose owner is the rightful leader.
    pub fn lowest(&self) -> Option<&Znode> {
        self.znodes.values().next()
    }
}
