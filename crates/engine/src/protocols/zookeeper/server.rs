//! A ZooKeeper server's client-facing side: connections, requests and watches (K-8 to K-10).

use super::data_tree::{Operation, Origin, Outcome, SessionId, Txn};
use super::disk::Disk;
use super::ensemble_election::ServerState;
use super::message::{ClientRequest, EpochZxid, Message, PeerMessage, Reply};
use super::process::Fx;
use super::rule_switches::Switch;
use super::settings::ENSEMBLE_SIZE;
use crate::sim::protocol::WriteId;
use crate::sim::{Note, ProcessId, Reason, Rule};
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Server {
    pub(super) me: u8,
    /// In-memory copy of the disk, including writes that are not durable yet.
    pub(super) disk: Disk,
    pub(super) pending_writes: VecDeque<(WriteId, PendingWrite)>,
    pub(super) state: ServerState,
    /// The open client connections, keyed by client number.
    pub(super) connections: BTreeMap<u8, Connection>,
    /// Sessions that were active since the leader's last heartbeat.
    pub(super) touched_sessions: Vec<SessionId>,
}

/// What a server's unfinished disk write records: an accepted epoch or a logged transaction.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum PendingWrite {
    AcceptedEpoch(u32),
    Log(u64),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Connection {
    pub number: u64,
    /// The client's session, or `None` until it is opened or the leader has confirmed that it is still alive.
    pub session: Option<SessionId>,
    /// Sequence numbers of the watched znodes. Each watch fires once.
    pub watches: BTreeSet<u32>,
}

pub(super) const fn rule(number: u8) -> Rule {
    Rule::new('K', number)
}

impl Server {
    pub(super) fn peers(&self) -> impl Iterator<Item = u8> + use<> {
        let me = self.me;
        (1..=ENSEMBLE_SIZE).filter(move |&server| server != me)
    }

    pub(super) fn send_to_peer(&self, to: u8, message: PeerMessage, fx: &mut Fx<'_>) {
        fx.send(ProcessId::Server(to), Message::Ensemble(message));
    }

    fn reply(&self, client: u8, connection: u64, reply: Reply, fx: &mut Fx<'_>) {
        fx.send(ProcessId::Node(client), Message::Reply { connection, last_seen: self.last_seen(), reply });
    }

    fn last_seen(&self) -> EpochZxid {
        (self.disk.current_epoch, self.disk.tree.zxid)
    }

    pub(super) fn on_client_request(&mut self, client: u8, connection: u64, request: ClientRequest, fx: &mut Fx<'_>) {
        let origin = Origin { server: self.me, client, connection };
        if let ClientRequest::Connect { session, last_seen, timeout } = request {
            let timeout = fx.settings.negotiate_timeout(timeout);
            return self.on_connect(origin, session, last_seen, timeout, fx);
        }
        let conn = self.connections.get(&client).filter(|conn| conn.number == connection);
        let Some(session) = conn.and_then(|conn| conn.session) else {
            return fx.ignore(Reason("connection_closed_before"));
        };
        self.touch_session(session, fx);
        match request {
            ClientRequest::Ping => self.reply(client, connection, Reply::Pong, fx),
            ClientRequest::Create { guid } => self.submit(Operation::Create { session, guid }, origin, fx),
            ClientRequest::Delete { sequence } => self.submit(Operation::Delete { session, sequence }, origin, fx),
            ClientRequest::Sync => self.submit(Operation::Sync { session }, origin, fx),
            ClientRequest::CloseSession => self.submit(Operation::CloseSession { session, expired: false }, origin, fx),
            ClientRequest::GetChildren => {
                let znodes = self.disk.tree.znodes.values().copied().collect();
                self.reply(client, connection, Reply::Children { znodes }, fx);
            }
            ClientRequest::Watch { sequence } => {
                fx.because(rule(9));
                let exists = self.disk.tree.znodes.contains_key(&sequence);
                if exists && let Some(conn) = self.connections.get_mut(&client) {
                    conn.watches.insert(sequence);
                }
                self.reply(client, connection, Reply::Watching { sequence, exists }, fx);
            }
            ClientRequest::Disconnect => {
                self.connections.remove(&client);
            }
            ClientRequest::Connect { .. } => {}
        }
    }

    /// Accepts a client's connection only if this server is serving and has reached `seen`, the client's newest epoch
    /// and zxid (K-10). Resumes `session`, or opens a new one with `timeout` in microseconds.
    fn on_connect(&mut self, from: Origin, session: Option<SessionId>, seen: EpochZxid, timeout: u64, fx: &mut Fx<'_>) {
        let Origin { client, connection: number, .. } = from;
        fx.because(rule(10));
        self.connections.remove(&client);
        if !self.is_serving() {
            fx.ignore(Reason("not_serving"));
            return self.reply(client, number, Reply::Refused, fx);
        }
        if self.is_behind(seen) {
            fx.ignore(Reason("behind_the_client"));
            return self.reply(client, number, Reply::Refused, fx);
        }
        self.connections.insert(client, Connection { number, session: None, watches: BTreeSet::new() });
        match session {
            None => self.submit(Operation::CreateSession { client, timeout }, from, fx),
            Some(session) => self.validate_session(session, from, fx),
        }
    }

    /// Whether a client that has seen this epoch and zxid is ahead of this server, comparing epochs first. A zxid from
    /// an earlier epoch that isn't in this log was lost with a disk, so the client must not wait for it.
    fn is_behind(&self, (epoch, zxid): EpochZxid) -> bool {
        match epoch.cmp(&self.disk.current_epoch) {
            Ordering::Less => zxid.min(self.disk.last_zxid()) > self.disk.tree.zxid,
            Ordering::Equal => zxid > self.disk.tree.zxid,
            Ordering::Greater => true,
        }
    }

    /// Completes a client's reconnection once the leader has reported whether its session is still `alive` (K-8).
    pub(super) fn on_validated(&mut self, session: SessionId, alive: bool, origin: Origin, fx: &mut Fx<'_>) {
        fx.because(rule(8));
        let Some(conn) = self.find_connection(origin) else { return fx.ignore(Reason("connection_closed_before")) };
        if !alive {
            self.connections.remove(&origin.client);
            return self.reply(origin.client, origin.connection, Reply::Expired, fx);
        }
        conn.session = Some(session);
        let timeout = self.disk.tree.sessions.get(&session).map_or(0, |session| session.timeout);
        self.reply(origin.client, origin.connection, Reply::Connected { session, timeout }, fx);
    }

    fn find_connection(&mut self, origin: Origin) -> Option<&mut Connection> {
        if origin.server != self.me {
            return None;
        }
        self.connections.get_mut(&origin.client).filter(|conn| conn.number == origin.connection)
    }

    /// Applies a committed transaction. Watches fire before any client can read the new state (K-9).
    pub(super) fn apply(&mut self, txn: Txn, fx: &mut Fx<'_>) {
        let mut deleted = Vec::new();
        let outcome = self.disk.tree.apply(&txn, &mut deleted);
        if fx.settings.switches.contains(Switch::UseSequenceAsToken) && self.disk.tree.znodes.is_empty() {
            self.disk.tree.next_sequence = 0;
        }
        for znode in deleted {
            self.fire_watches(znode.sequence, fx);
        }
        if let Operation::CloseSession { session, expired } = txn.operation {
            if expired {
                fx.note(Note::SessionExpired { session });
            }
            self.close_session_connections(session, fx);
        }
        self.track_session(&txn, outcome, fx);
        let origin = txn.origin;
        let Some(conn) = self.find_connection(origin) else { return };
        let reply = match outcome {
            Outcome::Opened(session) => {
                conn.session = Some(session);
                let timeout = self.disk.tree.sessions.get(&session).map_or(0, |session| session.timeout);
                Reply::Connected { session, timeout }
            }
            Outcome::Created(znode) => Reply::Created { znode },
            Outcome::Deleted(sequence) | Outcome::NoNode(sequence) => Reply::Deleted { sequence },
            Outcome::Synced => Reply::Synced,
            Outcome::NoSession => {
                self.connections.remove(&origin.client);
                Reply::Expired
            }
            Outcome::Closed => return,
        };
        self.reply(origin.client, origin.connection, reply, fx);
    }

    fn fire_watches(&mut self, sequence: u32, fx: &mut Fx<'_>) {
        fx.because(rule(9));
        let last_seen = self.last_seen();
        for (&client, connection) in &mut self.connections {
            if connection.watches.remove(&sequence) {
                let reply = Reply::WatchEvent { sequence };
                fx.send(ProcessId::Node(client), Message::Reply { connection: connection.number, last_seen, reply });
            }
        }
    }

    fn close_session_connections(&mut self, session: SessionId, fx: &mut Fx<'_>) {
        let last_seen = self.last_seen();
        self.connections.retain(|&client, connection| {
            let matches_session = connection.session == Some(session);
            if matches_session {
                let reply = Reply::Closed;
                fx.send(ProcessId::Node(client), Message::Reply { connection: connection.number, last_seen, reply });
            }
            !matches_session
        });
    }

    /// Disconnects all clients, since a server can't serve without a leader.
    pub(super) fn close_all_connections(&mut self, fx: &mut Fx<'_>) {
        for (client, connection) in std::mem::take(&mut self.connections) {
            self.reply(client, connection.number, Reply::Closed, fx);
        }
    }
}
