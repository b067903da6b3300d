//! Durable state of a ZooKeeper server. Clients have none: their sessions and znodes are stored by the ensemble.

use super::data_tree::{DataTree, Txn};
use crate::sim::{DataValue, DiskKind, ProcessId, Topology, ValidationError, protocol};

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// The newest epoch that this server has asked to lead, or has agreed to let another server lead.
    pub accepted_epoch: u32,
    /// The epoch of the leader whose state this server has.
    pub current_epoch: u32,
    /// The result of applying all transactions known to be committed.
    pub tree: DataTree,
    /// Logged transactions that are not applied to `tree` yet.
    pub uncommitted: Vec<Txn>,
}

impl Disk {
    /// The zxid of the last logged transaction, committed or not.
    pub(crate) fn last_zxid(&self) -> u64 {
        self.uncommitted.last().map_or(self.tree.zxid, |txn| txn.zxid)
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Record {
    AcceptedEpoch(u32),
    Append(Txn),
    /// A disk record that commits all logged transactions up to and including this zxid.
    Commit(u64),
    CurrentEpoch(u32),
    Snapshot(u32, DataTree, Vec<Txn>),
}

impl protocol::Disk for Disk {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        match record {
            Record::AcceptedEpoch(epoch) => self.accepted_epoch = *epoch,
            Record::Append(txn) => self.uncommitted.push(*txn),
            Record::Commit(zxid) => {
                let committed = self.uncommitted.partition_point(|txn| txn.zxid <= *zxid);
                for txn in self.uncommitted.drain(..committed) {
                    self.tree.apply(&txn, &mut Vec::new());
                }
            }
            Record::CurrentEpoch(epoch) => self.current_epoch = *epoch,
            Record::Snapshot(epoch, tree, uncommitted) => {
                (self.accepted_epoch, self.current_epoch) = (*epoch, *epoch);
                self.tree.clone_from(tree);
                self.uncommitted.clone_from(uncommitted);
            }
        }
    }

    /// Sets one field of a server's initial disk from a scenario file: `created` (the sequence number for the next
    /// znode), `zxid` (the last zxid) or `epoch`.
    fn set_initial_field(
        &mut self,
        _: Topology,
        me: ProcessId,
        field: &str,
        value: &DataValue,
    ) -> Result<(), ValidationError> {
        if me.is_node() {
            return Err(DiskKind::ZooKeeperClient.unknown_field(field));
        }
        let parse_u32 =
            || u32::try_from(value.as_number()?).map_err(|_| ValidationError::NotBelowLimit { limit: 1 << 32 });
        match field {
            "created" => self.tree.next_sequence = parse_u32()?,
            "zxid" => self.tree.zxid = value.as_number()?,
            "epoch" => (self.accepted_epoch, self.current_epoch) = (parse_u32()?, parse_u32()?),
            _ => return Err(DiskKind::ZooKeeperServer.unknown_field(field)),
        }
        Ok(())
    }
}
