//! Inspector output for candidates and the lease service.

use super::candidate::Candidate;
use super::disk::{Disk, Lease};
use super::invariants::Invariants;
use super::process::{Process, Timer};
use super::settings::LeaseSettings;
use crate::sim::journal::FailoverRules;
use crate::sim::legend::{LegendItem, LegendSymbol, REPLY, message};
use crate::sim::network::message::Shape;
use crate::sim::protocol::Timer as _;
use crate::sim::{
    CoordinationState, DisplayValue, Inspect, Inspection, Micros, ProcessId, SubtitleKind, WorldView, WritePath,
};

impl Inspect for Process {
    fn inspect(&self, disk: &Disk, inspection: &mut Inspection) {
        match self {
            Process::Candidate(candidate) => inspect_candidate(candidate, inspection),
            Process::Service(_) => {
                inspection.displayed_timer = Some(Timer::Expiry.number());
                Process::inspect_disk(disk, inspection);
            }
        }
    }

    fn inspect_disk(disk: &Disk, inspection: &mut Inspection) {
        // A candidate's disk is always empty.
        if disk.lease.version > 0 {
            set_holder_subtitle(&disk.lease, inspection);
        }
        inspection.coordination = Some(coordination_state(&disk.lease));
        inspection.add_durable_row("holder", holder(&disk.lease));
        inspection.add_durable_row("transitions", DisplayValue::Number(disk.lease.transitions));
        inspection.add_durable_row("version", DisplayValue::Number(disk.lease.version));
    }

    /// When this candidate saw the holder's last renewal, and when that lease expires. `None` if the service expires
    /// leases, because its expiry timer already shows the deadline.
    fn leader_expiry(&self, settings: &LeaseSettings) -> Option<(Micros, Micros)> {
        match self {
            Process::Candidate(candidate) if !settings.server_side_expiry => candidate.expiry_window(),
            _ => None,
        }
    }

    fn write_path(view: &WorldView<'_, Process>, checker: &Invariants, node: ProcessId) -> Option<WritePath> {
        checker.databases.write_path(view, node)
    }

    fn legend(settings: &LeaseSettings) -> Vec<LegendItem> {
        let [read, write, granted] = if settings.compare_wal {
            ["key_read", "key_write", "key_granted"]
        } else {
            ["lease_read", "lease_write", "lease_granted"]
        };
        vec![
            message(Shape::Request, read),
            REPLY,
            message(Shape::Write, write),
            message(Shape::Grant, granted),
            (LegendSymbol::Timer, "poll_timer"),
        ]
    }

    fn failover_rules(settings: &LeaseSettings) -> FailoverRules {
        super::detection::rules(settings)
    }
}

fn inspect_candidate(candidate: &Candidate, inspection: &mut Inspection) {
    let timer = if candidate.deadline_running { Timer::Deadline } else { Timer::Poll };
    inspection.displayed_timer = Some(timer.number());
    let lease = candidate.observed.map(|(lease, _)| lease).unwrap_or_default();
    // A candidate's copy of the record may be stale, so only the service's summary names the holder.
    if candidate.suspends_work {
        inspection.subtitle = Some(("session_state", DisplayValue::CatalogId("in_jeopardy")));
    } else if candidate.is_leader() {
        inspection.subtitle = Some(("holder", DisplayValue::Empty));
        inspection.subtitle_kind = SubtitleKind::Role;
    } else if lease.holder != 0 {
        inspection.subtitle = Some(("session_state", DisplayValue::CatalogId("waits")));
    } else {
        inspection.subtitle = Some(("checking", DisplayValue::Empty));
    }
    inspection.coordination = Some(coordination_state(&lease));
    inspection.add_row("holder", holder(&lease));
    inspection.add_row("transitions", DisplayValue::Number(lease.transitions));
    inspection.add_row("version", DisplayValue::Number(lease.version));
    if let Some((_, observed_at)) = candidate.observed {
        inspection.add_row("seen_at", DisplayValue::Number(observed_at / 1_000));
    }
}

fn set_holder_subtitle(lease: &Lease, inspection: &mut Inspection) {
    inspection.subtitle = Some(("no_holder", DisplayValue::Empty));
    if lease.holder != 0 {
        inspection.subtitle = Some(("holder", holder(lease)));
        inspection.subtitle_kind = SubtitleKind::Role;
    }
}

fn holder(lease: &Lease) -> DisplayValue {
    if lease.holder == 0 { DisplayValue::Empty } else { DisplayValue::Process(ProcessId::Node(lease.holder)) }
}

fn coordination_state(lease: &Lease) -> CoordinationState {
    let holder = (lease.holder != 0).then_some(ProcessId::Node(lease.holder));
    CoordinationState::Lease { holder, transitions: lease.transitions, version: lease.version }
}
