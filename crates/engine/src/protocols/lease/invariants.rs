//! Lease invariants: at most one holder at a time, provided that clock drift is bounded and no process pauses.

use super::database::is_writable;
use super::databases::{Databases, LocalState};
use super::process::Process;
use super::promotions::Promotions;
use super::settings::LeaseSettings;
use crate::sim::{
    Fault, Invariant, InvariantChecker, Kernel, Micros, NodeSet, ProcessId, Replication, Status, Target, Verdicts,
    WalPosition, WorldView,
};

const NO_OVERLAP: usize = 0;
const MONOTONIC_TOKENS: usize = 1;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Invariants {
    transitions: u64,
    version: u64,
    holder: u8,
    /// Last time that a pause, clock drift or unsafe settings suspended the check that leases never overlap
    /// (`NO_OVERLAP`).
    suspended_at: Option<Micros>,
    promotions: Promotions,
    pub(super) databases: Databases,
}

impl InvariantChecker<Process> for Invariants {
    const INVARIANTS: &'static [Invariant] = &[
        Invariant { id: "leases_do_not_overlap", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "every_holder_has_its_number", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "one_holder_even_if_paused", guaranteed: false, needs_durable_disks: false },
    ];

    const SIMULATES_DATABASES: bool = true;

    fn check(&mut self, view: &WorldView<'_, Process>, process_id: ProcessId, verdicts: &mut Verdicts) {
        if !process_id.is_node() {
            return self.check_record(view, process_id, verdicts);
        }
        // A Chubby client in jeopardy has stopped working, so it is no second holder.
        let is_leader = |process: &Process| matches!(process, Process::Candidate(candidate) if candidate.is_leader() && !candidate.suspends_work);
        let mut leaders = view.topology.nodes().filter(|&node| view.process(node).is_some_and(is_leader));
        let holders = [leaders.next(), leaders.next()];
        let overlapping = holders[1].is_some();
        if let Some(reason) = suspension_reason(view, overlapping) {
            self.suspended_at = Some(view.now);
            verdicts.suspend(NO_OVERLAP, reason);
        } else if !overlapping
            && self.suspended_at.is_some_and(|at| view.now > at + 3 * view.settings[0].timing().lease_duration)
        {
            // Timers set during the suspension have expired by now.
            self.suspended_at = None;
            verdicts.resume(NO_OVERLAP);
        }
        if overlapping {
            verdicts.record_check(NO_OVERLAP);
            verdicts.record_violation(NO_OVERLAP, holders, [0; 3]);
        }
    }

    fn update_databases(&mut self, view: &WorldView<'_, Process>) {
        if view.settings[0].compare_wal || self.promotions.has_begun() {
            self.promotions.update(view, &mut self.databases);
        }
    }

    fn append_to_wal(&mut self, view: &WorldView<'_, Process>, node: ProcessId) -> Option<WalPosition> {
        if !view.settings[0].compare_wal || !is_writable(view, node) {
            return None;
        }
        self.update_databases(view);
        Some(self.databases.append(view, node))
    }

    fn has_wal(&self, view: &WorldView<'_, Process>, node: ProcessId, position: WalPosition) -> bool {
        self.databases.has_wal(view, node, position)
    }

    fn before_action(&mut self, fault: &Fault) {
        self.databases.failing_region = match *fault {
            Fault::Crash(Target::Region(nodes)) | Fault::Wipe(Target::Region(nodes)) => nodes,
            _ => NodeSet::default(),
        };
    }

    fn wipe_database(&mut self, slot: usize) {
        self.databases.wipe(slot);
    }

    #[expect(private_interfaces, reason = "only the engine calls this")]
    fn share_database(&self, process: &mut Process, kernel: &Kernel, settings: &[LeaseSettings]) {
        if let Process::Candidate(candidate) = process {
            let me = ProcessId::Node(candidate.me);
            candidate.agent.local = match settings[kernel.topology.slot(me)].compare_wal {
                true => self.databases.local_state(me, kernel, settings),
                false => LocalState::default(),
            };
        }
    }

    fn replication(&self, view: &WorldView<'_, Process>) -> Option<Replication<'_>> {
        self.promotions.replication(view, &self.databases)
    }
}

impl Invariants {
    /// Checks that each new holder increments the transition count, and that the count and version never decrease.
    fn check_record(&mut self, view: &WorldView<'_, Process>, service: ProcessId, verdicts: &mut Verdicts) {
        let lease = view.disk(service).lease;
        if lease.version == self.version {
            return;
        }
        verdicts.record_check(MONOTONIC_TOKENS);
        let acquired = lease.holder != 0 && lease.holder != self.holder;
        let is_valid = lease.version > self.version
            && if acquired { lease.transitions > self.transitions } else { lease.transitions >= self.transitions };
        if !is_valid {
            let numbers = [lease.transitions, self.transitions, 0];
            verdicts.record_violation(MONOTONIC_TOKENS, [Some(service), None], numbers);
        }
        (self.version, self.transitions, self.holder) = (lease.version, lease.transitions, lease.holder);
    }
}

/// Why leases may overlap right now: a paused process, or settings or clock drift that let a holder outlast its lease.
/// If two holders are `overlapping`, a slow response to a renewal may also be the reason.
fn suspension_reason(view: &WorldView<'_, Process>, overlapping: bool) -> Option<&'static str> {
    let node_count = usize::from(view.topology.nodes);
    if (0..node_count).any(|slot| view.kernel.statuses[slot] == Status::Paused) {
        return Some("somebody_is_paused");
    }
    if view.settings[..node_count].iter().any(|settings| settings.step_down_after() >= settings.free_after()) {
        return Some("holders_give_up_too_late");
    }
    // A replica that restarts forgets the primary's failsafe request.
    let is_in_failsafe =
        |process: &Option<Process>| matches!(process, Some(Process::Candidate(one)) if one.agent.is_in_failsafe);
    if overlapping && view.processes.iter().any(is_in_failsafe) {
        return Some("primary_is_in_failsafe");
    }
    // Include the service's clock if the service decides when a lease expires.
    let clock_count = if view.settings[0].server_side_expiry { view.topology.process_count() } else { node_count };
    let rates = || (0..clock_count).map(|slot| (1_000_000 + i64::from(view.kernel.drift(slot))) as u64);
    let (slowest, fastest) = (rates().min().unwrap_or(1), rates().max().unwrap_or(1));
    let steps_down_too_late = |settings: &LeaseSettings, delay: Micros| {
        u128::from(fastest) * u128::from(settings.step_down_after() + delay)
            >= u128::from(slowest) * u128::from(settings.free_after())
    };
    if view.settings[..node_count].iter().any(|settings| steps_down_too_late(settings, 0)) {
        return Some("clocks_differ_too_much");
    }
    // client-go starts its next round after the response, however long that took.
    let renewed_slowly = |(process, settings): (&Option<Process>, &LeaseSettings)| {
        let Some(Process::Candidate(candidate)) = process else { return false };
        let waits_for_responses = settings.request_timeout().is_some();
        candidate.is_leader() && waits_for_responses && steps_down_too_late(settings, candidate.renewal_delay)
    };
    (overlapping && view.processes.iter().zip(view.settings).any(renewed_slowly)).then_some("renewal_was_slow")
}
