//! Puts the accounts of a run in the order in which they are told, and decides which one explains each action.

use super::Accounts;
use super::actions::{ActionAccount, Effect};
use super::failover::{Choice, Failover, Faults, Mark, Means};
use super::stall::WriteStall;
use crate::sim::CompactSort;
use std::sync::Arc;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Entry<'a> {
    Failover(&'a Failover),
    Stall(&'a WriteStall),
    /// It has only the actions that no failover or stall explains.
    Action(Arc<ActionAccount>),
}

impl Entry<'_> {
    pub fn began(&self) -> Mark {
        match self {
            Entry::Failover(failover) => failover.began,
            Entry::Stall(stall) => stall.began,
            Entry::Action(account) => account.began,
        }
    }

    /// The step of its first row, which orders a list. A fault can precede the loss of the leader by a long time.
    pub fn since(&self) -> Mark {
        if let Entry::Failover(failover) = self { failover.since } else { self.began() }
    }

    /// The actions that its rows name.
    pub fn actions(&self) -> Faults {
        let parts: Vec<&Faults> = match self {
            Entry::Failover(failover) => {
                let told = failover.stalls.last().filter(|it| it.ended.is_none() || failover.first_setback().is_some());
                let obstacles = told.into_iter().flat_map(|it| [&it.faults, &it.repairs]);
                let defeats = failover.defeats().map(|(attempt, ..)| &attempt.faults);
                let recovery = failover.win.iter().filter_map(|win| match &win.choice {
                    Choice::Recovered(repairs) => Some(repairs),
                    _ => None,
                });
                let orders = failover.detection.filter(|it| it.means == Means::Ordered).map(|_| &failover.hastened_by);
                obstacles.chain(defeats).chain(recovery).chain(orders).chain([&failover.cause.faults]).collect()
            }
            Entry::Stall(stall) => stall.end.iter().map(|end| &end.repairs).chain([&stall.faults]).collect(),
            Entry::Action(account) => vec![&account.actions],
        };
        let mut all = Faults::default();
        parts.into_iter().for_each(|faults| all.merge(faults));
        all
    }
}

/// Whether an action other than a recovery or a request came after the cause of `failover`, and before its end.
fn is_during(account: &ActionAccount, failover: &Failover) -> bool {
    matches!(account.effect, Effect::Survived(_))
        && failover.since <= account.began
        && failover.ended.is_none_or(|ended| account.began <= ended)
}

impl<'a> Accounts<'a> {
    /// Every account except that of an uneventful first election without faults. The last one answers the latest action, unless a
    /// failover or a stall has begun since.
    ///
    /// An action belongs to a failover or a stall that names it, unless it had been survived when another fault or
    /// repair came between the two. Any other fault during a failover belongs to it too.
    pub fn entries(self) -> Vec<Entry<'a>> {
        self.entries_with_actions(usize::MAX)
    }

    /// The last of the [`entries`](Self::entries), without the work for earlier actions.
    pub fn latest_entry(self) -> Option<Entry<'a>> {
        self.entries_with_actions(1).pop()
    }

    /// The faults that came during a `failover`, and that its other rows don't name.
    pub fn faults_during(self, failover: &Failover) -> Faults {
        let later = &self.actions()[self.actions().partition_point(|it| it.began < failover.since)..];
        let during = later.iter().take_while(|it| failover.ended.is_none_or(|ended| it.began <= ended));
        let faults = during.filter(|it| is_during(it, failover)).flat_map(|it| it.actions.all());
        Faults::of(faults).without(&Entry::Failover(failover).actions())
    }

    /// Only the latest `count` accounts of actions are included, and the order is right only from the first of them on.
    fn entries_with_actions(self, count: usize) -> Vec<Entry<'a>> {
        let failovers = self.failovers().iter().filter(|it| !it.is_stall);
        let mut outages: Vec<Entry> = failovers.map(|it| Entry::Failover(it)).collect();
        outages.extend(self.stalls().map(Entry::Stall));
        outages.sort_compactly_by_key(Entry::began);
        let mut latest: Vec<Mark> = outages.iter().map(Entry::began).collect();
        let mut entries = Vec::new();
        let mut next_change: Option<Mark> = None;
        for account in self.actions().iter().rev() {
            let mut own = account.actions.clone();
            if account.is_fault_or_repair() {
                let last = own.all().last().map_or(account.began, |it| it.mark);
                let first = outages.partition_point(|it| it.began() <= account.began).saturating_sub(1);
                let end = outages.partition_point(|it| next_change.is_none_or(|next| it.began() < next));
                let end = end + usize::from(matches!(&account.effect, Effect::Survived(it) if it.settled.is_none()));
                for (outage, latest) in outages.iter().zip(&mut latest).take(end).skip(first) {
                    let is_during = matches!(outage, Entry::Failover(it) if is_during(account, it));
                    let named = if is_during { account.actions.clone() } else { outage.actions() };
                    if named.intersects(&own) || outage.began().at == last.at {
                        *latest = last.max(*latest);
                    }
                    own = own.without(&named);
                }
                next_change = Some(account.began);
            }
            if own.is_empty() {
                continue;
            }
            let mut rest = account.clone();
            // A recovery is about every node that came back, even if one of them also ended an outage.
            if own != account.actions && !matches!(account.effect, Effect::Recovery(_)) {
                Arc::make_mut(&mut rest).actions = own;
            }
            entries.push(((account.began, false), Entry::Action(rest)));
            if entries.len() == count {
                break;
            }
        }
        let first_fault = self.actions().iter().find(|it| it.is_fault_or_repair()).map(|it| it.began);
        let is_told = |(_, outage): &(Mark, Entry)| match outage {
            Entry::Failover(it) => {
                it.is_eventful() || first_fault.is_some_and(|at| it.ended.is_none_or(|end| at <= end))
            }
            _ => true,
        };
        entries.extend(latest.into_iter().zip(outages).filter(is_told).map(|(mark, outage)| ((mark, true), outage)));
        entries.sort_compactly_by_key(|&(order, _)| order);
        if let Some((_, Entry::Action(latest))) = entries.last_mut() {
            self.revise_margin(latest);
        }
        entries.into_iter().map(|(_, entry)| entry).collect()
    }
}
