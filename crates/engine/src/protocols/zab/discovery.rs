//! The discovery phase: the elected server picks an epoch higher than any that a quorum has accepted (Z-11 to Z-15).

use super::disk::Record;
use super::message::{Message, Packet};
use super::process::{Fx, Zab, rule};
use super::role::{Following, Leading, Learner, Progress, ServerRole, ZabPhase};
use super::rule_switches::Switch;
use super::timer::Timer;
use super::zxid::Zxid;
use crate::sim::{NodeSet, Note, ProcessId, Reason};
use std::collections::BTreeMap;

impl Leading {
    pub(super) fn new(logged: Zxid) -> Leading {
        Leading {
            phase: ZabPhase::Discovery,
            port_open: false,
            epoch: 0,
            epoch_write: None,
            learners: BTreeMap::new(),
            logged,
            ticks: 0,
            mid_tick: false,
        }
    }

    /// The leader (`me`) and the followers and observers whose handshake with it has reached at least `progress`.
    pub(super) fn servers_with(&self, progress: Progress, me: u8) -> NodeSet {
        let reached = self.learners.iter().filter(|(_, learner)| learner.progress >= progress);
        reached.map(|(&server, _)| server).chain([me]).map(ProcessId::Node).collect()
    }
}

impl Following {
    pub(super) fn new(leader: u8, connection: u64) -> Following {
        Following {
            leader,
            connection,
            connect_attempts: 0,
            phase: ZabPhase::Discovery,
            sync_mode: None,
            got_new_leader: false,
            snapshot: None,
            pending_txns: Vec::new(),
            committed: Zxid::ZERO,
        }
    }
}

impl Zab {
    // Follower side.

    pub(super) fn start_following(&mut self, leader: u8, fx: &mut Fx<'_>) {
        self.connection = (self.connection + 1).max(fx.now);
        self.role = ServerRole::Following(Following::new(leader, self.connection));
        fx.set_timer(Timer::Silence, fx.settings.init_timeout());
        self.connect_to_leader(fx);
    }

    /// Sends FOLLOWERINFO with this server's accepted epoch to the elected leader (Z-11).
    pub(super) fn connect_to_leader(&mut self, fx: &mut Fx<'_>) {
        let ServerRole::Following(following) = &self.role else { return };
        fx.because(rule(11));
        let accepted_epoch = self.disk.accepted_epoch;
        self.send(following.leader, following.connection, Packet::FollowerInfo { accepted_epoch }, fx);
    }

    /// Reconnects after the leader refused a connection, since it may not be listening yet. Starts a new election after
    /// `connect_tries` failed attempts.
    pub(super) fn on_refused(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(11));
        let ServerRole::Following(following) = &mut self.role else { return };
        if following.phase != ZabPhase::Discovery {
            return self.abandon_leader(fx);
        }
        following.connect_attempts += 1;
        if following.connect_attempts >= fx.settings.connect_tries {
            return self.abandon_leader(fx);
        }
        self.connection += 1;
        following.connection = self.connection;
        fx.set_timer(Timer::Reconnect, fx.settings.connect_retry);
        fx.ignore(Reason("leader_not_leading_yet"));
    }

    /// Persists and acknowledges the leader's new epoch, unless this server has accepted a newer one (Z-13).
    pub(super) fn on_leader_info(&mut self, epoch: u32, fx: &mut Fx<'_>) {
        let ServerRole::Following(following) = &self.role else { return };
        fx.because(rule(13));
        let (leader, connection, zxid) = (following.leader, following.connection, self.disk.last_zxid());
        if epoch < self.disk.accepted_epoch {
            fx.ignore(Reason("promised_a_newer_epoch"));
            return self.abandon_leader(fx);
        }
        if epoch == self.disk.accepted_epoch {
            return self.send(leader, connection, Packet::AckEpoch { current_epoch: None, zxid }, fx);
        }
        let current_epoch = Some(self.disk.current_epoch);
        self.disk.accepted_epoch = epoch;
        let packet = Packet::AckEpoch { current_epoch, zxid };
        if fx.settings.switches.contains(Switch::SkipEpochPersistence) {
            return self.send(leader, connection, packet, fx);
        }
        let write_id = fx.persist(Record::AcceptedEpoch(epoch));
        fx.send_after(write_id, ProcessId::Node(leader), Message::Zab { connection, packet });
    }

    // Leader side.

    pub(super) fn start_leading(&mut self, fx: &mut Fx<'_>) {
        fx.set_timer(Timer::InitLimit, fx.settings.init_timeout());
        match fx.settings.port_open_delay {
            0 => self.open_port(fx),
            delay => fx.set_timer(Timer::OpenPort, delay),
        }
    }

    /// Starts accepting connections from followers.
    pub(super) fn open_port(&mut self, fx: &mut Fx<'_>) {
        let ServerRole::Leading(leading) = &mut self.role else { return };
        leading.port_open = true;
        self.propose_epoch(fx);
    }

    pub(super) fn on_follower_info(&mut self, from: u8, connection: u64, accepted_epoch: u32, fx: &mut Fx<'_>) {
        let leading = match &mut self.role {
            ServerRole::Leading(leading) if leading.port_open => leading,
            _ => {
                fx.because(rule(11));
                fx.ignore(Reason("not_leading"));
                return self.send(from, connection, Packet::Refused, fx);
            }
        };
        fx.because(rule(12));
        let deadline = leading.ticks + fx.settings.init_limit + fx.settings.sync_limit;
        let learner = Learner {
            connection,
            accepted_epoch,
            progress: Progress::Connected,
            sync_mode: None,
            acked: Zxid::ZERO,
            deadline,
            oldest_unacked: None,
        };
        leading.learners.insert(from, learner);
        if leading.epoch == 0 {
            return self.propose_epoch(fx);
        }
        if leading.epoch_write.is_none() {
            // A late follower gets the epoch already chosen. If it has accepted a newer one, it will disconnect.
            let epoch = leading.epoch;
            self.send(from, connection, Packet::LeaderInfo { epoch }, fx);
        }
    }

    /// Chooses an epoch one higher than any accepted by a quorum that includes this server (Z-12).
    fn propose_epoch(&mut self, fx: &mut Fx<'_>) {
        let voter_sets = self.voter_sets();
        let ServerRole::Leading(leading) = &mut self.role else { return };
        fx.because(rule(12));
        let connected = leading.servers_with(Progress::Connected, self.me);
        if !fx.settings.is_quorum(voter_sets, connected) && !fx.settings.switches.contains(Switch::SkipEpochQuorum) {
            return fx.ignore(Reason("too_few_followers_yet"));
        }
        let max_epoch = leading.learners.values().map(|learner| learner.accepted_epoch).max().unwrap_or(0);
        let max_epoch = if fx.settings.switches.contains(Switch::SkipEpochQuorum) { 0 } else { max_epoch };
        let epoch = max_epoch.max(self.disk.accepted_epoch) + 1;
        leading.epoch = epoch;
        self.disk.accepted_epoch = epoch;
        if fx.settings.switches.contains(Switch::SkipEpochPersistence) {
            return self.on_epoch_saved(fx);
        }
        leading.epoch_write = Some(fx.persist(Record::AcceptedEpoch(epoch)));
    }

    /// Resumes the leader's discovery or synchronization phase once its new epoch is on disk. Only then may the leader
    /// count itself toward a quorum.
    pub(super) fn on_epoch_saved(&mut self, fx: &mut Fx<'_>) {
        let ServerRole::Leading(leading) = &mut self.role else { return };
        leading.epoch_write = None;
        match leading.phase {
            ZabPhase::Discovery => {
                fx.because(rule(12));
                let epoch = leading.epoch;
                fx.note(Note::EpochProposed { epoch: epoch.into() });
                for (&server, learner) in &leading.learners {
                    let packet = Packet::LeaderInfo { epoch };
                    fx.send(ProcessId::Node(server), Message::Zab { connection: learner.connection, packet });
                }
                self.count_epoch_acks(fx);
            }
            ZabPhase::Synchronization => self.synchronize_all(fx),
            ZabPhase::Broadcast => {}
        }
    }

    pub(super) fn on_ack_epoch(&mut self, from: u8, current_epoch: Option<u32>, zxid: Zxid, fx: &mut Fx<'_>) {
        let own_history = (self.disk.current_epoch, self.disk.last_zxid());
        let ServerRole::Leading(leading) = &mut self.role else { return };
        let discovering = leading.phase == ZabPhase::Discovery;
        if let Some(current_epoch) = current_epoch
            && discovering
            && (current_epoch, zxid) > own_history
            && !fx.settings.switches.contains(Switch::AcceptNewerFollowers)
        {
            // Reject a follower with a newer history. The others may still form a quorum (Z-14).
            fx.because(rule(14));
            fx.ignore(Reason("a_follower_is_ahead"));
            return self.disconnect_learner(from, fx);
        }
        let Some(learner) = leading.learners.get_mut(&from) else { return };
        learner.acked = zxid;
        learner.progress = if current_epoch.is_some() { Progress::AckedNewEpoch } else { Progress::AckedKnownEpoch };
        if discovering {
            self.count_epoch_acks(fx);
        } else if leading.epoch_write.is_none() {
            self.synchronize(from, fx);
        }
    }

    /// Starts synchronization once a quorum has promised not to follow an older epoch (Z-15).
    fn count_epoch_acks(&mut self, fx: &mut Fx<'_>) {
        let voter_sets = self.voter_sets();
        let ServerRole::Leading(leading) = &mut self.role else { return };
        let acked = leading.servers_with(Progress::AckedNewEpoch, self.me);
        if !fx.settings.is_quorum(voter_sets, acked) && !fx.settings.switches.contains(Switch::SkipEpochQuorum) {
            return;
        }
        fx.because(rule(15));
        leading.phase = ZabPhase::Synchronization;
        let epoch = leading.epoch;
        self.disk.current_epoch = epoch;
        fx.set_timer(Timer::InitLimit, fx.settings.init_timeout());
        if fx.settings.switches.contains(Switch::SkipEpochPersistence) {
            return self.synchronize_all(fx);
        }
        leading.epoch_write = Some(fx.persist(Record::CurrentEpoch(epoch)));
    }
}
