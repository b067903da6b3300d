//! Decides which account an outage or other damage belongs to. Nothing is charged to two accounts.

use super::Accounts;
use super::failover::Failover;
use super::stall::WriteStall;
use crate::sim::Micros;
use crate::sim::facts::Period;
use crate::sim::journal::Mark;

/// The time that a failover or a stall accounts for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Scope {
    pub from: Micros,
    /// When the account ended, or now.
    pub until: Micros,
    /// When the next account began. `Micros::MAX` if there is none.
    pub next: Micros,
}

impl Scope {
    /// Whether this is the last account that `period` overlaps.
    pub fn owns(self, period: Period) -> bool {
        let end = period.until.unwrap_or(Micros::MAX);
        period.from <= self.until && self.from < end && end <= self.next
    }
}

/// What an account cost in write outages. An outage that spans several accounts is stated by the last.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct WriteCost {
    pub outages: Vec<Period>,
    /// The step that ended the last of them.
    pub resumed: Option<Mark>,
    /// Whether the first of them began in an earlier account.
    pub began_earlier: bool,
    /// Whether writes were still blocked when the next account began.
    pub continues: bool,
}

impl<'a> Accounts<'a> {
    /// The first failover that began after `mark`, and was more than a stall.
    pub fn failover_after(self, mark: Mark) -> Option<&'a Failover> {
        let later = &self.failovers[self.failovers.partition_point(|other| other.began <= mark)..];
        later.iter().map(AsRef::as_ref).find(|it| !it.is_stall)
    }

    /// The failover that was open in the step at `mark`, or ended in it.
    pub fn failover_during(self, mark: Mark) -> Option<&'a Failover> {
        let earlier = &self.failovers[..self.failovers.partition_point(|other| other.began <= mark)];
        earlier.last().map(AsRef::as_ref).filter(|it| it.ended.is_none_or(|ended| ended >= mark))
    }

    /// The scope of a failover includes the stall that its winner begins with.
    pub fn failover_scope(self, failover: &Failover) -> Scope {
        let period = self.stall_after(failover).map_or(failover.period(), WriteStall::period);
        self.scope(failover.began, Period { from: failover.since.at, ..period })
    }

    pub fn stall_scope(self, stall: &WriteStall) -> Scope {
        self.scope(stall.began, stall.period())
    }

    fn scope(self, began: Mark, period: Period) -> Scope {
        let later = &self.stalls[self.stalls.partition_point(|stall| stall.began <= began)..];
        let stall = later.iter().find(|stall| !stall.follows_failover).map(|stall| stall.began.at);
        let next = stall.into_iter().chain(self.failover_after(began).map(|failover| failover.since.at)).min();
        Scope { from: period.from, until: period.until.unwrap_or(self.sim.now()), next: next.unwrap_or(Micros::MAX) }
    }

    pub fn write_cost(self, scope: Scope) -> WriteCost {
        let overlapping = self.sim.facts().write_outages_during(scope.from, scope.until).iter();
        let owned = overlapping.clone().filter(|it| scope.owns(it.period));
        WriteCost {
            outages: owned.clone().map(|it| it.period).collect(),
            resumed: owned.clone().next_back().and_then(|it| it.resumed),
            began_earlier: owned.clone().any(|it| it.period.from < scope.from),
            continues: overlapping.clone().any(|it| it.period.from < scope.next && !scope.owns(it.period)),
        }
    }

    /// The invoices that this scope made late, including those that came due while its backlog was being sent.
    pub fn late_invoices(self, scope: Scope) -> usize {
        let mut backlog_end = 0;
        let is_own = |wait: &Period| {
            let end = wait.until.unwrap_or(Micros::MAX);
            let is_own = scope.owns(*wait) || wait.from < backlog_end && end <= scope.next;
            backlog_end = if is_own { end } else { 0 };
            is_own
        };
        self.sim.facts().late_invoices().into_iter().filter(is_own).count()
    }

    /// The scheduler's missed runs. A gap in the schedule that spans several accounts is split where each one begins.
    pub fn missed_runs(self, scope: Scope) -> u64 {
        let gaps = self.sim.facts().missed_run_gaps().filter(|gap| gap.period.from <= scope.until);
        gaps.map(|gap| gap.count_by(scope.next).saturating_sub(gap.count_by(scope.from))).sum()
    }
}
