//! Durable state of a Zab server: its accepted and current epochs, and its transaction history.

use super::membership::Voters;
use super::zxid::Zxid;
use crate::sim::{DataValue, ProcessId, Topology, ValidationError, WriteDigest, protocol};

/// A transaction in a server's history.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Txn {
    pub zxid: Zxid,
    pub value: u64,
    /// The server that received the client request. Both this and `request` are 0 for a transaction from the scenario's
    /// initial state.
    pub origin: u8,
    pub request: u32,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// The newest epoch that this server has acknowledged (f.p in the Zab paper).
    pub accepted_epoch: u32,
    /// The newest epoch whose leader's history this server has adopted (f.a in the Zab paper).
    pub current_epoch: u32,
    pub history: Vec<Txn>,
    /// Number of oldest transactions that exist only in the snapshot. The log starts after them.
    pub snapshot_len: u32,
    /// Lets a scenario start the server in an epoch that has no transactions yet. The server's last zxid is then
    /// `(empty_epoch, 0)`. 0 if unused.
    pub empty_epoch: u32,
    /// The newest voter set known to be committed, or the default if the server has seen no reconfiguration.
    pub voters: Voters,
}

impl Disk {
    /// The zxid of the last logged transaction, committed or not. Elections compare this value.
    pub(crate) fn last_zxid(&self) -> Zxid {
        let epoch_start = Zxid::new(self.empty_epoch, 0);
        self.history.last().map_or(epoch_start, |txn| txn.zxid.max(epoch_start))
    }

    /// Number of transactions up to and including `zxid`.
    pub(crate) fn count_up_to(&self, zxid: Zxid) -> usize {
        self.history.partition_point(|txn| txn.zxid <= zxid)
    }
}

/// One update to a Zab server's persistent state: its epochs, transaction history or voter set.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Record {
    AcceptedEpoch(u32),
    CurrentEpoch(u32),
    Append(Txn),
    /// A disk write that discards all transactions after this zxid from the server's history.
    Truncate(Zxid),
    /// A disk write that replaces the server's whole history with a snapshot of these transactions.
    Snapshot(Vec<Txn>),
    /// A disk write that compacts the log into the snapshot, except for this many of the newest transactions.
    Purge(u32),
    Voters(Voters),
}

impl protocol::Disk for Disk {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        match record {
            Record::AcceptedEpoch(epoch) => self.accepted_epoch = *epoch,
            Record::CurrentEpoch(epoch) => self.current_epoch = *epoch,
            Record::Append(txn) => self.history.push(*txn),
            Record::Truncate(zxid) => {
                self.history.truncate(self.count_up_to(*zxid));
                self.snapshot_len = self.snapshot_len.min(self.history.len() as u32);
                self.empty_epoch = self.empty_epoch.min(zxid.epoch);
            }
            Record::Snapshot(history) => {
                self.history.clone_from(history);
                self.snapshot_len = history.len() as u32;
                self.empty_epoch = 0;
            }
            Record::Voters(voters) => self.voters = *voters,
            Record::Purge(retained) => self.snapshot_len = (self.history.len() as u32).saturating_sub(*retained),
        }
    }

    fn set_initial_field(
        &mut self,
        _: Topology,
        _: ProcessId,
        field: &str,
        value: &DataValue,
    ) -> Result<(), ValidationError> {
        self.seed(field, value)
    }

    /// The request id and value of the transaction with this 64-bit zxid, or `None` if it isn't in the history.
    fn digest_at(&self, zxid: u64) -> Option<WriteDigest> {
        let found = self.history.binary_search_by_key(&zxid, |txn| txn.zxid.to_u64());
        found.ok().map(|index| (self.history[index].request.into(), self.history[index].client_value()))
    }
}
