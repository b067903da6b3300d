//! Atomic broadcast: the leader assigns zxids, a majority logs each transaction, and all servers apply them in order.

use super::data_tree::{Operation, Origin, Txn};
use super::disk::Record;
use super::ensemble_election::{Leading, MAJORITY, ServerState};
use super::message::PeerMessage;
use super::process::Fx;
use super::server::{PendingWrite, Server};
use crate::sim::protocol::WriteId;
use crate::sim::{Note, Reason};

impl Server {
    /// Proposes an operation as the leader, or forwards it to the leader as a follower.
    pub(super) fn submit(&mut self, operation: Operation, origin: Origin, fx: &mut Fx<'_>) {
        let leading = match &self.state {
            ServerState::Leading(leading) if leading.established => leading,
            ServerState::Following { leader, .. } if origin.server == self.me => {
                return self.send_to_peer(*leader, PeerMessage::Submit { operation, origin }, fx);
            }
            _ => return fx.ignore(Reason("not_the_leading_server")),
        };
        if let Some(session) = operation.requesting_session()
            && leading.session_owners.get(&session) != Some(&(origin.server, origin.connection))
        {
            return fx.ignore(Reason("session_moved"));
        }
        let epoch = leading.epoch;
        let txn = Txn { zxid: self.disk.last_zxid() + 1, operation, origin };
        for &follower in leading.followers.keys() {
            self.send_to_peer(follower, PeerMessage::Propose { epoch, txn }, fx);
        }
        self.append(txn, fx);
    }

    pub(super) fn append(&mut self, txn: Txn, fx: &mut Fx<'_>) -> WriteId {
        self.disk.uncommitted.push(txn);
        let write_id = fx.persist(Record::Append(txn));
        self.pending_writes.push_back((write_id, PendingWrite::Log(txn.zxid)));
        write_id
    }

    pub(super) fn on_propose(&mut self, from: u8, epoch: u32, txn: Txn, fx: &mut Fx<'_>) {
        if !self.follows(from, epoch) {
            return fx.ignore(Reason("not_the_leading_server"));
        }
        if txn.zxid != self.disk.last_zxid() + 1 {
            return self.start_looking(Reason("gap_in_proposals"), fx);
        }
        let write_id = self.append(txn, fx);
        self.acknowledge(write_id, from, epoch, txn.zxid, fx);
    }

    pub(super) fn on_ack(&mut self, from: u8, epoch: u32, zxid: u64, fx: &mut Fx<'_>) {
        let ServerState::Leading(leading) = &mut self.state else { return fx.ignore(Reason("not_the_leading_server")) };
        if epoch != leading.epoch {
            return fx.ignore(Reason("of_another_claim"));
        }
        if let Some(follower) = leading.followers.get_mut(&from) {
            follower.logged = follower.logged.max(Some(zxid));
        }
        self.advance_commit(fx);
    }

    pub(super) fn on_saved(&mut self, write_id: WriteId, fx: &mut Fx<'_>) {
        let mut promised_epoch = None;
        while let Some(&(pending_id, write)) = self.pending_writes.front()
            && pending_id <= write_id
        {
            self.pending_writes.pop_front();
            match (write, &mut self.state) {
                (PendingWrite::AcceptedEpoch(epoch), _) => promised_epoch = Some(epoch),
                (PendingWrite::Log(zxid), ServerState::Leading(leading)) => leading.logged = leading.logged.max(zxid),
                _ => {}
            }
        }
        if let Some(epoch) = promised_epoch {
            self.on_grant(self.me, epoch, fx);
        }
        self.advance_commit(fx);
    }

    /// Commits what a majority has logged. A new leader first waits until a majority has its whole state.
    pub(super) fn advance_commit(&mut self, fx: &mut Fx<'_>) {
        let ServerState::Leading(leading) = &mut self.state else { return };
        let on_majority = |zxid: u64, leading: &Leading| {
            let followers = leading.followers.values().filter(|follower| follower.logged >= Some(zxid)).count();
            leading.logged >= zxid && 1 + followers >= MAJORITY
        };
        if !leading.established {
            if !on_majority(self.disk.last_zxid(), leading) {
                return;
            }
            leading.established = true;
            fx.note(Note::EnsembleEstablished { epoch: leading.epoch.into() });
            let deferred = std::mem::take(&mut leading.deferred);
            self.extend_all_sessions(fx);
            for (from, message) in deferred {
                self.on_peer_message(from, message, fx);
            }
        }
        let ServerState::Leading(leading) = &self.state else { return };
        let committed = self.disk.uncommitted.iter().take_while(|txn| on_majority(txn.zxid, leading)).count();
        if committed > 0 {
            let zxid = self.disk.uncommitted[committed - 1].zxid;
            for &follower in leading.followers.keys() {
                self.send_to_peer(follower, PeerMessage::Commit { epoch: leading.epoch, zxid }, fx);
            }
            self.commit(zxid, fx);
        }
    }

    pub(super) fn on_commit(&mut self, from: u8, epoch: u32, zxid: u64, fx: &mut Fx<'_>) {
        if !self.follows(from, epoch) {
            return fx.ignore(Reason("not_the_leading_server"));
        }
        self.commit(zxid, fx);
    }

    pub(super) fn commit(&mut self, zxid: u64, fx: &mut Fx<'_>) {
        let committed = self.disk.uncommitted.partition_point(|txn| txn.zxid <= zxid);
        if committed == 0 {
            return;
        }
        let txns: Vec<Txn> = self.disk.uncommitted.drain(..committed).collect();
        fx.persist(Record::Commit(zxid));
        for txn in txns {
            self.apply(txn, fx);
        }
    }
}
