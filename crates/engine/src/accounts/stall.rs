//! The account of a time in which the leader stays, but no write can commit.

use super::Accounts;
use super::blame::{Faults, absence};
use super::failover::{Choice, Failover};
use crate::sim::facts::{Missing, Period, Writability};
use crate::sim::journal::Mark;
use crate::sim::{CommitRule, NodeSet, ProcessId, Simulation};
use std::sync::Arc;

/// The part of a [write outage](crate::sim::facts::Facts::write_outages) in which a leader lacks something and no
/// process has given up on it. If that leader is then lost to the same faults, the failover replaces the stall.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WriteStall {
    pub leader: ProcessId,
    pub began: Mark,
    /// Whether it continues the outage of the latest failover, whose account then includes it.
    pub follows_failover: bool,
    /// The faults that took away what is missing. Empty if the journal shows none.
    pub faults: Faults,
    /// What is missing, or was last.
    pub lack: Writability,
    /// Since when.
    pub lack_began: Mark,
    /// What was missing before that, if it was something else.
    pub first_lack: Option<Writability>,
    pub end: Option<StallEnd>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StallEnd {
    pub mark: Mark,
    pub way: WayOut,
    /// The actions that ended it.
    pub repairs: Faults,
    /// The margin afterward.
    pub then: Writability,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WayOut {
    /// These nodes acknowledge writes again.
    Returned(NodeSet),
    /// The leader no longer waits for the absent nodes, because they left the ISR, lost their role as standby, or lost
    /// their vote, or because it gave up its handover to them.
    Dropped,
    /// An action changed what a commit needs.
    Reconfigured,
    /// The leader was lost before writes resumed.
    Failover,
}

impl WayOut {
    /// Its ID in the JSON summary.
    pub fn id(self) -> &'static str {
        match self {
            WayOut::Returned(_) => "returned",
            WayOut::Dropped => "dropped",
            WayOut::Reconfigured => "reconfigured",
            WayOut::Failover => "failover",
        }
    }
}

impl WriteStall {
    pub fn period(&self) -> Period {
        Period { from: self.began.at, until: self.end.as_ref().map(|end| end.mark.at) }
    }

    /// Since when the latest kind of thing has been missing.
    pub fn latest_lack(&self) -> Mark {
        if self.first_lack.is_some() { self.lack_began } else { self.began }
    }

    /// The latest step that added a part to the account.
    pub fn last_change(&self) -> Mark {
        self.end.as_ref().map_or(self.lack_began, |end| end.mark)
    }

    fn overlaps(&self, failover: &Failover) -> bool {
        failover.ended.is_none_or(|ended| ended > self.began)
            && self.end.as_ref().is_none_or(|end| end.mark > failover.began)
    }

    fn begin(sim: &dyn Simulation, lack: Writability, last: &Failover) -> Option<WriteStall> {
        let leader = lack.leader.filter(|_| is_lack_of_leader(lack))?;
        let outage = sim.facts().write_outages().last()?;
        let began = Mark::now(sim);
        if last.ended.is_none() && !(last.keeps_leader(sim) && outage.period.from == began.at) {
            return None;
        }
        let continues = last.ended.is_some_and(|ended| outage.period.from < ended.at || ended == began);
        Some(WriteStall {
            leader,
            began,
            follows_failover: continues && last.previous.is_some() && !last.is_stall,
            faults: absence::faults(sim, leader, lack),
            lack,
            lack_began: began,
            first_lack: None,
            end: None,
        })
    }

    fn update(&mut self, sim: &dyn Simulation, lack: Writability) {
        let needs_any = |lack: Writability| lack.rule == CommitRule::AnyReplica;
        let is_new_kind = lack.missing != self.lack.missing || needs_any(lack) != needs_any(self.lack);
        if is_new_kind {
            self.first_lack.get_or_insert(self.lack);
        }
        if is_new_kind || lack.absent != self.lack.absent {
            self.lack_began = Mark::now(sim);
            self.faults.merge(&absence::faults(sim, self.leader, lack));
        }
        self.lack = lack;
    }

    fn resume(&self, sim: &dyn Simulation, now: Writability, failover: &Failover) -> StallEnd {
        let counted = match now.rule {
            CommitRule::Majority if self.lack.missing == Some(Missing::Majority) => sim.members().voters - now.absent,
            CommitRule::InSync { isr: nodes, .. } | CommitRule::Standbys(nodes) => nodes,
            _ => NodeSet::default(),
        };
        let returned = counted & self.lack.absent;
        let action = Faults::of(&sim.current_action());
        let (way, repairs) = if !returned.is_empty() {
            (WayOut::Returned(returned), absence::repairs(sim, self, returned))
        } else if action.is_empty() {
            // Only a working service can drop a replica.
            match failover.win.as_ref().filter(|_| self.overlaps(failover)).map(|win| &win.choice) {
                Some(Choice::Recovered(repairs)) => (WayOut::Dropped, repairs.clone()),
                _ => (WayOut::Dropped, action),
            }
        } else {
            (WayOut::Reconfigured, action)
        };
        StallEnd { mark: Mark::now(sim), way, repairs, then: now }
    }
}

/// Whether a leader that is in place lacks something. A new one that has yet to reach its followers doesn't.
fn is_lack_of_leader(lack: Writability) -> bool {
    lack.missing.is_some_and(|missing| missing != Missing::Leader) || matches!(lack.rule, CommitRule::Handover(_))
}

/// Updates the stalls after a step, and decides whether to report the latest `failover` as one of them.
pub(super) fn follow(stalls: &mut Vec<Arc<WriteStall>>, sim: &dyn Simulation, failover: &mut Arc<Failover>) {
    let keeps_leader = failover.keeps_leader(sim);
    if !keeps_leader {
        give_way(stalls, failover);
    }
    advance(stalls, sim, failover);
    // While another node could still take over, report the failover, unless a later fault has blocked the writes.
    let replaces_failover = |stall: &Arc<WriteStall>| {
        stall.overlaps(failover)
            && (failover.ended.is_some() || !failover.stalls.is_empty() || stall.began.at > failover.began.at)
    };
    let is_stall = keeps_leader && (failover.is_stall || stalls.last().is_some_and(replaces_failover));
    if is_stall != failover.is_stall {
        Arc::make_mut(failover).is_stall = is_stall;
    }
}

/// Removes the stalls that have become part of `failover`. One with an earlier cause of its own ends where that begins.
fn give_way(stalls: &mut Vec<Arc<WriteStall>>, failover: &Failover) {
    while let Some(stall) = stalls.last_mut().filter(|stall| stall.overlaps(failover)) {
        if stall.began.at < failover.since.at && !failover.cause.faults.intersects(&stall.faults) {
            let repairs = Faults::default();
            let end = StallEnd { mark: failover.since, way: WayOut::Failover, repairs, then: stall.lack };
            Arc::make_mut(stall).end = Some(end);
            return;
        }
        stalls.pop();
    }
}

/// Begins, continues or ends a stall.
fn advance(stalls: &mut Vec<Arc<WriteStall>>, sim: &dyn Simulation, failover: &Failover) {
    let is_open = stalls.last().is_some_and(|stall| stall.end.is_none());
    if !is_open && sim.facts().write_outages().last().is_none_or(|it| it.period.until.is_some()) {
        return;
    }
    let Some(now) = sim.facts().writability() else { return };
    let Some(stall) = stalls.last_mut().filter(|_| is_open) else {
        stalls.extend(WriteStall::begin(sim, now, failover).map(Arc::new));
        return;
    };
    if now.can_commit() && stall.began.at == sim.now() {
        stalls.pop();
    } else if now.can_commit() {
        let end = stall.resume(sim, now, failover);
        Arc::make_mut(stall).end = Some(end);
    } else if now != stall.lack && now.leader == Some(stall.leader) && is_lack_of_leader(now) {
        Arc::make_mut(stall).update(sim, now);
    } else if let (CommitRule::Handover(successor), Some(_)) = (now.rule, sim.current_action()) {
        let faults = absence::behind_absence(sim, stall.leader, successor);
        Arc::make_mut(stall).faults.merge(&faults);
    }
}

impl<'a> Accounts<'a> {
    /// The stalls that have an account of their own, in order.
    pub fn stalls(self) -> impl DoubleEndedIterator<Item = &'a WriteStall> {
        let open = self.latest_failover().filter(|it| it.ended.is_none() && !it.is_stall);
        let is_own = move |stall: &&WriteStall| open.is_none_or(|it| stall.began.at < it.since.at);
        self.stalls.iter().map(Arc::as_ref).filter(|stall| !stall.follows_failover).filter(is_own)
    }

    /// The latest stall, until a failover begins.
    pub fn latest_stall(self) -> Option<&'a WriteStall> {
        let stall = self.stalls.last().filter(|stall| !stall.follows_failover)?;
        let failover = self.latest_failover()?;
        (failover.is_stall || failover.ended.is_some_and(|ended| ended <= stall.began)).then_some(stall)
    }

    /// The latest stall, until a failover begins or another fault follows its end.
    pub fn current_stall(self) -> Option<&'a WriteStall> {
        let last_fault = self.sim.facts().last_fault_at();
        self.latest_stall().filter(|stall| stall.end.as_ref().is_none_or(|end| last_fault <= end.mark.at))
    }

    /// The latest step that added a part to a failover or a stall, or that let writes resume.
    pub fn last_change(self) -> Option<Mark> {
        let resumed = self.sim.facts().write_outages().last().and_then(|outage| outage.resumed);
        let stall = self.stalls.last().map(|stall| stall.last_change());
        self.latest_failover().map(Failover::last_change).max(stall).max(resumed)
    }

    /// The stall that the winner of `failover` began its tenure with.
    pub fn stall_after(self, failover: &Failover) -> Option<&'a WriteStall> {
        let ended = failover.ended?;
        let stall = self.stalls.get(self.stalls.partition_point(|stall| stall.began < ended))?;
        let is_own = self.failover_after(failover.began).is_none_or(|next| stall.began < next.began);
        (stall.follows_failover && is_own).then_some(stall)
    }
}
