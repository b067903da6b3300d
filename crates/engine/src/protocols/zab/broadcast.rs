//! The broadcast phase: the leader assigns zxids, a quorum logs each write, and all deliver in order (Z-20 to Z-24).

use super::disk::{Record, Txn};
use super::message::{Message, Packet};
use super::process::{Fx, Zab, rule};
use super::role::{Progress, ServerRole, ZabPhase};
use super::zxid::Zxid;
use crate::sim::protocol::Disk as _;
use crate::sim::{Note, ProcessId, Reason, RequestId, Response};

impl Zab {
    /// Handles a client write: the leader proposes it, and a follower forwards it to the leader.
    pub(super) fn write(&mut self, id: RequestId, value: u64, fx: &mut Fx<'_>) {
        match &self.role {
            ServerRole::Leading(_) => {
                self.pending_requests.insert(id);
                self.propose(self.me, id, value, fx);
            }
            ServerRole::Following(following) => {
                self.pending_requests.insert(id);
                self.send(following.leader, following.connection, Packet::Request { id, value }, fx);
            }
            ServerRole::Looking(_) => {}
        }
    }

    pub(super) fn on_forwarded_write(&mut self, from: u8, id: RequestId, value: u64, fx: &mut Fx<'_>) {
        match &self.role {
            ServerRole::Leading(leading) if leading.phase == ZabPhase::Broadcast => self.propose(from, id, value, fx),
            _ => fx.ignore(Reason("not_serving")),
        }
    }

    /// Proposes a client's write of `value`: assigns the next zxid, logs the transaction and sends it to every synced
    /// or synchronizing follower (Z-20). `origin` is the id of the server that received the request.
    pub(super) fn propose(&mut self, origin: u8, request: RequestId, value: u64, fx: &mut Fx<'_>) {
        let ServerRole::Leading(leading) = &mut self.role else { return };
        fx.because(rule(20));
        let last = self.disk.last_zxid();
        let counter = if last.epoch == leading.epoch { last.counter } else { 0 };
        if counter >= fx.settings.counter_limit {
            fx.because(rule(24));
            return self.step_down(Reason("counter_used_up"), fx);
        }
        let txn = Txn { zxid: Zxid::new(leading.epoch, counter + 1), value, origin, request };
        self.next_voters = txn.voters().unwrap_or(self.next_voters);
        let ServerRole::Leading(leading) = &self.role else { return };
        let is_recipient = |server: &u8| self.receives_proposals(*server, fx.settings);
        let servers: Vec<u8> = leading.learners.keys().copied().filter(is_recipient).collect();
        for server in servers {
            let ServerRole::Leading(leading) = &mut self.role else { return };
            let Some(learner) = leading.learners.get_mut(&server) else { continue };
            if learner.progress >= Progress::Synchronizing {
                learner.oldest_unacked = learner.oldest_unacked.or(Some((txn.zxid, leading.ticks)));
                let message = Message::Zab { connection: learner.connection, packet: Packet::Proposal(txn) };
                fx.send(ProcessId::Node(server), message);
            }
        }
        self.append(txn, fx);
    }

    /// Logs a proposal in zxid order and acknowledges it once it is durable (Z-21).
    pub(super) fn on_proposal(&mut self, txn: Txn, fx: &mut Fx<'_>) {
        fx.because(rule(21));
        let last = self.disk.last_zxid();
        let ServerRole::Following(following) = &mut self.role else { return };
        if !following.got_new_leader {
            // Buffer the proposal until NEWLEADER arrives.
            return following.pending_txns.push(txn);
        }
        let (leader, connection) = (following.leader, following.connection);
        if txn.zxid == last {
            return fx.ignore(Reason("logged_before"));
        }
        if !txn.zxid.follows(last) {
            fx.ignore(Reason("gap_in_proposals"));
            return self.abandon_leader(fx);
        }
        let write_id = self.append(txn, fx);
        let message = Message::Zab { connection, packet: Packet::Ack { zxid: txn.zxid } };
        fx.send_after(write_id, ProcessId::Node(leader), message);
    }

    pub(super) fn on_ack(&mut self, from: u8, zxid: Zxid, fx: &mut Fx<'_>) {
        let ServerRole::Leading(leading) = &mut self.role else { return };
        let Some(learner) = leading.learners.get_mut(&from) else { return };
        if learner.progress == Progress::Synchronizing {
            return self.on_new_leader_ack(from, fx);
        }
        learner.acked = learner.acked.max(zxid);
        if learner.oldest_unacked.is_some_and(|(unacked, _)| unacked <= zxid) {
            let last = self.disk.last_zxid();
            learner.oldest_unacked = (last > zxid).then(|| (Zxid::new(zxid.epoch, zxid.counter + 1), leading.ticks));
        }
        self.advance_commit(fx);
    }

    /// Commits, in order, the transactions that a quorum has logged (Z-22).
    pub(super) fn advance_commit(&mut self, fx: &mut Fx<'_>) {
        let mut committed = self.delivered;
        while let Some(txn) = self.disk.history.get(committed) {
            let ServerRole::Leading(leading) = &self.role else { return };
            if leading.phase != ZabPhase::Broadcast {
                break;
            }
            // The leader's own ack is not required: a quorum of followers is enough.
            let own_ack = (leading.logged >= txn.zxid).then_some(self.me);
            let synced = leading.learners.iter().filter(|(_, learner)| learner.progress == Progress::Synced);
            let acked = synced.filter(|(_, learner)| learner.acked >= txn.zxid);
            let acked = acked.map(|(&server, _)| server).chain(own_ack).map(ProcessId::Node).collect();
            if !fx.settings.is_quorum(self.voter_sets(), acked) {
                break;
            }
            fx.because(rule(22));
            let zxid = txn.zxid;
            fx.note(Note::TransactionCommitted {
                position: committed as u64 + 1,
                epoch: zxid.epoch.into(),
                counter: zxid.counter.into(),
            });
            for (&server, learner) in &leading.learners {
                if learner.progress >= Progress::Synchronizing {
                    let packet = match self.receives_proposals(server, fx.settings) {
                        true => Packet::Commit { zxid },
                        false => Packet::Inform(*txn),
                    };
                    self.send(server, learner.connection, packet, fx);
                }
            }
            committed += 1;
        }
        if committed > self.delivered {
            let voters = self.voters;
            self.deliver(committed, fx);
            if self.voters != voters {
                // The new voter set may already have a quorum for later transactions.
                self.advance_commit(fx);
            }
        }
    }

    pub(super) fn on_commit(&mut self, zxid: Zxid, fx: &mut Fx<'_>) {
        fx.because(rule(22));
        self.commit_up_to(zxid, fx);
    }

    pub(super) fn commit_up_to(&mut self, zxid: Zxid, fx: &mut Fx<'_>) {
        let ServerRole::Following(following) = &mut self.role else { return };
        following.committed = following.committed.max(zxid);
        if following.phase == ZabPhase::Broadcast {
            self.deliver(self.disk.count_up_to(zxid), fx);
        }
    }

    /// Delivers (applies) the history up to its first `count` transactions and answers the clients waiting here.
    pub(super) fn deliver(&mut self, count: usize, fx: &mut Fx<'_>) {
        for index in self.delivered..count {
            let txn = self.disk.history[index];
            if let Some(voters) = txn.voters() {
                self.adopt_voters(voters, fx);
            }
            if txn.origin == self.me && self.pending_requests.remove(&txn.request) {
                fx.respond(txn.request, Response::Written { index: txn.zxid.to_u64() });
            }
        }
        self.delivered = self.delivered.max(count);
        let retained = fx.settings.log_retention;
        let log_len = self.delivered as u32 - self.disk.snapshot_len.min(self.delivered as u32);
        if log_len >= retained.saturating_mul(2) && self.delivered == self.disk.history.len() {
            fx.note(Note::SnapshotTaken { count: u64::from(log_len - retained) });
            let record = Record::Purge(retained);
            self.disk.apply(&record);
            fx.persist(record);
        }
        if matches!(self.role, ServerRole::Leading(_)) && !self.is_voter(self.me) {
            fx.because(rule(26));
            self.step_down(Reason("has_no_vote"), fx);
        }
    }
}
