//! Folds the accounts before the latest one into one line each.

use super::{Teller, answer, loses_data, tell_entry};
use crate::failover::Row;
use crate::lookup::Words;
use crate::names::with_names;
use crate::t;
use conclave_engine::accounts::Entry;
use conclave_engine::accounts::failover::{Failover, Mark};
use conclave_engine::accounts::stall::WayOut;
use conclave_engine::sim::{CompactSort, Simulation};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FoldedAccount {
    pub began: Mark,
    /// What was done, such as "You crashed leader N1."
    pub action: String,
    /// Its result, such as "N4 took over."
    pub result: String,
    /// Whether data was lost or corrupted.
    pub has_damage: bool,
    /// Whether it is a failover in progress.
    pub is_live: bool,
    pub rows: Vec<Row>,
}

impl FoldedAccount {
    /// One line, for a view that has room only for the account which began at `shown`. `None` if this one was over by then.
    pub fn describe_overlap(&self, shown: Mark) -> Option<String> {
        let overlaps = self.is_live
            || self.began > shown
            || self.rows.iter().any(|row| row.mark.is_none_or(|mark| mark.at >= shown.at));
        overlaps.then(|| t!("answer-overlapping", action = &self.action, result = &self.result))
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Earlier {
    /// The latest ones, oldest first.
    pub accounts: Vec<FoldedAccount>,
    /// How many older ones are left out.
    pub omitted: usize,
    /// Whether data was lost or corrupted in one of those.
    pub omits_damage: bool,
}

/// At most `limit` of the accounts that the [`answer`] doesn't show.
pub fn earlier_accounts(words: &Words, sim: &dyn Simulation, limit: usize) -> Earlier {
    let mut entries = sim.accounts().entries();
    if sim.accounts().challenger().is_none() || answer(words, sim).account.is_some() {
        entries.pop();
    }
    entries.sort_compactly_by_key(Entry::since);
    let latest = entries.split_off(entries.len().saturating_sub(limit));
    Earlier {
        accounts: latest.iter().map(|entry| fold(words, sim, entry)).collect(),
        omitted: entries.len(),
        omits_damage: may_have_damage(sim) && entries.iter().any(|entry| has_damage(sim, entry)),
    }
}

/// A quick check that spares a long, harmless run the cost of every failover.
fn may_have_damage(sim: &dyn Simulation) -> bool {
    sim.facts().peak_lost_writes() > 0 || sim.store().stats.corrupted > 0 || sim.replication().is_some()
}

fn has_damage(sim: &dyn Simulation, entry: &Entry) -> bool {
    let is_corrupting = matches!(entry, Entry::Failover(it) if sim.accounts().cost(it).corrupting_writes > 0);
    is_corrupting || loses_data(sim, entry)
}

fn fold(words: &Words, sim: &dyn Simulation, entry: &Entry) -> FoldedAccount {
    let rows = tell_entry(words, sim, entry, false).rows;
    let result = match entry {
        Entry::Failover(_) if loses_data(sim, entry) => t!("answer-result-data-lost").into(),
        Entry::Failover(failover) => failover_result(failover) + ".",
        Entry::Stall(stall) => {
            t!("answer-result-stall", has_resumed = stall.end.as_ref().is_some_and(|end| end.way != WayOut::Failover))
        }
        Entry::Action(account) => Teller::new(words, sim, account, false).tell().result,
    };
    FoldedAccount {
        began: entry.began(),
        action: rows.first().map(|row| format!("{}.", row.title)).unwrap_or_default(),
        result: with_names(sim, result),
        has_damage: has_damage(sim, entry),
        is_live: matches!(entry, Entry::Failover(failover) if failover.ended.is_none()),
        rows,
    }
}

/// Such as "N4 took over".
pub(super) fn failover_result(failover: &Failover) -> String {
    let has_begun = failover.detection.is_some() || failover.previous.is_none() || failover.is_reunion();
    let win = match &failover.win {
        Some(win) => win,
        None if has_begun => return t!("failover-undecided", is_reunion = failover.is_reunion()),
        None => return t!("answer-result-no-takeover").into(),
    };
    let result = match failover.previous {
        None => "first",
        _ if failover.is_recovery() || win.was_leading && win.has_led_throughout => "kept",
        Some(previous) if previous == win.node => "again",
        Some(_) => "takeover",
    };
    t!("answer-result-failover", node = win.node, result)
}
