//! Compares a submission's scenario with the exercise's base scenario, ignoring the title and seed.

use super::allowance::setting_name;
use super::baked_settings::without_baked_settings;
use super::linked_defaults::{with_fencing_of, with_transport_of};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::{Entry, InitialState, Scenario, Trigger};
use conclave_engine::sim::{FencingMode, SettingScope, Settings, Value};
use conclave_formats::document::{DISABLED_RULES_FIELD, setting_scopes};
use conclave_text::{Words, t};

/// The settings and script entries that a student's submission changes in an exercise's starting scenario.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SetupDiff {
    /// Names of the changed settings, as written in a script's `tune` action.
    pub settings: Vec<String>,
    /// The script entries that a student's submission adds to the exercise's starting scenario.
    pub entries: Vec<Entry>,
}

/// A part of the base scenario that a submission changed but must not.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum SetupError {
    #[error(
        "{}",
        t!("grade-different-algorithm", actual = algorithm_name(*actual), expected = algorithm_name(*expected))
    )]
    Algorithm { actual: Algorithm, expected: Algorithm },
    #[error("{}", t!("grade-different-size", actual, expected))]
    ClusterSize { actual: u8, expected: u8 },
    #[error("{}", t!("grade-different-initial-state"))]
    InitialState,
    #[error("{}", t!("grade-different-script"))]
    Script,
}

fn algorithm_name(algorithm: Algorithm) -> String {
    Words::for_algorithm(algorithm.id()).algorithm_name(algorithm.id())
}

/// Finds the settings that a submission changes and the script entries that it adds to the base scenario.
///
/// # Errors
/// The scenarios differ in more than settings and added script entries.
pub fn diff_setup(base: &Scenario, submission: &Scenario) -> Result<SetupDiff, SetupError> {
    let submission = &with_transport_of(base, with_fencing_of(base, submission, [FencingMode::Auto, FencingMode::On]));
    if base.algorithm != submission.algorithm {
        return Err(SetupError::Algorithm { actual: submission.algorithm, expected: base.algorithm });
    }
    if base.nodes != submission.nodes {
        return Err(SetupError::ClusterSize { actual: submission.nodes, expected: base.nodes });
    }
    // With regions of their own, students could crash several nodes in one action.
    let has_other_network = base.links != submission.links || base.labels.regions != submission.labels.regions;
    let has_other_state = sorted_by_process(&base.initial) != sorted_by_process(&submission.initial);
    if has_other_state || has_other_network || base.labels.ids != submission.labels.ids {
        return Err(SetupError::InitialState);
    }
    let entries = added_entries(&base.script, &submission.script).ok_or(SetupError::Script)?;
    let submission = &without_baked_settings(base, submission);
    let mut settings = Vec::new();
    if base.disabled_rule_mask() != submission.disabled_rule_mask() {
        settings.push(DISABLED_RULES_FIELD.to_owned());
    }
    for (scope, _, fields) in setting_scopes(base.algorithm) {
        let is_changed = |&key: &u8| setting_value(base, scope, key) != setting_value(submission, scope, key);
        let changed = fields.iter().map(|field| field.key).filter(is_changed);
        settings.extend(changed.map(|key| setting_name(scope, key, base.algorithm)));
    }
    Ok(SetupDiff { settings, entries })
}

fn setting_value(scenario: &Scenario, scope: SettingScope, key: u8) -> Option<Value> {
    match scope {
        SettingScope::Protocol | SettingScope::Node(_) => scenario.setting(key),
        SettingScope::Network => Some(scenario.network.value(key)),
        SettingScope::Pauses => Some(scenario.pauses.value(key)),
        SettingScope::Workload => Some(scenario.workload.value(key)),
        SettingScope::Store => Some(scenario.store.value(key)),
    }
}

fn sorted_by_process(initial: &[InitialState]) -> Vec<&InitialState> {
    let mut sorted: Vec<&InitialState> = initial.iter().collect();
    sorted.sort_by_key(|initial| initial.process);
    sorted
}

/// The entries that `submission` adds to the `base` script, or `None` if it also alters the existing entries.
fn added_entries(base: &[Entry], submission: &[Entry]) -> Option<Vec<Entry>> {
    let (mut base_entries, mut added) = (base.iter().peekable(), Vec::new());
    let mut follows_added = false;
    for entry in submission {
        if base_entries.peek() == Some(&entry) {
            // An untimed entry is relative to its predecessor, so inserting before it changes its meaning.
            if follows_added && !matches!(entry.trigger, Trigger::At(..)) {
                return None;
            }
            base_entries.next();
            follows_added = false;
        } else {
            added.push(entry.clone());
            follows_added = true;
        }
    }
    base_entries.next().is_none().then_some(added)
}
