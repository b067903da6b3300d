//! Inspector output for brokers and the controller.

use super::broker::Broker;
use super::disk::{Disk, Entry, PartitionState};
use super::invariants::Invariants;
use super::process::{Process, Timer};
use super::settings::KafkaSettings;
use crate::sim::cluster::term_and_role::Term;
use crate::sim::journal::FailoverRules;
use crate::sim::legend::{HEARTBEAT, LegendItem, LegendSymbol, REPLY, message};
use crate::sim::network::message::Shape;
use crate::sim::protocol::Timer as _;
use crate::sim::{
    CoordinationState, DisplayValue, Inspect, Inspection, LogCell, LogEntry, LogExtent, LogKind, Micros, ProcessId,
    WorldView, WritePath,
};

/// Number of recent records that are listed for a broker.
const MAX_LOG_CELLS: usize = 8;

impl Inspect for Process {
    fn inspect(&self, disk: &Disk, inspection: &mut Inspection) {
        match self {
            Process::Broker(broker) => inspect_broker(broker, disk, inspection),
            Process::Controller(_) => inspect_controller(disk, inspection),
        }
    }

    fn inspect_disk(disk: &Disk, inspection: &mut Inspection) {
        if disk.partition.controller_epoch > 0 {
            inspect_controller(disk, inspection);
        } else {
            inspect_log(disk, 0, inspection);
        }
    }

    fn log_extent(process: Option<&Process>, disk: &Disk) -> Option<LogExtent> {
        Some(LogExtent { kind: LogKind::Records, length: disk.log.len(), committed: high_watermark(process) })
    }

    fn log_entry(process: Option<&Process>, disk: &Disk, position: usize) -> Option<LogEntry> {
        let entry = disk.log.get(position)?;
        Some(LogEntry {
            term: Some(Term::new(entry.epoch.into())),
            is_committed: position < high_watermark(process),
            changes_members: false,
            value: LogEntry::unpack(entry.value),
        })
    }

    fn leader_expiry(&self, settings: &KafkaSettings) -> Option<(Micros, Micros)> {
        match self {
            Process::Controller(controller) => controller.leader_session_window(settings),
            Process::Broker(_) => None,
        }
    }

    fn write_path(view: &WorldView<'_, Process>, _: &Invariants, node: ProcessId) -> Option<WritePath> {
        super::write_path::write_path(view, node)
    }

    fn legend(_: &KafkaSettings) -> Vec<LegendItem> {
        vec![
            HEARTBEAT,
            message(Shape::Command, "appointment"),
            message(Shape::Request, "fetch"),
            REPLY,
            (LegendSymbol::Timer, "heartbeat_timer"),
        ]
    }

    fn failover_rules(settings: &KafkaSettings) -> FailoverRules {
        super::detection::rules(settings)
    }
}

fn high_watermark(process: Option<&Process>) -> usize {
    if let Some(Process::Broker(broker)) = process { broker.high_watermark as usize } else { 0 }
}

fn inspect_broker(broker: &Broker, disk: &Disk, inspection: &mut Inspection) {
    inspection.subtitle = Some(("epoch", DisplayValue::Number(broker.partition.leader_epoch.into())));
    inspection.displayed_timer = Some(Timer::Heartbeat.number());
    add_partition_rows(&broker.partition, inspection);
    inspection.add_row("commit", DisplayValue::Number(broker.high_watermark.into()));
    inspection.add_row("log_in_memory", DisplayValue::Number(broker.log_end_offset().into()));
    inspect_log(disk, broker.high_watermark, inspection);
}

fn inspect_controller(disk: &Disk, inspection: &mut Inspection) {
    inspection.subtitle = Some(("controller_epoch", DisplayValue::Number(disk.partition.controller_epoch.into())));
    add_partition_rows(&disk.partition, inspection);
    inspection.add_durable_row("controller_epoch", DisplayValue::Number(disk.partition.controller_epoch.into()));
    inspection.add_durable_row("unclean", DisplayValue::Number(disk.partition.unclean_elections.into()));
}

fn add_partition_rows(partition: &PartitionState, inspection: &mut Inspection) {
    let leader = (partition.leader != 0).then_some(ProcessId::Node(partition.leader));
    inspection.add_row("leader", leader.map_or(DisplayValue::Empty, DisplayValue::Process));
    inspection.add_row("epoch", DisplayValue::Number(partition.leader_epoch.into()));
    let brokers = |mask: u32| (1..32).filter(|broker| mask & 1 << broker != 0).map(ProcessId::Node).collect::<Vec<_>>();
    let (in_sync, elr) = (brokers(partition.isr), brokers(partition.elr));
    inspection.add_row("in_sync", DisplayValue::Processes(in_sync.clone()));
    if partition.tracks_elr() {
        inspection.add_row("elr", DisplayValue::Processes(elr.clone()));
        inspection.add_row("min_insync", DisplayValue::Number(partition.min_isr.into()));
    }
    let last_leader = (partition.last_leader != 0).then_some(ProcessId::Node(partition.last_leader));
    if let Some(broker) = last_leader {
        inspection.add_row("last_leader", DisplayValue::Process(broker));
    }
    inspection.add_row("version", DisplayValue::Number(partition.version));
    let (epoch, version) = (partition.leader_epoch.into(), partition.version);
    inspection.coordination = Some(CoordinationState::Partition { leader, epoch, in_sync, elr, last_leader, version });
}

fn inspect_log(disk: &Disk, high_watermark: u32, inspection: &mut Inspection) {
    inspection.set_stored_log(&disk.log, |entry| entry.epoch.into());
    let start = disk.log.len().saturating_sub(MAX_LOG_CELLS);
    inspection.log_start = start as u64 + 1;
    let cell = |(index, entry): (usize, &Entry)| LogCell {
        number: entry.epoch.into(),
        prefix: ' ',
        term: Term::new(entry.epoch.into()),
        settled: index < high_watermark as usize,
    };
    inspection.log = disk.log.iter().enumerate().skip(start).map(cell).collect();
}
