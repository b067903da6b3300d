//! A simplified election of the ensemble's own leader.
//!
//! A server that loses the leader waits for the configured outage, checks that a majority has no leader either, and
//! claims the next epoch. It needs grants from a majority whose state is no newer than its own. It then sends its state
//! to all servers and starts serving once a majority has it.

use super::data_tree::{DataTree, SessionId, Txn};
use super::disk::Record;
use super::message::{Message, PeerMessage};
use super::process::Fx;
use super::server::{PendingWrite, Server};
use super::settings::ENSEMBLE_SIZE;
use super::timer::Timer;
use crate::sim::protocol::{Disk as _, WriteId};
use crate::sim::{Micros, Note, ProcessId, Reason};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ServerState {
    /// The server knows of no leader. `leaderless_peers` are the servers that have reported having none either.
    Looking { leaderless_peers: BTreeSet<u8> },
    /// The server is a candidate: it has asked to lead `epoch`, and the servers in `granted` have agreed.
    Claiming { epoch: u32, granted: BTreeSet<u8> },
    /// The server leads the ensemble, because a majority has agreed to its new epoch.
    Leading(Leading),
    /// The server follows `leader` in `epoch` and has received its snapshot.
    Following { leader: u8, epoch: u32 },
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Leading {
    pub epoch: u32,
    /// Whether a majority has logged this leader's state, so that the leader may serve clients.
    pub established: bool,
    pub followers: BTreeMap<u8, Follower>,
    /// The highest zxid that is durable on the leader's own disk.
    pub logged: u64,
    /// The last renewal and the expiry time of each session, on the leader's clock.
    pub session_expiry: BTreeMap<SessionId, (Micros, Micros)>,
    /// The (server id, connection number) that each session last used. Late requests from any other connection are
    /// rejected.
    pub session_owners: BTreeMap<SessionId, (u8, u64)>,
    /// Requests that arrived before the leader was established, with their senders.
    pub deferred: Vec<(u8, PeerMessage)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Follower {
    /// The highest zxid acknowledged, or `None` until the follower has the leader's snapshot.
    pub logged: Option<u64>,
    /// Number of heartbeats sent since the follower's last reply.
    pub missed_heartbeats: u32,
}

pub(super) const MAJORITY: usize = ENSEMBLE_SIZE as usize / 2 + 1;

impl Server {
    pub fn is_serving(&self) -> bool {
        match &self.state {
            ServerState::Leading(leading) => leading.established,
            ServerState::Following { .. } => true,
            ServerState::Looking { .. } | ServerState::Claiming { .. } => false,
        }
    }

    /// Stops serving clients and starts looking for a leader.
    pub(super) fn start_looking(&mut self, reason: Reason, fx: &mut Fx<'_>) {
        for timer in [Timer::Heartbeat, Timer::Expire, Timer::Silence] {
            fx.cancel_timer(timer);
        }
        if self.is_serving() {
            fx.note(Note::EnsembleLost);
        }
        fx.ignore(reason);
        self.close_all_connections(fx);
        self.touched_sessions.clear();
        self.look_for_leader(fx);
    }

    pub(super) fn look_for_leader(&mut self, fx: &mut Fx<'_>) {
        // A retry keeps the replies to earlier Join messages.
        if !matches!(self.state, ServerState::Looking { .. }) {
            self.state = ServerState::Looking { leaderless_peers: BTreeSet::new() };
        }
        // Simultaneous claims fail, so widen the random delay after each failed claim.
        let outage = fx.settings.outage;
        let timeout = self.claim_timeout(self.disk.accepted_epoch + 1, fx);
        let wait = fx.random_between(timeout, 2 * timeout - outage + outage / 4);
        fx.set_timer(Timer::Takeover, wait);
        for peer in self.peers() {
            self.send_to_peer(peer, PeerMessage::Join { accepted_epoch: self.disk.accepted_epoch }, fx);
        }
    }

    /// How long a server waits for a majority to let it lead `epoch`: the `outage` setting, doubled per failed attempt
    /// in case disks or links are slow. The doubling stops at the sync timeout.
    fn claim_timeout(&self, epoch: u32, fx: &Fx<'_>) -> Micros {
        let outage = fx.settings.outage;
        let failed_claims = epoch.saturating_sub(self.disk.current_epoch).saturating_sub(1).min(16);
        (outage << failed_claims).min(fx.settings.sync_timeout().max(outage))
    }

    /// Asks the other servers to let this one lead the next epoch, once the configured `outage` has passed. Keeps
    /// looking for a leader instead unless a majority reports having none.
    pub(super) fn claim_epoch(&mut self, fx: &mut Fx<'_>) {
        match &self.state {
            ServerState::Looking { leaderless_peers } if leaderless_peers.len() + 1 >= MAJORITY => {}
            _ => return self.look_for_leader(fx),
        }
        let epoch = self.disk.accepted_epoch + 1;
        self.disk.accepted_epoch = epoch;
        self.state = ServerState::Claiming { epoch, granted: BTreeSet::new() };
        let write_id = fx.persist(Record::AcceptedEpoch(epoch));
        self.pending_writes.push_back((write_id, PendingWrite::AcceptedEpoch(epoch)));
        fx.set_timer(Timer::Takeover, self.claim_timeout(epoch, fx));
        let last_logged = (self.disk.current_epoch, self.disk.last_zxid());
        for peer in self.peers() {
            self.send_to_peer(peer, PeerMessage::Claim { epoch, last_logged }, fx);
        }
    }

    pub(super) fn on_peer_message(&mut self, from: u8, message: PeerMessage, fx: &mut Fx<'_>) {
        if let ServerState::Leading(leading) = &mut self.state
            && !leading.established
            && matches!(message, PeerMessage::Submit { .. } | PeerMessage::Validate { .. })
        {
            // Session liveness and the next zxid are unknown until a majority follows this leader.
            return leading.deferred.push((from, message));
        }
        match message {
            PeerMessage::Join { accepted_epoch } => self.on_join(from, accepted_epoch, fx),
            PeerMessage::NoLeader => {
                if let ServerState::Looking { leaderless_peers } = &mut self.state {
                    leaderless_peers.insert(from);
                }
            }
            PeerMessage::Claim { epoch, last_logged } => self.on_claim(from, epoch, last_logged, fx),
            PeerMessage::Grant { epoch } => self.on_grant(from, epoch, fx),
            PeerMessage::Snapshot { epoch, tree, uncommitted } => self.on_snapshot(from, epoch, tree, uncommitted, fx),
            PeerMessage::Propose { epoch, txn } => self.on_propose(from, epoch, txn, fx),
            PeerMessage::Ack { epoch, zxid } => self.on_ack(from, epoch, zxid, fx),
            PeerMessage::Commit { epoch, zxid } => self.on_commit(from, epoch, zxid, fx),
            PeerMessage::Heartbeat { epoch } => self.on_heartbeat(from, epoch, fx),
            PeerMessage::HeartbeatReply { epoch, touched_sessions } => {
                self.on_heartbeat_reply(from, epoch, touched_sessions, fx)
            }
            PeerMessage::Submit { operation, origin } => self.submit(operation, origin, fx),
            PeerMessage::Validate { session, origin } => self.validate_session(session, origin, fx),
            PeerMessage::Validated { session, alive, origin } => self.on_validated(session, alive, origin, fx),
        }
    }

    fn on_join(&mut self, from: u8, accepted_epoch: u32, fx: &mut Fx<'_>) {
        match &self.state {
            ServerState::Looking { .. } | ServerState::Claiming { .. } => {
                self.send_to_peer(from, PeerMessage::NoLeader, fx)
            }
            ServerState::Leading(leading) if accepted_epoch > leading.epoch => {
                // The peer can never follow this epoch, so a newer one is needed.
                self.disk.accepted_epoch = self.disk.accepted_epoch.max(accepted_epoch);
                self.start_looking(Reason("newer_epoch"), fx);
            }
            ServerState::Leading(_) => self.send_snapshot(from, fx),
            ServerState::Following { .. } => fx.ignore(Reason("not_the_leading_server")),
        }
    }

    fn on_claim(&mut self, from: u8, epoch: u32, last_logged: (u32, u64), fx: &mut Fx<'_>) {
        if !matches!(self.state, ServerState::Looking { .. } | ServerState::Claiming { .. }) {
            return fx.ignore(Reason("has_a_leading_server"));
        }
        if epoch <= self.disk.accepted_epoch {
            return fx.ignore(Reason("promised_a_newer_epoch"));
        }
        // Record the epoch even if the claim is refused, so that this server's next claim is higher.
        self.disk.accepted_epoch = epoch;
        if last_logged < (self.disk.current_epoch, self.disk.last_zxid()) {
            return fx.ignore(Reason("claimant_is_behind"));
        }
        self.state = ServerState::Looking { leaderless_peers: BTreeSet::new() };
        let write_id = fx.persist(Record::AcceptedEpoch(epoch));
        fx.send_after(write_id, ProcessId::Server(from), Message::Ensemble(PeerMessage::Grant { epoch }));
        fx.set_timer(Timer::Takeover, self.claim_timeout(epoch, fx));
    }

    pub(super) fn on_grant(&mut self, from: u8, epoch: u32, fx: &mut Fx<'_>) {
        let ServerState::Claiming { epoch: claimed_epoch, granted } = &mut self.state else {
            return fx.ignore(Reason("claims_nothing"));
        };
        if epoch != *claimed_epoch {
            return fx.ignore(Reason("of_another_claim"));
        }
        granted.insert(from);
        if granted.len() < MAJORITY {
            return;
        }
        self.disk.current_epoch = epoch;
        self.state = ServerState::Leading(Leading {
            epoch,
            established: false,
            followers: BTreeMap::new(),
            logged: 0,
            session_expiry: BTreeMap::new(),
            session_owners: BTreeMap::new(),
            deferred: Vec::new(),
        });
        let write_id = fx.persist(Record::CurrentEpoch(epoch));
        self.pending_writes.push_back((write_id, PendingWrite::Log(self.disk.last_zxid())));
        fx.cancel_timer(Timer::Takeover);
        fx.set_timer(Timer::Heartbeat, fx.settings.tick_time / 2);
        for peer in self.peers() {
            self.send_snapshot(peer, fx);
        }
    }

    pub(super) fn send_snapshot(&mut self, to: u8, fx: &mut Fx<'_>) {
        let (tree, uncommitted) = (self.disk.tree.clone(), self.disk.uncommitted.clone());
        if let ServerState::Leading(leading) = &mut self.state {
            leading.followers.insert(to, Follower::default());
            let epoch = leading.epoch;
            self.send_to_peer(to, PeerMessage::Snapshot { epoch, tree, uncommitted }, fx);
        }
    }

    fn on_snapshot(&mut self, from: u8, epoch: u32, tree: DataTree, uncommitted: Vec<Txn>, fx: &mut Fx<'_>) {
        let is_newer = match &self.state {
            ServerState::Leading(leading) => epoch > leading.epoch,
            ServerState::Following { epoch: followed_epoch, leader } => {
                epoch > *followed_epoch || epoch == *followed_epoch && *leader == from
            }
            ServerState::Looking { .. } | ServerState::Claiming { .. } => true,
        };
        if epoch < self.disk.accepted_epoch || !is_newer {
            return fx.ignore(Reason("promised_a_newer_epoch"));
        }
        self.close_all_connections(fx);
        for timer in [Timer::Heartbeat, Timer::Expire, Timer::Takeover] {
            fx.cancel_timer(timer);
        }
        let record = Record::Snapshot(epoch, tree, uncommitted);
        self.disk.apply(&record);
        self.pending_writes.clear();
        self.state = ServerState::Following { leader: from, epoch };
        let write_id = fx.persist(record);
        self.acknowledge(write_id, from, epoch, self.disk.last_zxid(), fx);
        fx.set_timer(Timer::Silence, fx.settings.sync_timeout());
    }

    pub(super) fn acknowledge(&self, write_id: WriteId, leader: u8, epoch: u32, zxid: u64, fx: &mut Fx<'_>) {
        fx.send_after(write_id, ProcessId::Server(leader), Message::Ensemble(PeerMessage::Ack { epoch, zxid }));
    }
}
