//! Whether each invoice or payment was made once, twice or never, and whether jobs ran on schedule.

use super::{Facts, Period};
use crate::sim::{Charge, Job, MAX_SYSTEM_ITEMS, Micros, MissedRuns, Repeat, WorkerStage};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ChargeFate {
    Once,
    /// The customer was charged more than once.
    Repeated,
    /// The invoice is due, and its run was abandoned for good.
    Never,
    /// The invoice is due, and can still go out.
    Pending,
}

impl ChargeFate {
    pub const ALL: [ChargeFate; 4] = [ChargeFate::Once, ChargeFate::Repeated, ChargeFate::Never, ChargeFate::Pending];

    pub fn id(self) -> &'static str {
        ["once", "repeated", "never", "pending"][self as usize]
    }
}

/// # Invoices and payments
impl<'a> Facts<'a> {
    /// The invoices that have come due, or the payments that have been made, in order.
    pub fn charges(self) -> Vec<(Charge, ChargeFate)> {
        let mut charges = self.kernel.billing.charges.clone();
        let work = self.kernel.workload;
        if work.job == Job::Invoices {
            let due = (self.sim.now() / work.interval).min(MAX_SYSTEM_ITEMS) as usize;
            charges.resize(charges.len().max(due), Charge::default());
        }
        (1..).zip(charges).map(|(number, charge)| (charge, self.judge_charge(number, &charge))).collect()
    }

    fn judge_charge(self, number: u64, charge: &Charge) -> ChargeFate {
        let is_billing = |stage| match stage {
            WorkerStage::AwaitingAck { number: own, .. } | WorkerStage::Billing { number: own } => own == number,
            _ => false,
        };
        let is_abandoned = || charge.claim.is_some() && !self.sim.nodes().any(|node| is_billing(node.work().stage()));
        match charge.count {
            1 => ChargeFate::Once,
            2.. => ChargeFate::Repeated,
            0 if !self.kernel.workload.retries_unfinished && is_abandoned() => ChargeFate::Never,
            0 => ChargeFate::Pending,
        }
    }

    /// Each attempt to repeat a charge, and what stopped it.
    pub fn repeats(self) -> &'a [Repeat] {
        &self.kernel.billing.repeats
    }

    /// The number of the scheduler's runs that hadn't started when the next one came due.
    pub fn missed_runs(self) -> u64 {
        self.kernel.store.schedule.missed(self.sim.now())
    }

    /// The latest stretches of [missed runs](Self::missed_runs), in order.
    pub fn missed_run_gaps(self) -> impl Iterator<Item = MissedRuns> + 'a {
        self.kernel.store.schedule.gaps(self.sim.now())
    }

    /// The wait of each invoice that went out more than one interval later than its work takes, or that still may.
    pub fn late_invoices(self) -> Vec<Period> {
        let work = self.kernel.workload;
        let charges =
            (1..).zip(self.charges()).filter(|(_, (_, fate))| work.job == Job::Invoices && *fate != ChargeFate::Never);
        let waits =
            charges.map(|(number, (it, _))| Period { from: number * work.interval, until: it.first.map(|(_, at)| at) });
        let is_late =
            |wait: &Period| wait.until.unwrap_or(self.sim.now()) > wait.from + work.interval + 2 * work.duration;
        waits.filter(is_late).collect()
    }

    /// The longest time from an invoice's due time until it was sent, or from one payment to the next.
    pub fn longest_charge_delay(self) -> Micros {
        let work = self.kernel.workload;
        let mut previous = None;
        let mut longest = 0;
        for (number, charge) in (1..).zip(&self.kernel.billing.charges) {
            let Some((_, at)) = charge.first else { continue };
            let since = if work.job == Job::Invoices { Some(number * work.interval) } else { previous.replace(at) };
            longest = longest.max(at.saturating_sub(since.unwrap_or(at)));
        }
        longest
    }
}
