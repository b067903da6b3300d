//! Finds the periods without a leader.

use super::cluster_log::ClusterLog;
use super::tenure::{Tenure, TenureEnd};
use crate::parse::{LeaderKind, MemberId};
use crate::time::{LogTime, SECOND};
use std::collections::BTreeMap;

/// A period without a leader is reported only if it is longer than this.
const MIN_GAP: LogTime = SECOND / 20;

#[derive(Clone, Copy)]
pub struct Gap {
    pub from: LogTime,
    /// When the next leader took over, or `None` if the cluster has no leader through the end of the logs.
    pub until: Option<LogTime>,
}

/// For each tenure (one member's period as leader), the leaderless period that follows it in the same shard, if any.
pub fn find_gaps(log: &ClusterLog, tenures: &[Tenure]) -> Vec<Option<Gap>> {
    let mut latest = LogTime::MIN;
    let mut latest_ends = Vec::with_capacity(tenures.len());
    for tenure in tenures {
        latest = latest.max(tenure.until.unwrap_or(LogTime::MAX));
        latest_ends.push(latest);
    }
    let gap_after = |(index, tenure): (usize, &Tenure)| {
        let from = tenure.until?;
        let until = if log.system.is_sharded {
            Some(next_tenure(log, tenures, index)?.from?)
        } else {
            let started_count = tenures.partition_point(|other| other.from.is_none_or(|start| start <= from));
            if latest_ends[started_count - 1] > from {
                return None;
            }
            tenures.get(started_count).and_then(|next| next.from)
        };
        let end = until.unwrap_or(log.last);
        (end - from > MIN_GAP && is_gap_observed(log, tenure, from, end)).then_some(Gap { from, until })
    };
    tenures.iter().enumerate().map(gap_after).collect()
}

/// The next tenure (one member's period as leader) after the one at `index`, within the same shard.
pub fn next_tenure<'a>(log: &ClusterLog, tenures: &'a [Tenure], index: usize) -> Option<&'a Tenure> {
    tenures[index + 1..].iter().find(|next| match log.system.is_sharded {
        true => next.replaces == Some(tenures[index].leader),
        false => !next.resumed && next.leader_kind != LeaderKind::Configured,
    })
}

/// The total time without a leader between the first leader and the last line, summed over shards in sharded systems.
pub fn leaderless_time(log: &ClusterLog, tenures: &[Tenure]) -> LogTime {
    if log.system.is_sharded {
        return leaderless_shard_time(tenures);
    }
    // The first leader may have been lost before the first line.
    let mut covered = match tenures.first() {
        Some(Tenure { from: Some(from), .. }) => *from,
        Some(Tenure { until: Some(until), .. }) => log.first.min(*until),
        _ => log.first,
    };
    let mut last = tenures.first();
    let mut total = 0;
    for tenure in tenures {
        let from = tenure.from.unwrap_or(covered);
        if from > covered && last.is_some_and(|last| is_gap_observed(log, last, covered, from)) {
            total += from - covered;
        }
        let until = tenure.until.unwrap_or(log.last);
        if until >= covered {
            (covered, last) = (until, Some(tenure));
        }
    }
    let is_last_gap_observed = last.is_some_and(|last| is_gap_observed(log, last, covered, log.last));
    if is_last_gap_observed { total + (log.last - covered).max(0) } else { total }
}

fn leaderless_shard_time(tenures: &[Tenure]) -> LogTime {
    let mut ends: BTreeMap<MemberId, LogTime> = BTreeMap::new();
    let mut total = 0;
    for simultaneous in tenures.chunk_by(|one, other| one.from == other.from) {
        for next in simultaneous {
            let before = [next.replaces, Some(next.leader)].into_iter().flatten();
            let before = before.filter_map(|leader| ends.get(&leader)).max();
            total += next.from.zip(before).map_or(0, |(from, before)| (from - before).max(0));
        }
        for tenure in simultaneous {
            if let Some(until) = tenure.until {
                let end = ends.entry(tenure.leader).or_insert(until);
                *end = until.max(*end);
            }
        }
    }
    total
}

/// Whether any log covers the leaderless period `from..until` after `tenure`. A stopped leader's own log does not
/// count.
fn is_gap_observed(log: &ClusterLog, tenure: &Tenure, from: LogTime, until: LogTime) -> bool {
    let keeps_logging = !matches!(tenure.end, Some(TenureEnd::Restarted | TenureEnd::Lost));
    keeps_logging || log.is_witnessed(tenure.leader, from, until)
}
