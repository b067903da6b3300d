//! Says whether a write could commit, and by what margin.

use crate::formatting::format_node_set;
use crate::t;
use conclave_engine::sim::facts::{Missing, Writability};
use conclave_engine::sim::{CommitRule, Simulation};

/// Such as "Writes can commit: N1 reaches 4 of 5 voters and needs 3.", with the default names of the nodes. `None` unless
/// the nodes replicate writes.
pub fn describe_writability(sim: &dyn Simulation) -> Option<String> {
    let now = sim.facts().writability()?;
    let is_cut_off = |leader| sim.facts().app().is_some_and(|app| !app.reaches(leader));
    let slow = sim.facts().slow_acknowledgers(now);
    let leaders = sim.facts().confirming_leaders();
    Some(match now.leader.filter(|&leader| now.can_commit() && is_cut_off(leader)) {
        _ if now.can_commit() && leaders.len() > 1 => t!("writes-status-rivals", nodes = format_node_set(leaders)),
        Some(leader) => t!("writes-status-unreachable", leader),
        None if !slow.is_empty() => t!("writes-status-slow", nodes = format_node_set(slow)),
        None if let Some(leader) =
            now.leader.filter(|_| now.can_commit() && sim.facts().running_leaders().len() > 1) =>
        {
            t!("writes-status-one-side", leader, margin = describe_margin(sim, now, false))
        }
        None => t!("writes-status", can_commit = now.can_commit(), margin = describe_margin(sim, now, false)),
    })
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
