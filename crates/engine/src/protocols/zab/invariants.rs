//! Zab's invariants, checked across the histories of all servers.

use super::disk::Txn;
use super::process::Zab;
use super::role::{ServerRole, ZabPhase};
use super::zxid::Zxid;
use crate::sim::{Invariant, InvariantChecker, ProcessId, RequestId, Response, Verdicts, WorldView};
use std::collections::BTreeMap;

type View<'a> = WorldView<'a, Zab>;

const ONE_LEADER_PER_EPOCH: usize = 0;
const MONOTONIC_EPOCHS: usize = 1;
const SAME_HISTORY: usize = 2;
const NO_COMMITTED_LOSS: usize = 3;
const ONE_TXN_PER_ZXID: usize = 4;
const PRIMARY_ORDER: usize = 5;
const COMMITTED_BY_QUORUM: usize = 6;
const ACKED_WRITES_DURABLE: usize = 7;
const PRIMARY_INTEGRITY: usize = 8;

/// One server's state as the invariant checker last saw it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct ServerSnapshot {
    incarnation: u32,
    accepted_epoch: u32,
    current_epoch: u32,
    /// The number of transactions, from the start of its history, that the server has delivered (applied).
    delivered: usize,
    /// Number of transactions in the server's history that have been checked. `last_zxid` is the last one's zxid.
    history_len: usize,
    last_zxid: Zxid,
    established_epoch: u32,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Invariants {
    /// The last observed state of each server, indexed by server id minus 1.
    snapshots: Vec<ServerSnapshot>,
    /// The leader of each epoch, with its incarnation (the number of times that the server had started).
    leaders: BTreeMap<u32, (ProcessId, u32)>,
    /// The length of the leader's history at the start of each epoch.
    initial_history_len: BTreeMap<u32, usize>,
    /// Every transaction delivered by any server, in order.
    delivered: Vec<Txn>,
    /// The first transaction seen with each zxid.
    txns: BTreeMap<Zxid, Txn>,
}

impl InvariantChecker<Zab> for Invariants {
    const INVARIANTS: &'static [Invariant] = &[
        Invariant { id: "one_leader_per_epoch", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "epochs_never_fall", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "same_history", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "nothing_committed_is_lost", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "one_transaction_per_zxid", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "order_of_the_leader", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "committed_by_a_quorum", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "answered_writes_stay", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "primary_integrity", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "one_believes_it_leads", guaranteed: false, needs_durable_disks: false },
        Invariant { id: "reads_are_fresh", guaranteed: false, needs_durable_disks: false },
    ];

    fn check(&mut self, view: &View<'_>, process: ProcessId, verdicts: &mut Verdicts) {
        let slot = view.topology.slot(process);
        self.snapshots.resize(view.processes.len(), ServerSnapshot::default());
        self.check_epochs(view, slot, process, verdicts);
        if let Some(server) = &view.processes[slot] {
            if self.snapshots[slot].incarnation != view.incarnations[slot] {
                let snapshot = &mut self.snapshots[slot];
                (snapshot.incarnation, snapshot.delivered, snapshot.history_len, snapshot.established_epoch) =
                    (view.incarnations[slot], 0, 0, 0);
            }
            self.check_history(server, slot, process, verdicts);
            self.check_delivered(view, server, slot, verdicts);
            self.check_leader(view, server, slot, verdicts);
        }
    }

    fn on_leader_missing_write(
        &mut self,
        view: &View<'_>,
        leader: ProcessId,
        id: RequestId,
        index: u64,
        verdicts: &mut Verdicts,
    ) {
        let epoch = view.process(leader).map_or(0, |server| server.disk.current_epoch);
        let numbers = [index >> 32, index & u64::from(u32::MAX), epoch.into()];
        verdicts.record_violation_if_voided(NO_COMMITTED_LOSS, [Some(leader), None], numbers);
        let origin = view.kernel.clients.request(id).map(|origin| origin.process);
        verdicts.record_violation_if_voided(ACKED_WRITES_DURABLE, [origin, None], [id.into(), index, 0]);
    }

    fn on_client_response(
        &mut self,
        view: &View<'_>,
        process: ProcessId,
        id: RequestId,
        response: Response,
        verdicts: &mut Verdicts,
    ) {
        let Response::Written { index } = response else { return };
        let slot = view.topology.slot(process);
        if let Some(server) = &view.processes[slot] {
            // A single-server ensemble logs, commits and responds in one step, so its history may not be checked yet.
            self.check_history(server, slot, process, verdicts);
        }
        verdicts.record_check(ACKED_WRITES_DURABLE);
        let found = self.txns.get(&Zxid { epoch: (index >> 32) as u32, counter: index as u32 });
        if !found.is_some_and(|txn| txn.request == id && ProcessId::Node(txn.origin) == process) {
            verdicts.record_violation(ACKED_WRITES_DURABLE, [Some(process), None], [u64::from(id), index, 0]);
        }
    }
}

impl Invariants {
    /// Checks that a server's epochs never decrease, even across crashes, and that `current_epoch <= accepted_epoch`.
    fn check_epochs(&mut self, view: &View<'_>, slot: usize, process: ProcessId, verdicts: &mut Verdicts) {
        let (disk, snapshot) = (&view.disks[slot], &mut self.snapshots[slot]);
        if (disk.accepted_epoch, disk.current_epoch) == (snapshot.accepted_epoch, snapshot.current_epoch) {
            return;
        }
        verdicts.record_check(MONOTONIC_EPOCHS);
        let decreased = disk.accepted_epoch < snapshot.accepted_epoch || disk.current_epoch < snapshot.current_epoch;
        if decreased || disk.current_epoch > disk.accepted_epoch {
            let numbers = [disk.accepted_epoch.into(), disk.current_epoch.into(), 0];
            verdicts.record_violation(MONOTONIC_EPOCHS, [Some(process), None], numbers);
        }
        (snapshot.accepted_epoch, snapshot.current_epoch) = (disk.accepted_epoch, disk.current_epoch);
    }

    /// Checks that each new zxid identifies a single transaction and directly follows its predecessor.
    fn check_history(&mut self, server: &Zab, slot: usize, process: ProcessId, verdicts: &mut Verdicts) {
        let snapshot = &mut self.snapshots[slot];
        let history = &server.disk.history;
        // After a truncation or snapshot, resume at the last entry within the previously checked length.
        let unchanged = snapshot.history_len <= history.len()
            && (snapshot.history_len == 0 || history[snapshot.history_len - 1].zxid == snapshot.last_zxid);
        let start =
            if unchanged { snapshot.history_len } else { snapshot.history_len.min(history.len()).saturating_sub(1) };
        for index in start..history.len() {
            let txn = history[index];
            verdicts.record_check(ONE_TXN_PER_ZXID);
            let first = self.txns.entry(txn.zxid).or_insert(txn);
            if *first != txn {
                let numbers = [txn.zxid.epoch.into(), txn.zxid.counter.into(), 0];
                verdicts.record_violation(ONE_TXN_PER_ZXID, [Some(process), None], numbers);
            }
            let previous = index.checked_sub(1).map_or(Zxid::ZERO, |index| history[index].zxid);
            verdicts.record_check(PRIMARY_ORDER);
            // An initial history from a scenario file may have gaps.
            let is_initial = txn.origin == 0 && txn.zxid > previous;
            if !is_initial && !txn.zxid.follows(previous) {
                let numbers = [txn.zxid.epoch.into(), txn.zxid.counter.into(), previous.counter.into()];
                verdicts.record_violation(PRIMARY_ORDER, [Some(process), None], numbers);
            }
        }
        (snapshot.history_len, snapshot.last_zxid) = (history.len(), server.disk.last_zxid());
    }

    /// Checks that all servers deliver the same sequence, and that a quorum has each transaction at its first delivery.
    fn check_delivered(&mut self, view: &View<'_>, server: &Zab, slot: usize, verdicts: &mut Verdicts) {
        let (process, snapshot) = (view.topology.process_at(slot), &mut self.snapshots[slot]);
        for index in snapshot.delivered..server.delivered {
            let txn = server.disk.history[index];
            let numbers = [txn.zxid.epoch.into(), txn.zxid.counter.into(), index as u64 + 1];
            match self.delivered.get(index) {
                Some(expected) => {
                    verdicts.record_check(SAME_HISTORY);
                    if *expected != txn {
                        verdicts.record_violation(SAME_HISTORY, [Some(process), None], numbers);
                    }
                }
                None => {
                    self.delivered.push(txn);
                    verdicts.record_check(PRIMARY_INTEGRITY);
                    let mut later = self.initial_history_len.range(txn.zxid.epoch + 1..);
                    if let Some((&epoch, _)) = later.find(|&(_, &length)| length <= index) {
                        let numbers = [txn.zxid.epoch.into(), txn.zxid.counter.into(), epoch.into()];
                        verdicts.record_violation(PRIMARY_INTEGRITY, [Some(process), None], numbers);
                    }
                    verdicts.record_check(COMMITTED_BY_QUORUM);
                    let settings = &view.settings[slot];
                    let has_txn = |node: &ProcessId| view.disk(*node).history.get(index) == Some(&txn);
                    if !settings.is_quorum(server.voter_sets(), view.topology.nodes().filter(has_txn).collect()) {
                        verdicts.record_violation(COMMITTED_BY_QUORUM, [Some(process), None], numbers);
                    }
                }
            }
        }
        snapshot.delivered = server.delivered;
    }

    /// Checks that each epoch has one established leader, whose history includes everything delivered earlier.
    fn check_leader(&mut self, view: &View<'_>, server: &Zab, slot: usize, verdicts: &mut Verdicts) {
        let ServerRole::Leading(leading) = &server.role else { return };
        if leading.phase != ZabPhase::Broadcast || self.snapshots[slot].established_epoch == leading.epoch {
            return;
        }
        self.snapshots[slot].established_epoch = leading.epoch;
        verdicts.record_check(ONE_LEADER_PER_EPOCH);
        let process = view.topology.process_at(slot);
        let leader = (process, view.incarnations[slot]);
        let first = *self.leaders.entry(leading.epoch).or_insert(leader);
        if first != leader {
            let numbers = [leading.epoch.into(), 0, 0];
            verdicts.record_violation(ONE_LEADER_PER_EPOCH, [Some(first.0), Some(process)], numbers);
        }
        verdicts.record_check(NO_COMMITTED_LOSS);
        let history = &server.disk.history;
        self.initial_history_len.entry(leading.epoch).or_insert(history.len());
        // A leader may learn late that it is established, so ignore transactions from later epochs.
        let earlier_len = self.delivered.partition_point(|txn| txn.zxid.epoch < leading.epoch);
        let earlier = &self.delivered[..earlier_len];
        let common_len = history.iter().zip(earlier).take_while(|(txn, expected)| txn == expected).count();
        if let Some(lost) = earlier.get(common_len) {
            let numbers = [lost.zxid.epoch.into(), lost.zxid.counter.into(), leading.epoch.into()];
            verdicts.record_violation(NO_COMMITTED_LOSS, [Some(process), None], numbers);
        }
    }
}
