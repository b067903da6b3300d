//! The heading above each run of a question, which follows the run and ends as its outcome.

use super::{ComparisonStats, Elector};
use crate::formatting::{format_duration, format_node_set};
use crate::t;
use conclave_engine::scenarios::Question;

pub fn side_title(question: Question, stats: &ComparisonStats) -> String {
    match question {
        _ if stats.now < Question::FAULT => t!("compare-state-leads", node = Question::FIRST_LEADER),
        Question::FollowersCut => after_followers_cut(stats).into(),
        Question::LeaderCrashes => after_crashes(stats),
        Question::LeaderCut { .. } => with_stale_leader(stats, false),
        Question::LeaderPaused { .. } => with_stale_leader(stats, true),
    }
}

fn after_followers_cut(stats: &ComparisonStats) -> &'static str {
    let has_timed_out = stats.now >= Question::FAULT + Question::TIMEOUT;
    match stats.elector {
        _ if stats.leaders.len() > 1 => t!("compare-state-split-brain"),
        Elector::Majority if has_timed_out => t!("compare-state-minority-stuck"),
        Elector::Service if has_timed_out => t!("compare-state-service-decides"),
        _ => t!("compare-state-followers-cut"),
    }
}

fn after_crashes(stats: &ComparisonStats) -> String {
    let leader = stats.leaders.nodes().next();
    if stats.now < Question::SECOND_STEP {
        return match leader.zip(stats.failover) {
            Some((node, time)) => t!("compare-state-took-over", node, time = format_duration(time)),
            None => t!("compare-state-crashed", node = Question::FIRST_LEADER),
        };
    }
    let is_stuck = stats.elector == Elector::Majority && stats.now >= Question::SECOND_STEP + Question::TIMEOUT;
    match leader {
        Some(node) => t!("compare-state-survivor-leads", node),
        None if is_stuck => t!("compare-state-no-majority").into(),
        None => t!("compare-state-more-crashed").into(),
    }
}

fn with_stale_leader(stats: &ComparisonStats, is_pause: bool) -> String {
    let node = Question::FIRST_LEADER;
    let lacks_majority = !is_pause && stats.elector == Elector::Majority;
    match (stats.fenced_nodes.len(), stats.leaders.contains(node)) {
        (_, true) if lacks_majority && stats.seats_sold_twice > 0 => {
            t!("compare-state-cannot-commit", node, count = stats.seats_sold_twice)
        }
        _ if stats.seats_sold_twice > 0 => t!("compare-state-sold-twice", count = stats.seats_sold_twice),
        (2.., _) => t!("compare-state-fencing-each-other").into(),
        (1, true) => t!("compare-state-rejected", node = format_node_set(stats.fenced_nodes)),
        (1, false) => t!("compare-state-fenced", node),
        _ if is_pause && stats.now < Question::SECOND_STEP => t!("compare-state-paused", node),
        _ if is_pause => t!("compare-state-resumed", node),
        (_, false) => t!("compare-state-stepped-down", node),
        _ if stats.leaders.len() > 1 => t!("compare-state-split-brain").into(),
        _ => t!("compare-state-leader-cut", node),
    }
}
