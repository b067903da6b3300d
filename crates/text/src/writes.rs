//! Says whether a write could commit, and by what margin.

use crate::formatting::format_node_set;
use crate::t;
use conclave_engine::sim::facts::{Missing, Writability};
use conclave_engine::sim::{CommitRule, Simulation};

/// Such as "Writes can commit: N1 has 4 of 5 voters and needs 3.", with the default names of the nodes. `None` unless
/// the nodes replicate writes.
pub fn describe_writability(sim: &dyn Simulation) -> Option<String> {
    let now = sim.facts().writability()?;
    Some(describe_caveat(sim, now).unwrap_or_else(|| describe_status(sim, now)))
}

/// Like `describe_writability`, but `None` unless writes are impaired, have just resumed or would stop after one more failure.
pub(crate) fn describe_write_news(sim: &dyn Simulation) -> Option<String> {
    let now = sim.facts().writability()?;
    let is_news = !now.can_commit() || now.has_no_margin() || sim.facts().have_writes_just_resumed();
    describe_caveat(sim, now).or_else(|| is_news.then(|| describe_status(sim, now)))
}

fn describe_status(sim: &dyn Simulation, now: Writability) -> String {
    t!("writes-status", can_commit = now.can_commit(), margin = describe_margin(sim, now, false))
}

/// What is wrong with writes, although they can commit.
fn describe_caveat(sim: &dyn Simulation, now: Writability) -> Option<String> {
    let leaders = sim.facts().confirming_leaders();
    if now.can_commit() && leaders.len() > 1 {
        return Some(t!("writes-status-rivals", nodes = format_node_set(leaders)));
    }
    let leader = now.leader.filter(|_| now.can_commit());
    if let Some(leader) = leader.filter(|&leader| sim.facts().app().is_some_and(|app| !app.reaches(leader))) {
        return Some(t!("writes-status-unreachable", leader));
    }
    let slow = sim.facts().slow_acknowledgers(now);
    if !slow.is_empty() {
        return Some(t!("writes-status-slow", nodes = format_node_set(slow)));
    }
    let leader = leader.filter(|_| sim.facts().running_leaders().len() > 1)?;
    Some(t!("writes-status-one-side", leader, margin = describe_margin(sim, now, false)))
}

/// A clause about what a commit needs, and how much of that is there.
pub fn describe_margin(sim: &dyn Simulation, fact: Writability, past: bool) -> String {
    let Writability { has, needs, .. } = fact;
    let total = has + fact.absent.len();
    let nodes = format_node_set(fact.absent);
    let Some(leader) = fact.leader else {
        return match fact.missing {
            Some(Missing::Majority) => t!("writes-margin-group", has, needs, total),
            _ => t!("writes-margin-leaderless", database = sim.replication().is_some()),
        };
    };
    match (fact.rule, fact.missing) {
        (CommitRule::Handover(node), _) => t!("writes-margin-handover", past, leader, node),
        (_, Some(Missing::Leader)) => t!("writes-margin-new-leader", leader),
        (CommitRule::Majority, _) => t!("writes-margin-majority", past, leader, has, needs, total),
        (CommitRule::InSync { .. }, Some(Missing::InSyncReplica)) => t!("writes-margin-replica", past, leader, nodes),
        (CommitRule::InSync { .. }, Some(_)) => t!("writes-margin-short-isr", past, has, needs),
        (CommitRule::InSync { .. }, None) => t!("writes-margin-isr", has, needs),
        (CommitRule::Standbys(_), Some(_)) => t!("writes-margin-no-standby", past, leader, nodes),
        (CommitRule::Standbys(standbys), None) => t!("writes-margin-standby", nodes = format_node_set(standbys)),
        (CommitRule::AnyReplica, _) => t!("writes-margin-no-replica", past, leader),
        (CommitRule::Alone, _) => t!("writes-margin-alone", leader),
    }
}
