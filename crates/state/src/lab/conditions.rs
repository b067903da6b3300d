//! The fixed conditions of a custom experiment, which its form doesn't show although they decide its result.

use super::claims::injects;
use super::readings::Readings;
use conclave_engine::lab::{Case, Metric};
use conclave_engine::scenarios::Trigger;
use conclave_engine::sim::{Fault, FencingMode};
use conclave_text::{format_duration, t};

/// One sentence for each condition that bears on the metric.
pub(super) fn conditions(readings: Readings<'_>) -> Vec<String> {
    use Metric::*;
    let (cases, mut lines) = (&readings.experiment.cases, Vec::new());
    let Some(case) = cases.first() else { return lines };
    if matches!(readings.metric(), AcceptedWrites | RejectedWrites | CorruptedWrites | DuplicatedWork) {
        let lacks_tokens =
            |case: &Case| case.scenario.store.fencing != FencingMode::Off && !case.scenario.is_store_fenced();
        let fencing = if case.scenario.store.fencing == FencingMode::Off {
            t!("lab-condition-unfenced")
        } else if cases.iter().any(lacks_tokens) {
            t!("lab-condition-fenced-if-tokens")
        } else {
            t!("lab-condition-fenced")
        };
        lines.push(fencing.into());
        if cases.iter().any(|case| case.scenario.is_store_fenced() && case.scenario.store_issues_tokens()) {
            lines.push(t!("lab-condition-store-tokens").into());
        }
        if injects(case, |fault| matches!(fault, Fault::Isolate(_))) {
            lines.push(t!("lab-condition-isolated").into());
        } else if !injects(case, |fault| matches!(fault, Fault::Pause(_))) {
            lines.push(t!("lab-condition-no-stale-leader").into());
        }
    }
    let duration = case.scenario.script.iter().find_map(|entry| match (&entry.trigger, &entry.action) {
        (&Trigger::After(duration, _), Fault::Heal | Fault::Resume(..)) => Some(duration),
        _ => None,
    });
    let longest_timeout = cases.iter().filter_map(|case| case.scenario.detection_timeout()).max();
    if let Some(duration) = duration.filter(|&duration| longest_timeout >= Some(duration)) {
        lines.push(t!("lab-condition-short-fault", duration = format_duration(duration)));
    }
    lines
}
