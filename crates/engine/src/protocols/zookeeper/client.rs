//! A ZooKeeper client's session handling: the Connected, Disconnected and Expired states (K-6, K-8).

use super::data_tree::{SessionId, Znode};
use super::message::{ClientRequest, EpochZxid, Message, Reply};
use super::process::Fx;
use super::recipe::Step;
use super::rule_switches::{Switch, Switches};
use super::server::rule;
use super::settings::ENSEMBLE_SIZE;
use super::timer::Timer;
use crate::sim::{Micros, Note, ProcessId, Reason, SECOND};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Client {
    pub(super) me: u8,
    pub(super) connection_state: ConnectionState,
    /// The current session. It may already have expired on the servers.
    pub(super) session: Option<SessionId>,
    /// The session timeout negotiated with the server.
    pub(super) timeout: Micros,
    /// The newest epoch and zxid that the client has seen.
    pub(super) last_seen: EpochZxid,
    pub(super) server: u8,
    pub(super) connection: u64,
    // State of the election recipe.
    pub(super) step: Step,
    /// A unique tag in the name of the client's znode, by which it finds the znode if the create reply is lost.
    pub(super) guid: Option<u64>,
    pub(super) own_znode: Option<Znode>,
    pub(super) is_leader: bool,
    /// The client that this one takes to be the leader: the creator of the lowest znode in the last list of children.
    pub(super) leader: Option<u8>,
    pub(super) watched_znode: Option<Znode>,
    pub(super) switches: Switches,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ConnectionState {
    /// The client has no connection and is backing off before it tries the next server.
    Disconnected,
    Connecting,
    Connected,
}

impl Client {
    pub(super) fn boot(fx: &mut Fx<'_>) -> Client {
        let me = fx.me.number();
        let mut client = Client {
            me,
            connection_state: ConnectionState::Disconnected,
            session: None,
            timeout: fx.settings.negotiate_timeout(fx.settings.session_timeout),
            last_seen: (0, 0),
            server: (me - 1) % ENSEMBLE_SIZE + 1,
            connection: 0,
            step: Step::Idle,
            guid: None,
            own_znode: None,
            is_leader: false,
            leader: None,
            watched_znode: None,
            switches: fx.settings.switches,
        };
        client.connect(fx);
        client
    }

    /// The fencing token for writes to the store: normally the zxid that created the client's znode (its czxid).
    pub(super) fn fencing_token(&self, znode: &Znode) -> u64 {
        match () {
            () if self.switches.contains(Switch::UseSequenceAsToken) => u64::from(znode.sequence) + 1,
            () if self.switches.contains(Switch::UseSessionAsToken) => znode.owner,
            () => znode.czxid,
        }
    }

    pub fn is_connected(&self) -> bool {
        self.connection_state == ConnectionState::Connected
    }

    /// The leader as far as this client knows: the creator of the lowest znode that it last saw. The client names
    /// itself only while it is the leader.
    pub(super) fn known_leader(&self) -> Option<ProcessId> {
        let leader = if self.is_leader { Some(self.me) } else { self.leader.filter(|&leader| leader != self.me) };
        leader.map(ProcessId::Node)
    }

    /// The server that the client is connected or connecting to.
    pub fn server(&self) -> ProcessId {
        ProcessId::Server(self.server)
    }

    /// The znode that the client believes it owns.
    pub fn own_znode(&self) -> Option<Znode> {
        self.own_znode
    }

    /// Sequence number of the watched znode, once the server has confirmed the watch.
    pub fn watched_sequence(&self) -> Option<u32> {
        match self.step {
            Step::Waiting(sequence) => Some(sequence),
            _ => None,
        }
    }

    fn connect(&mut self, fx: &mut Fx<'_>) {
        self.connection = (self.connection + 1).max(fx.now);
        self.connection_state = ConnectionState::Connecting;
        fx.set_timer(Timer::Connect, self.timeout / Micros::from(ENSEMBLE_SIZE));
        let timeout = fx.settings.session_timeout;
        self.send(ClientRequest::Connect { session: self.session, last_seen: self.last_seen, timeout }, fx);
    }

    /// Sends a request on the current connection and postpones the next ping.
    pub(super) fn send(&self, request: ClientRequest, fx: &mut Fx<'_>) {
        if self.connection_state == ConnectionState::Connected {
            fx.set_timer(Timer::Ping, (self.timeout / 3).min(10 * SECOND));
        }
        fx.send(ProcessId::Server(self.server), Message::Request { connection: self.connection, request });
    }

    pub(super) fn on_reply(&mut self, from: u8, connection: u64, last_seen: EpochZxid, reply: Reply, fx: &mut Fx<'_>) {
        let is_current = from == self.server && connection == self.connection;
        if !is_current || self.connection_state == ConnectionState::Disconnected {
            return fx.ignore(Reason("connection_closed_before"));
        }
        // A refused client hasn't read any of that server's state.
        if reply != Reply::Refused {
            self.last_seen = self.last_seen.max(last_seen);
        }
        if self.connection_state == ConnectionState::Connected {
            self.reset_read_timers(fx);
        }
        match reply {
            Reply::Connected { session, timeout } => self.on_connected(session, timeout, fx),
            Reply::Expired => self.on_expired(fx),
            Reply::Refused | Reply::Closed => self.disconnect(fx),
            Reply::Created { znode } => self.on_created(znode, fx),
            Reply::Children { znodes } => self.on_children(znodes, fx),
            Reply::Watching { sequence, exists } => self.on_watching(sequence, exists, fx),
            Reply::Deleted { sequence } => self.on_deleted(sequence, fx),
            Reply::WatchEvent { sequence } => self.on_watch_event(sequence, fx),
            Reply::Synced => self.on_synced(fx),
            Reply::Pong => {}
        }
    }

    fn on_connected(&mut self, session: SessionId, timeout: Micros, fx: &mut Fx<'_>) {
        fx.cancel_timer(Timer::Connect);
        self.connection_state = ConnectionState::Connected;
        let same_session = self.session == Some(session);
        self.session = Some(session);
        if timeout > 0 {
            self.timeout = timeout;
        }
        self.reset_read_timers(fx);
        fx.set_timer(Timer::Ping, (self.timeout / 3).min(10 * SECOND));
        let server = ProcessId::Server(self.server);
        fx.note(if same_session {
            Note::Reconnected { session, server }
        } else {
            Note::SessionOpened { session, server }
        });
        self.resume_recipe(same_session, fx);
    }

    /// Restarts the silence timers. The client disconnects after 2/3 of the session timeout, and newer clients also
    /// expire the session after 4/3 (`ClientCnxn`, ZooKeeper 3.9.3 and later).
    fn reset_read_timers(&self, fx: &mut Fx<'_>) {
        fx.set_timer(Timer::Read, self.timeout * 2 / 3);
        if fx.settings.client_side_expiry {
            fx.set_timer(Timer::LocalExpiry, self.timeout * 4 / 3);
        } else {
            fx.cancel_timer(Timer::LocalExpiry);
        }
    }

    /// Handles a read timeout or broken connection. Only the ensemble knows whether the session is still alive (K-6).
    pub(super) fn disconnect(&mut self, fx: &mut Fx<'_>) {
        if self.connection_state == ConnectionState::Connected {
            fx.because(rule(6));
            fx.note(Note::Disconnected { server: ProcessId::Server(self.server) });
            if fx.settings.lead_until_lost {
                // Curator treats the session as lost after a full timeout without a connection
                // (`ConnectionStateManager.checkSessionExpiration`), unless the client expires it first.
                if !fx.settings.client_side_expiry {
                    fx.set_timer(Timer::LocalExpiry, self.timeout);
                }
            } else if !fx.settings.switches.contains(Switch::IgnoreDisconnect) {
                self.stop_leading(Reason("no_connection"), fx);
            }
        }
        if self.connection_state != ConnectionState::Disconnected {
            self.send(ClientRequest::Disconnect, fx);
        }
        self.connection_state = ConnectionState::Disconnected;
        fx.cancel_timer(Timer::Ping);
        fx.cancel_timer(Timer::Read);
        let max_backoff = SECOND.min(self.timeout / 4);
        let backoff = fx.random_between(1, max_backoff);
        fx.set_timer(Timer::Connect, backoff);
    }

    /// Connects to the next server after a backoff or a connection timeout.
    pub(super) fn try_next_server(&mut self, fx: &mut Fx<'_>) {
        if self.connection_state == ConnectionState::Connecting {
            self.send(ClientRequest::Disconnect, fx);
        }
        self.server = self.server % ENSEMBLE_SIZE + 1;
        self.connect(fx);
    }

    /// Opens a new session after a server reports that the old one expired, along with its ephemeral znode (K-8).
    pub(super) fn on_expired(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(8));
        fx.note(Note::SessionLost { session: self.session.unwrap_or(0) });
        self.clear_session(fx);
        self.connect(fx);
    }

    /// Opens a new session after being disconnected for longer than the old one could have survived.
    pub(super) fn expire_session_locally(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(6));
        fx.note(Note::SessionAbandoned { session: self.session.unwrap_or(0) });
        // The new session starts from scratch, so any serving server is recent enough.
        self.last_seen = (0, 0);
        self.clear_session(fx);
        self.connect(fx);
    }

    /// Asks the server to close the session, which the client then sees as a normal expiry. This is the recipe's
    /// equivalent of forcing an election timeout.
    pub(super) fn close_session(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(8));
        self.send(ClientRequest::CloseSession, fx);
    }

    fn clear_session(&mut self, fx: &mut Fx<'_>) {
        self.session = None;
        self.connection_state = ConnectionState::Disconnected;
        for timer in [Timer::Ping, Timer::Read, Timer::LocalExpiry] {
            fx.cancel_timer(timer);
        }
        self.stop_leading(Reason("session_over"), fx);
        if !fx.settings.switches.contains(Switch::SkipOwnerCheck) {
            self.own_znode = None;
        }
        self.guid = None;
        self.watched_znode = None;
        match self.step {
            Step::Resigned => {}
            Step::Resigning if !fx.settings.requeue => self.finish_resigning(fx),
            _ => self.step = Step::Idle,
        }
    }

    pub(super) fn on_server_down(&mut self, server: u8, fx: &mut Fx<'_>) {
        if server == self.server && self.connection_state != ConnectionState::Disconnected {
            self.disconnect(fx);
        }
    }
}
