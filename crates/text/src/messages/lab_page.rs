//! Formats text for the Lab page.

use crate::comparison::Elector;
use crate::formatting::format_number;
use crate::t;

/// The faults that a custom experiment can inject: the id used in URLs, and its label.
pub fn fault_options() -> [(&'static str, &'static str); 4] {
    [
        ("crash", t!("lab-custom-fault-crash")),
        ("pause", t!("lab-custom-fault-pause")),
        ("cut", t!("lab-custom-fault-isolate")),
        ("none", t!("lab-custom-fault-none")),
    ]
}

/// The id and label of each experiment that has its own tab.
pub fn main_experiments() -> [(&'static str, &'static str); 3] {
    [
        ("safety", t!("lab-pick-algorithms")),
        ("failover", t!("lab-pick-failover")),
        ("trade-off", t!("lab-pick-timeout-trade-off")),
    ]
}

/// The path of the setting that the question of the experiment `id` is about. The other settings start out hidden.
pub fn main_setting(id: &str) -> Option<&'static str> {
    match id {
        "algorithms" => Some("work.takes"),
        "failover" => Some("detection_timeout"),
        "trade-off" => Some("pauses.length"),
        "timeouts" => Some("wires.loss"),
        "figure-16" | "figure-16-range" | "wide-area" => Some("wires.latency"),
        _ => None,
    }
}

/// A heading in the experiment picker, with the id and label of each experiment under it.
pub type ExperimentGroup = (&'static str, Vec<(&'static str, &'static str)>);

pub fn experiment_groups() -> [ExperimentGroup; 4] {
    [
        (
            t!("lab-group-trade-offs"),
            vec![
                ("algorithms", t!("lab-pick-faults")),
                ("message-count", t!("lab-pick-messages")),
                ("lost-majority", t!("lab-pick-quorum-loss")),
            ],
        ),
        (
            t!("lab-group-published"),
            vec![
                ("figure-16", t!("lab-pick-randomized-timeouts")),
                ("figure-16-range", t!("lab-pick-short-timeouts")),
                ("wide-area", t!("lab-pick-wide-area")),
                ("split-votes", t!("lab-pick-split-votes")),
            ],
        ),
        (
            t!("lab-group-real-clusters"),
            vec![
                ("etcd", "etcd"),
                ("etcd-fast", t!("lab-pick-etcd-fast")),
                ("zookeeper", "ZooKeeper"),
                ("recipe", t!("lab-pick-recipe")),
            ],
        ),
        (t!("lab-group-custom"), vec![("own", t!("lab-custom"))]),
    ]
}

/// Describes the rules that an experiment disables in the configurations named in `cases`, or in all of them if `cases`
/// is empty. `effects` has one clause per rule, from `rule_effects`.
pub fn disabled_rules(cases: &[String], effects: &[String]) -> String {
    let (count, effects) = (effects.len(), effects.join("; "));
    match cases {
        [] => t!("lab-disabled-rules-all", count, effects),
        _ => t!("lab-disabled-rules-some", cases = cases.join("; "), count, effects),
    }
}

pub fn start_label(cases: u64, trials: u64) -> String {
    let count = cases.saturating_mul(trials);
    t!("lab-start", count, runs = format_number(count))
}

/// Shows how the total number of runs comes about, as in "18 cases × 500 runs = 9,000 runs".
pub fn run_count_sum(cases: u64, trials: u64) -> String {
    let total = format_number(cases.saturating_mul(trials));
    t!("lab-run-count", cases = format_number(cases), trials = format_number(trials), total)
}

pub fn progress_count(done: u64, total: u64) -> String {
    t!("lab-progress-count", done = format_number(done), total = format_number(total))
}

pub fn seconds_left(progress: &str, seconds: u64) -> String {
    t!("lab-progress-seconds-left", progress, seconds = format_number(seconds))
}

pub fn completion_summary(runs: u64, milliseconds: u64) -> String {
    t!("lab-progress-done", runs = format_number(runs), milliseconds = format_number(milliseconds))
}

/// The heading for the algorithms that have this elector.
pub fn elector_heading(elector: Elector) -> &'static str {
    match elector {
        Elector::Majority => t!("lab-elector-majority"),
        Elector::Service => t!("lab-elector-service"),
        Elector::Neighbors => t!("lab-elector-neighbors"),
    }
}

pub fn legend(references: &[&str]) -> String {
    t!("lab-plot-legend", references = references.join(", "))
}

pub fn click_to_open(point: &str, run: u64) -> String {
    t!("lab-plot-click-to-open", point, run = format_number(run))
}

pub fn open_run(run: u64) -> String {
    t!("lab-open-run", run = format_number(run))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action_text::rule_effects;
    use crate::lookup::Words;

    #[test]
    fn a_disabled_rule_is_described_by_its_effect() {
        let effects =
            rule_effects(&Words::for_algorithm("raft"), &["no_log_check"]).expect("the rule has a description");
        assert_eq!(
            disabled_rules(&[], &effects),
            "One rule is disabled in all runs, so servers vote without checking the candidate's log."
        );
    }
}
