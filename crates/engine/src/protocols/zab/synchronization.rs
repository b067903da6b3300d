//! The synchronization phase: the leader sends followers its history and serves once a quorum has it (Z-16 to Z-19).

use super::disk::{Record, Txn};
use super::message::{Message, Packet};
use super::process::{Fx, Zab, rule};
use super::role::{Following, Progress, ServerRole, ZabPhase};
use super::rule_switches::Switch;
use super::timer::Timer;
use super::zxid::Zxid;
use crate::sim::protocol::Disk as _;
use crate::sim::{Note, ProcessId};

/// How the leader brings a follower up to date.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum SyncMode {
    /// The leader sends only the transactions that the follower is missing.
    Diff,
    /// The follower truncates its log after this zxid, then receives the transactions that it is missing.
    Trunc(Zxid),
    /// The leader sends the follower a full snapshot of its state.
    Snap,
}

/// Chooses how to synchronize a follower, and returns the zxid after which to send transactions (Z-16).
///
/// `memory` is the committed log in memory and `log` is the older one on disk. Each is ordered and has no gaps. `last`
/// is the last transaction that the leader processed.
pub fn choose_sync_mode(peer_zxid: Zxid, memory: &[Txn], log: &[Txn], last: Zxid) -> (SyncMode, Zxid) {
    let min_committed = memory.first().map_or(last, |txn| txn.zxid);
    let max_committed = memory.last().map_or(last, |txn| txn.zxid);
    if peer_zxid == last {
        return (SyncMode::Diff, peer_zxid);
    }
    if peer_zxid > max_committed && !peer_zxid.is_epoch_start() {
        return (SyncMode::Trunc(max_committed), max_committed);
    }
    if peer_zxid > max_committed {
        return (SyncMode::Snap, last);
    }
    if peer_zxid >= min_committed {
        return find_sync_point(peer_zxid, memory).unwrap_or((SyncMode::Snap, last));
    }
    // The follower is behind the in-memory log, so the on-disk log must cover the whole gap.
    let covers_peer = log.first().is_some_and(|txn| txn.zxid <= peer_zxid);
    let reaches_memory = log.last().is_some_and(|txn| memory.is_empty() || txn.zxid >= min_committed);
    if covers_peer && reaches_memory {
        return find_sync_point(peer_zxid, log).unwrap_or((SyncMode::Snap, last));
    }
    (SyncMode::Snap, last)
}

/// Compares a follower's last zxid with `log`, and returns DIFF or TRUNC with the zxid after which to send
/// transactions. `None` if the follower needs a snapshot, as when its last transaction is unknown and from another
/// epoch.
fn find_sync_point(peer_zxid: Zxid, log: &[Txn]) -> Option<(SyncMode, Zxid)> {
    let next = log.partition_point(|txn| txn.zxid <= peer_zxid);
    let below = log[..next].last().map(|txn| txn.zxid);
    if below == Some(peer_zxid) || peer_zxid.is_epoch_start() {
        return Some((SyncMode::Diff, peer_zxid));
    }
    let (below, above) = (below?, log.get(next)?.zxid);
    (above.epoch == peer_zxid.epoch).then_some((SyncMode::Trunc(below), below))
}

impl Zab {
    // Leader side.

    pub(super) fn synchronize_all(&mut self, fx: &mut Fx<'_>) {
        let ServerRole::Leading(leading) = &self.role else { return };
        let acked = leading.learners.iter().filter(|(_, learner)| learner.progress >= Progress::AckedKnownEpoch);
        let ready: Vec<u8> = acked.map(|(&server, _)| server).collect();
        for server in ready {
            self.synchronize(server, fx);
        }
        if fx.settings.switches.contains(Switch::ServeBeforeQuorum) {
            self.establish(fx);
        }
        self.count_new_leader_acks(fx);
    }

    /// Sends a follower the missing history and NEWLEADER. Later proposals are queued behind them (Z-17).
    pub(super) fn synchronize(&mut self, to: u8, fx: &mut Fx<'_>) {
        let ServerRole::Leading(leading) = &mut self.role else { return };
        let Some(learner) = leading.learners.get_mut(&to) else { return };
        fx.because(rule(16));
        // Before it starts serving, a leader treats its whole log as committed.
        let committed = if leading.phase == ZabPhase::Broadcast { self.delivered } else { self.disk.history.len() };
        let start = self.disk.snapshot_len as usize;
        let log = &self.disk.history[start.min(committed)..committed];
        let memory = &log[log.len().saturating_sub(fx.settings.memory_retention as usize)..];
        // A quorum of followers can commit a transaction before the leader's own write of it has completed.
        let first_pending = self.pending_writes.front();
        let durable_len = first_pending.map_or(log.len(), |&(_, zxid)| log.partition_point(|txn| txn.zxid < zxid));
        // With nothing in memory, the log on disk is useful only if it has every committed transaction.
        let log = if memory.is_empty() && durable_len < log.len() { &[] } else { &log[..durable_len] };
        let last = match committed == self.disk.history.len() {
            true => self.disk.last_zxid(),
            false => committed.checked_sub(1).map_or(Zxid::ZERO, |index| self.disk.history[index].zxid),
        };
        let (sync_mode, resume_after) = choose_sync_mode(learner.acked, memory, log, last);
        learner.progress = Progress::Synchronizing;
        learner.sync_mode = Some(sync_mode);
        let connection = learner.connection;
        let epoch = leading.epoch;
        let packet = match sync_mode {
            SyncMode::Diff => Packet::Diff { to: last },
            SyncMode::Trunc(to) => Packet::Trunc { to },
            SyncMode::Snap => Packet::Snap { history: self.disk.history[..committed].to_vec() },
        };
        self.send(to, connection, packet, fx);
        let first_missing = self.disk.count_up_to(resume_after);
        // Observers receive the remaining transactions only when they are committed (Z-25).
        let end = if self.receives_proposals(to, fx.settings) { self.disk.history.len() } else { committed };
        for index in first_missing..end {
            let txn = self.disk.history[index];
            self.send(to, connection, Packet::Proposal(txn), fx);
            if index < committed {
                self.send(to, connection, Packet::Commit { zxid: txn.zxid }, fx);
            }
        }
        self.send(to, connection, Packet::NewLeader { epoch }, fx);
    }

    pub(super) fn on_new_leader_ack(&mut self, from: u8, fx: &mut Fx<'_>) {
        fx.because(rule(19));
        let ServerRole::Leading(leading) = &mut self.role else { return };
        let deadline = leading.ticks + fx.settings.sync_limit;
        let start = Zxid::new(leading.epoch, 0);
        let Some(learner) = leading.learners.get_mut(&from) else { return };
        (learner.progress, learner.acked, learner.deadline) = (Progress::Synced, start, deadline);
        if leading.phase == ZabPhase::Broadcast {
            let connection = learner.connection;
            self.send(from, connection, Packet::UpToDate, fx);
        } else {
            self.count_new_leader_acks(fx);
        }
    }

    /// Commits the whole history and starts serving once a quorum has acknowledged NEWLEADER (Z-19).
    fn count_new_leader_acks(&mut self, fx: &mut Fx<'_>) {
        let ServerRole::Leading(leading) = &self.role else { return };
        let synced = leading.servers_with(Progress::Synced, self.me);
        if leading.phase == ZabPhase::Synchronization && fx.settings.is_quorum(self.voter_sets(), synced) {
            fx.because(rule(19));
            self.establish(fx);
        }
    }

    fn establish(&mut self, fx: &mut Fx<'_>) {
        let ServerRole::Leading(leading) = &mut self.role else { return };
        let epoch = leading.epoch;
        leading.phase = ZabPhase::Broadcast;
        leading.logged = leading.logged.max(Zxid::new(epoch, 0));
        let synced = leading.learners.iter().filter(|(_, learner)| learner.progress == Progress::Synced);
        let synced: Vec<(u8, u64)> = synced.map(|(&server, learner)| (server, learner.connection)).collect();
        // Servers that join late must see the same epoch in all final votes (Z-9).
        self.vote.epoch = epoch;
        fx.cancel_timer(Timer::InitLimit);
        fx.set_timer(Timer::HalfTick, fx.settings.tick_time / 2);
        fx.note(Note::EpochEstablished { epoch: epoch.into(), synced: synced.len() as u64 + 1 });
        for (server, connection) in synced {
            self.send(server, connection, Packet::UpToDate, fx);
        }
        self.deliver(self.disk.history.len(), fx);
    }

    // Follower side.

    pub(super) fn on_diff(&mut self, to: Zxid, fx: &mut Fx<'_>) {
        fx.because(rule(16));
        let last_zxid = self.disk.last_zxid();
        if let Some(following) = self.begin_synchronization() {
            following.sync_mode = Some(SyncMode::Diff);
            following.committed = to.min(last_zxid);
        }
    }

    pub(super) fn on_trunc(&mut self, to: Zxid, fx: &mut Fx<'_>) {
        fx.because(rule(16));
        let Some(following) = self.begin_synchronization() else { return };
        following.sync_mode = Some(SyncMode::Trunc(to));
        following.committed = to;
        let leader = following.leader;
        if fx.settings.switches.contains(Switch::SkipTruncation) {
            return;
        }
        if to.is_epoch_start() || self.disk.history.iter().any(|txn| txn.zxid == to) {
            return self.truncate(to, fx);
        }
        // The follower never had that transaction, so the histories diverged earlier. Clear the log and reconnect.
        self.truncate(Zxid::ZERO, fx);
        self.start_following(leader, fx);
    }

    fn truncate(&mut self, to: Zxid, fx: &mut Fx<'_>) {
        let retained = self.disk.count_up_to(to);
        fx.note(Note::TransactionsTruncated {
            count: (self.disk.history.len() - retained) as u64,
            epoch: to.epoch.into(),
            counter: to.counter.into(),
        });
        self.disk.apply(&Record::Truncate(to));
        self.pending_writes.retain(|&(_, zxid)| zxid <= to);
        self.delivered = self.delivered.min(retained);
        self.refresh_next_voters();
        fx.persist(Record::Truncate(to));
    }

    pub(super) fn on_snap(&mut self, history: Vec<Txn>, fx: &mut Fx<'_>) {
        fx.because(rule(16));
        let last = history.last().map_or(Zxid::ZERO, |txn| txn.zxid);
        let Some(following) = self.begin_synchronization() else { return };
        following.sync_mode = Some(SyncMode::Snap);
        following.committed = last;
        following.pending_txns.clear();
        if fx.settings.switches.contains(Switch::SaveEpochBeforeHistory) {
            following.pending_txns = history;
            return;
        }
        following.snapshot = Some(history);
    }

    /// Replaces the follower's history with the leader's snapshot. Called only on NEWLEADER, so a follower that loses
    /// the leader earlier keeps its history.
    fn replace_history(&mut self, history: Vec<Txn>, fx: &mut Fx<'_>) {
        self.delivered = self.delivered.min(history.len());
        self.pending_writes.clear();
        let record = Record::Snapshot(history);
        self.disk.apply(&record);
        self.refresh_next_voters();
        fx.persist(record);
    }

    fn begin_synchronization(&mut self) -> Option<&mut Following> {
        let ServerRole::Following(following) = &mut self.role else { return None };
        following.phase = ZabPhase::Synchronization;
        Some(following)
    }

    /// Persists the received history, then the epoch, and only then acknowledges NEWLEADER (Z-18).
    pub(super) fn on_new_leader(&mut self, epoch: u32, fx: &mut Fx<'_>) {
        fx.because(rule(18));
        let ServerRole::Following(following) = &mut self.role else { return };
        let (leader, connection) = (following.leader, following.connection);
        following.got_new_leader = true;
        fx.set_timer(Timer::Silence, fx.settings.sync_timeout());
        let pending_txns = std::mem::take(&mut following.pending_txns);
        if let Some(history) = following.snapshot.take() {
            self.replace_history(history, fx);
        }
        let epoch_first = fx.settings.switches.contains(Switch::SaveEpochBeforeHistory);
        self.disk.current_epoch = epoch;
        let mut last_write = epoch_first.then(|| fx.persist(Record::CurrentEpoch(epoch)));
        for txn in pending_txns {
            if txn.zxid > self.disk.last_zxid() {
                last_write = Some(self.append(txn, fx));
            }
        }
        if !epoch_first && !fx.settings.switches.contains(Switch::SkipEpochPersistence) {
            last_write = Some(fx.persist(Record::CurrentEpoch(epoch)));
        }
        let mut acknowledge = |zxid| {
            let message = Message::Zab { connection, packet: Packet::Ack { zxid } };
            match last_write {
                Some(write_id) => fx.send_after(write_id, ProcessId::Node(leader), message),
                None => fx.send(ProcessId::Node(leader), message),
            }
        };
        acknowledge(Zxid::new(epoch, 0));
        // Proposals received during synchronization are covered by the same write.
        if self.disk.last_zxid() > Zxid::new(epoch, 0) {
            acknowledge(self.disk.last_zxid());
        }
    }

    pub(super) fn on_up_to_date(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(19));
        let ServerRole::Following(following) = &mut self.role else { return };
        following.phase = ZabPhase::Broadcast;
        let count = self.disk.count_up_to(following.committed);
        self.vote.epoch = self.disk.current_epoch;
        self.deliver(count, fx);
    }
}
