//! Text for disabling rules and for the counterexample search.

use crate::formatting::{format_duration, format_instant, format_number};
use crate::lookup::{Words, sentence_case};
use crate::t;

/// The outcomes that the counterexample search dialog offers to look for, as (goal syntax, label) pairs.
pub fn goals() -> [(&'static str, &'static str); 5] {
    [
        ("violation", t!("search-goal-violation")),
        ("two writers", t!("search-goal-two-writers")),
        ("lost write", t!("search-goal-lost-write")),
        ("split vote twice", t!("search-goal-split-votes")),
        ("leaderless for 5s", t!("search-goal-leaderless")),
    ]
}

/// The groups of faults that the counterexample search can inject, as (label, comma-separated action ids) pairs. An
/// example of the ids is `crash, restart`.
pub fn fault_groups() -> [(&'static str, &'static str); 8] {
    [
        (t!("search-fault-crashes"), "crash, restart"),
        (t!("search-fault-partitions"), "partition, cut, isolate, heal"),
        (t!("search-fault-messages"), "delay, drop, duplicate"),
        (t!("search-fault-timeouts"), "timeout_now"),
        (t!("search-fault-pauses"), "pause, resume"),
        (t!("search-fault-disks"), "slow_disk"),
        (t!("search-fault-drift"), "drift"),
        (t!("search-fault-transfers"), "transfer, resign"),
    ]
}

pub fn search_progress((runs, elapsed_ms): (u64, f64)) -> String {
    t!("search-progress", runs = format_number(runs), seconds = (elapsed_ms / 1_000.0).round())
}

pub fn search_not_found((runs, elapsed_ms): (u64, f64)) -> String {
    t!("search-not-found", runs = format_number(runs), seconds = (elapsed_ms / 1_000.0).round())
}

/// Says until what simulated time (in microseconds) a counterexample's outcome was avoidable. `None` means it never
/// was.
pub fn avoidable_until(until: Option<u64>) -> String {
    match until {
        Some(until) => t!("search-avoidable-until", ms = format_instant(until)),
        None => t!("search-unavoidable").into(),
    }
}

/// The display name of a search goal that is given in scenario file syntax.
pub fn goal_label(goal: &str) -> String {
    let label = goals().into_iter().find(|(syntax, _)| *syntax == goal);
    label.map_or_else(|| sentence_case(goal), |(_, label)| label.into())
}

/// The title of a counterexample's scenario: what goes wrong (`goal`), then the effect of each disabled rule.
pub fn counterexample_title(words: &Words, goal: &str, disabled: &[&str]) -> String {
    if disabled.is_empty() {
        return goal.into();
    }
    let effect = |id: &&str| sentence_case(words.name("without", id).trim_end_matches('.'));
    let effects: Vec<String> = disabled.iter().map(effect).collect();
    t!("search-result-title", goal, count = disabled.len(), effects = effects.join(". "))
}

pub fn cli_progress(rounds: u64, elapsed: u64) -> String {
    t!("search-cli-progress", rounds = format_number(rounds), time = format_duration(elapsed))
}

/// Reports on the command line that search round `round` found a counterexample after `elapsed`, which reaches its goal
/// at simulated time `at` (both in microseconds). Minimizing cut its script from `before` to `after` entries.
pub fn cli_found(round: u64, elapsed: u64, before: usize, after: usize, at: u64) -> String {
    let (round, time) = (format_number(round), format_duration(elapsed));
    t!("search-cli-found", round, time, before, after, ms = format_instant(at))
}

pub fn cli_not_found(rounds: u64, elapsed: u64) -> String {
    t!("search-cli-not-found", rounds = format_number(rounds), time = format_duration(elapsed))
}

pub fn lines_omitted(lines: usize) -> String {
    t!("search-cli-lines-omitted", count = format_number(lines as u64))
}

pub fn shortest_of_searches(found: usize, total: usize) -> String {
    t!("search-cli-shortest", found = format_number(found as u64), total = format_number(total as u64))
}

pub fn no_search_succeeded(total: usize) -> String {
    t!("search-cli-none", total = format_number(total as u64))
}

pub fn impossible_goal(reason: &str) -> String {
    t!("search-impossible", reason)
}
