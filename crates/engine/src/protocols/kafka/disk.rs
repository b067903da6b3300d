//! Durable state: a broker's log and high watermark, and the controller's partition state and broker registrations.

use super::broker::CONTROLLER;
use crate::sim::{DataValue, DiskKind, Micros, ProcessId, Topology, ValidationError, WriteDigest, protocol};
use std::collections::BTreeMap;

/// A record in the partition's log, tagged with its leader epoch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Entry {
    pub epoch: u32,
    pub value: u64,
}

/// The partition's leader and ISR (in-sync replica set), as decided by the controller.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct PartitionState {
    pub controller_epoch: u32,
    pub leader_epoch: u32,
    /// How many of the leader epochs began with the removal of a follower, and not with an appointment.
    pub shrink_epochs: u32,
    /// The leader's broker id, or 0 while the partition is offline.
    pub leader: u8,
    /// The in-sync replica set (ISR) as a bit mask: bit n is set if broker n is a member.
    pub isr: u32,
    /// The eligible leader replicas (ELR), as a bit mask.
    pub elr: u32,
    /// The minimum ISR size on which the ELR is based, or 0 if the controller doesn't track the ELR. The leader must
    /// use the same value, so it is part of the state.
    pub min_isr: u32,
    /// While a partition with ELR is offline, the id of the broker that led it last. Otherwise 0.
    pub last_leader: u8,
    /// Incremented on every update. An `AlterIsr` request must carry the current version.
    pub version: u64,
    /// Number of elections that only the `unclean` setting allowed.
    pub unclean_elections: u32,
}

impl PartitionState {
    /// (controller epoch, version), a sort key by which newer partition states compare greater.
    pub(crate) fn revision(&self) -> (u32, u64) {
        (self.controller_epoch, self.version)
    }

    pub fn is_in_sync(&self, broker: u8) -> bool {
        self.isr & 1 << broker != 0
    }
}

/// A broker's registration with the controller.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Registration {
    /// The broker's boot time, which identifies its current incarnation. `None` until its first heartbeat.
    pub incarnation: Option<Micros>,
    /// Whether the broker's session has ended. A fenced broker can't lead or join the ISR.
    pub fenced: bool,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    pub partition: PartitionState,
    /// The controller's registrations, by broker id.
    pub registrations: BTreeMap<u8, Registration>,
    pub log: Vec<Entry>,
    /// A broker's high watermark at its last checkpoint.
    pub checkpoint: u32,
    /// The broker's latest incarnation that completed a controlled shutdown, like Kafka's `CleanShutdownFile`.
    pub clean_shutdown: Option<Micros>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Record {
    UpdatePartition(PartitionState),
    Register(u8, Registration),
    Append(Entry),
    Truncate(u32),
    Checkpoint(u32),
    CleanShutdown(Micros),
}

impl protocol::Disk for Disk {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        match *record {
            Record::UpdatePartition(partition) => self.partition = partition,
            Record::Register(broker, registration) => {
                self.registrations.insert(broker, registration);
            }
            Record::Append(entry) => self.log.push(entry),
            Record::Truncate(length) => {
                self.log.truncate(length as usize);
                self.checkpoint = self.checkpoint.min(length);
            }
            Record::Checkpoint(high_watermark) => self.checkpoint = high_watermark,
            Record::CleanShutdown(incarnation) => self.clean_shutdown = Some(incarnation),
        }
    }

    /// Sets a broker's initial disk from a scenario file. The only field is `log`, a list of each record's leader
    /// epoch.
    fn set_initial_field(
        &mut self,
        _: Topology,
        me: ProcessId,
        field: &str,
        value: &DataValue,
    ) -> Result<(), ValidationError> {
        if !me.is_node() {
            return Err(DiskKind::KafkaController.unknown_field(field));
        }
        if field != "log" {
            return Err(DiskKind::KafkaBroker.unknown_field(field));
        }
        let epochs = value.as_numbers()?;
        if epochs.windows(2).any(|pair| pair[0] > pair[1]) || epochs.first() == Some(&0) {
            return Err(ValidationError::InitialEpochs);
        }
        self.log = epochs.into_iter().map(|epoch| Entry { epoch: epoch as u32, value: 0 }).collect();
        Ok(())
    }

    /// Seeds the controller's disk so that the first leader epoch is higher than any epoch in the initial logs.
    fn reconcile(disks: &mut Vec<(ProcessId, Disk)>) {
        let leader_epoch = disks.iter().filter_map(|(_, disk)| disk.log.last()).map(|entry| entry.epoch).max();
        if let Some(leader_epoch) = leader_epoch {
            let partition = PartitionState { leader_epoch, ..PartitionState::default() };
            disks.push((CONTROLLER, Disk { partition, ..Disk::default() }));
        }
    }

    /// The (leader epoch, value) that identifies the record just before `offset`, or `None` if there is no record.
    fn digest_at(&self, offset: u64) -> Option<WriteDigest> {
        let record = self.log.get(usize::try_from(offset.checked_sub(1)?).ok()?)?;
        Some((record.epoch.into(), record.value))
    }
}
