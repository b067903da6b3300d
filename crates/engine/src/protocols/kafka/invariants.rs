//! Kafka's invariants: one leader per epoch, and no committed record is lost except in an unclean election.

use super::disk::Entry;
use super::process::Process;
use crate::sim::{Invariant, InvariantChecker, ProcessId, RequestId, Response, Verdicts, WorldView};
use std::collections::BTreeMap;

const ONE_LEADER_PER_EPOCH: usize = 0;
const NO_COMMITTED_LOSS: usize = 1;
const ACKED_WRITES_COMMITTED: usize = 2;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Invariants {
    leaders: BTreeMap<u32, ProcessId>,
    /// All committed records in order, each with the epoch in which it was committed.
    committed: Vec<(Entry, u32)>,
    /// For each broker, by process index: the last epoch that it led, and how many of its committed records have been
    /// checked.
    checked: Vec<(u32, usize)>,
}

impl InvariantChecker<Process> for Invariants {
    const INVARIANTS: &'static [Invariant] = &[
        Invariant { id: "one_leader_per_epoch", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "nothing_committed_is_lost", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "answered_writes_are_committed", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "one_believes_it_leads", guaranteed: false, needs_durable_disks: false },
    ];

    fn check(&mut self, view: &WorldView<'_, Process>, process: ProcessId, verdicts: &mut Verdicts) {
        self.checked.resize(view.processes.len(), (0, 0));
        let slot = view.topology.slot(process);
        if view.disks[slot].partition.unclean_elections > 0 {
            verdicts.suspend(NO_COMMITTED_LOSS, "appointed_out_of_sync");
        }
        let Some(Process::Broker(broker)) = &view.processes[slot] else { return };
        if broker.leader_state.is_none() {
            return;
        }
        let epoch = broker.partition.leader_epoch;
        let log = &broker.disk.log;
        if self.checked[slot].0 != epoch {
            self.checked[slot] = (epoch, 0);
            verdicts.record_check(ONE_LEADER_PER_EPOCH);
            verdicts.record_check(NO_COMMITTED_LOSS);
            let first_leader = *self.leaders.entry(epoch).or_insert(process);
            if first_leader != process {
                let leaders = [Some(first_leader), Some(process)];
                verdicts.record_violation(ONE_LEADER_PER_EPOCH, leaders, [epoch.into(), 0, 0]);
            }
            // A broker may learn of its appointment late, so ignore records committed in later epochs.
            let earlier_len = self.committed.partition_point(|&(_, commit_epoch)| commit_epoch < epoch);
            let earlier = &self.committed[..earlier_len];
            let common_len = log.iter().zip(earlier).take_while(|(entry, expected)| **entry == expected.0).count();
            if common_len < earlier_len {
                let numbers = [common_len as u64 + 1, epoch.into(), 0];
                verdicts.record_violation(NO_COMMITTED_LOSS, [Some(process), None], numbers);
                self.committed.truncate(common_len);
            }
        }
        let committed_len = (broker.high_watermark as usize).min(log.len());
        for (index, entry) in log.iter().enumerate().take(committed_len).skip(self.checked[slot].1) {
            match self.committed.get(index) {
                Some((expected, _)) if expected != entry => {
                    let numbers = [index as u64 + 1, epoch.into(), 0];
                    verdicts.record_violation(NO_COMMITTED_LOSS, [Some(process), None], numbers);
                }
                Some(_) => {}
                None => self.committed.push((*entry, epoch)),
            }
        }
        self.checked[slot].1 = self.checked[slot].1.max(committed_len);
    }

    fn on_client_response(
        &mut self,
        view: &WorldView<'_, Process>,
        process: ProcessId,
        id: RequestId,
        response: Response,
        verdicts: &mut Verdicts,
    ) {
        let Response::Written { index } = response else { return };
        let slot = view.topology.slot(process);
        let Some(Process::Broker(broker)) = &view.processes[slot] else { return };
        if !view.settings[slot].acks_all {
            return verdicts.suspend(ACKED_WRITES_COMMITTED, "answered_by_the_leader_alone");
        }
        verdicts.record_check(ACKED_WRITES_COMMITTED);
        if index > broker.high_watermark.into() {
            verdicts.record_violation(ACKED_WRITES_COMMITTED, [Some(process), None], [id.into(), index, 0]);
        }
    }
}
