//! What a failover cost. Damage to data counts toward a failover until the next one begins, and never toward the first election.

use super::{Failover, Problem, Win};
use crate::accounts::{Accounts, WriteCost};
use crate::sim::facts::{Period, Step, StepDown, StepDownCause};
use crate::sim::{
    LedgerEntry, Micros, Note, ProcessId, Promotion, RequestId, RequestOutcome, Simulation, Tenure, WriteOutcome,
    WriteStats,
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cost {
    /// The part of the failover that was an [outage](crate::sim::facts::Facts::outages).
    pub outage: Micros,
    /// When no write could commit. `None` unless the nodes replicate writes.
    pub writes: Option<WriteCost>,
    pub missed_runs: u64,
    /// The writes that were lost after their clients had a confirmation.
    pub lost_writes: u64,
    /// The promotion of a database replica, which says what was never replicated.
    pub promotion: Option<Promotion>,
    pub overwritten: Option<Overwritten>,
    pub corrupting_writes: u64,
    pub fenced_writes: u64,
    /// The latest corrupting write, and the latest stale write that was fenced.
    pub corruption: Option<LedgerEntry>,
    pub rejection: Option<LedgerEntry>,
    /// The time with several leaders, if this failover decided between them.
    pub ended_overlap: Option<Period>,
    /// The tenure of an old leader that outlasted the win. It counts as ended once that node prevails again.
    pub lingering: Option<Tenure>,
    /// How the old leader gave up its role, unless it crashed or still claims it.
    pub step_down: Option<StepDown>,
    /// Whether it was cut off, and stepped down on its own before it was replaced.
    pub gave_up: bool,
    /// Whether a database's own clients, and not only its `wal_rate`, had written by the end of the failover.
    has_clients: bool,
}

impl Cost {
    pub fn loses_writes(&self) -> bool {
        self.lost_writes > 0 || self.lossy_promotion().is_some()
    }

    /// The promotion, if it lost writes and there are no clients whose `lost_writes` could be counted instead.
    pub fn lossy_promotion(&self) -> Option<&Promotion> {
        self.promotion.as_ref().filter(|promotion| promotion.loses_writes() && !self.has_clients)
    }
}

/// The most log entries that one node had to discard for the new leader's.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Overwritten {
    pub node: ProcessId,
    pub count: u64,
    /// The index of the first one, if the algorithm reports it.
    pub first: Option<u64>,
}

impl Overwritten {
    pub(crate) fn in_step(step: &Step) -> Option<Overwritten> {
        let (count, first) = step.notes.iter().find_map(|&note| match note {
            Note::EntriesTruncated { first, last } => Some((last + 1 - first, Some(first))),
            Note::TransactionsTruncated { count, .. } | Note::RecordsTruncated { count } => Some((count, None)),
            _ => None,
        })?;
        (count > 0).then_some(Overwritten { node: step.process?, count, first })
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Damage {
    lost_writes: Vec<RequestId>,
    overwritten: Option<Overwritten>,
    corruption: Option<LedgerEntry>,
    rejection: Option<LedgerEntry>,
    /// The store's totals when the failover began.
    store: WriteStats,
}

impl Damage {
    pub fn new(sim: &dyn Simulation) -> Damage {
        Damage { store: sim.store().stats, ..Damage::default() }
    }

    pub fn has_harm(&self) -> bool {
        !self.lost_writes.is_empty() || self.corruption.is_some() || self.rejection.is_some()
    }

    pub fn record_harm(&mut self, sim: &dyn Simulation, step: &Step) {
        if let Some(&write) = sim.kernel().harmful_write() {
            if write.outcome == WriteOutcome::Rejected {
                self.rejection = Some(write);
            } else if write.conflict.is_some() || self.corruption.is_none() {
                self.corruption = Some(write);
            }
        }
        for &(id, is_lost) in &step.lost_writes {
            if is_lost {
                self.lost_writes.push(id);
            } else {
                self.lost_writes.retain(|&other| other != id);
            }
        }
    }

    pub fn record_overwrites(&mut self, step: &Step) {
        self.overwritten = Overwritten::in_step(step).into_iter().chain(self.overwritten).max_by_key(|it| it.count);
    }
}

impl Accounts<'_> {
    fn find_lingering(self, earlier: &[Tenure], win: &Win) -> Option<Tenure> {
        let old =
            earlier.iter().rfind(|old| old.process != win.node && old.until.is_none_or(|until| until > win.mark.at))?;
        let later = &self.failovers()[self.failovers().partition_point(|other| other.began <= win.mark)..];
        let comeback = later.iter().find_map(|other| other.win.as_ref().filter(|win| win.node == old.process));
        Some(Tenure { until: old.until.into_iter().chain(comeback.map(|win| win.mark.at)).min(), ..*old })
    }

    /// What a failover has cost so far.
    pub fn cost(self, failover: &Failover) -> Cost {
        let facts = self.sim.facts();
        let period = Period { from: failover.began.at, ..failover.period() };
        let end = period.until.unwrap_or(self.sim.now());
        let next = self.failover_after(failover.began);
        let store = failover.previous.map(|_| next.map_or(self.sim.store().stats, |next| next.damage.store));
        let store = store.unwrap_or(failover.damage.store);
        let scope = self.failover_scope(failover);
        let mut requests = self.sim.clients().all().map(|(_, it)| it).take_while(|it| it.invoked.0 <= end);
        let earlier = &facts.tenures()[..facts.tenures().partition_point(|tenure| tenure.from <= period.from)];
        let old = earlier.iter().rfind(|tenure| Some(tenure.process) == failover.previous);
        let successor = failover.win.as_ref().filter(|win| Some(win.node) != failover.previous);
        let promotion = successor.zip(self.sim.replication()).and_then(|(win, state)| {
            state
                .promotions
                .iter()
                .rfind(|one| one.winner.node == win.node && (period.from..=win.mark.at).contains(&one.at))
                .cloned()
        });
        let lingering = successor.and_then(|win| self.find_lingering(earlier, win));
        let old = lingering.as_ref().or(old);
        let ends_tenure = |one: &&StepDown| old.is_some_and(|old| (old.process, old.until) == (one.node, Some(one.at)));
        let overlap = facts
            .overlaps()
            .all()
            .iter()
            .rfind(|overlap| overlap.from <= period.from)
            .filter(|_| failover.is_reunion());
        let step_down = facts
            .step_downs()
            .iter()
            .rfind(ends_tenure)
            .copied()
            .filter(|_| successor.is_some() || failover.win.is_none());
        let is_cut_off =
            matches!(failover.cause.problem, Problem::NoService | Problem::NoQuorum { .. } | Problem::CutOff(_));
        let is_own_decision =
            step_down.is_some_and(|it| matches!(it.cause, StepDownCause::LostQuorum { .. } | StepDownCause::Stated(_)));
        Cost {
            corruption: failover.damage.corruption,
            rejection: failover.damage.rejection,
            writes: self.sim.replicates_writes().then(|| self.write_cost(scope)),
            missed_runs: failover.previous.map_or(0, |_| self.missed_runs(scope)),
            ended_overlap: overlap.copied(),
            outage: facts.outage_periods().total_between(period.from, end),
            lost_writes: facts.felt_losses(failover.damage.lost_writes.clone()).len() as u64,
            has_clients: promotion.is_some()
                && (facts.app().is_some() || requests.any(|it| !it.is_read && it.outcome != RequestOutcome::Rejected)),
            promotion,
            overwritten: failover.damage.overwritten,
            corrupting_writes: store.corrupted.saturating_sub(failover.damage.store.corrupted),
            fenced_writes: store.rejected.saturating_sub(failover.damage.store.rejected),
            lingering,
            step_down,
            gave_up: is_cut_off && is_own_decision && lingering.is_none(),
        }
    }
}
