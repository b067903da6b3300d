//! Formats exercise goals and grading errors.

use crate::{formatting, t};
use conclave_engine::scenarios::Condition;
use conclave_engine::sim::{Micros, SECOND};

/// Formats whole seconds as `5 s` rather than `5,000 ms`.
fn format_goal_duration(duration: Micros) -> String {
    if duration > 0 && duration.is_multiple_of(SECOND) {
        format!("{} s", duration / SECOND)
    } else {
        formatting::format_duration(duration)
    }
}

/// Describes a cluster state that an exercise's goal refers to, such as a split vote, as a clause.
pub fn describe_condition(condition: Condition) -> String {
    match condition {
        Condition::Elected => t!("goal-elected").into(),
        Condition::Leader => t!("goal-leader").into(),
        Condition::Leaderless => t!("goal-leaderless").into(),
        Condition::TwoLeaders => t!("goal-two-leaders").into(),
        Condition::QuorumFollows => t!("goal-followed").into(),
        Condition::SplitVote => t!("goal-split-vote").into(),
        Condition::Violation => t!("goal-violation").into(),
        Condition::WriteRejected => t!("goal-write-rejected").into(),
        Condition::StoreCorrupted => t!("goal-store-corrupted").into(),
        Condition::RunClaimed => t!("goal-run-claimed").into(),
        Condition::InvoiceSent => t!("goal-invoice-sent").into(),
        Condition::Transition(kind, _) => kind.name().into(),
        Condition::Working(writes) => t!("goal-writing", writes),
        Condition::Quiet(duration) => t!("goal-stable", duration = format_goal_duration(duration)),
    }
}

/// Describes an exercise's goal that the cluster never reaches the state `condition`.
pub fn describe_never(condition: Condition) -> String {
    match condition {
        Condition::Elected => t!("goal-never-elected").into(),
        Condition::Leader => t!("goal-never-leader").into(),
        Condition::Leaderless => t!("goal-never-leaderless").into(),
        Condition::TwoLeaders => t!("goal-never-two-leaders").into(),
        Condition::QuorumFollows => t!("goal-never-followed").into(),
        Condition::SplitVote => t!("goal-never-split-vote").into(),
        Condition::Violation => t!("goal-never-violation").into(),
        _ => {
            t!("goal-never", goal = describe_condition(condition))
        }
    }
}

pub fn for_duration(goal: &str, duration: Micros) -> String {
    t!("goal-for-duration", goal, duration = format_goal_duration(duration))
}

pub fn failover_within(limit: Micros) -> String {
    t!("goal-failover", limit = format_goal_duration(limit))
}

pub fn no_faults_after(time: Micros) -> String {
    t!("goal-no-faults-after", time = format_goal_duration(time))
}

pub fn leaderless_under(limit: Micros) -> String {
    t!("goal-leaderless-under", limit = format_goal_duration(limit))
}

pub fn any_of(conditions: &[String]) -> String {
    conditions.iter().cloned().reduce(|first, second| t!("goal-either", first, second)).unwrap_or_default()
}

pub fn to_sentence(goal: &str) -> String {
    crate::lookup::sentence_case(goal) + "."
}

/// The label `row N`, which identifies a submission without a student name in the grader's `same_as` (duplicate)
/// column. This is CSV data, so it is not translated.
pub fn row_label(number: usize) -> String {
    format!("row {number}")
}
