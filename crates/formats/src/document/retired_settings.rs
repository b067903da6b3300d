//! Drops the retired settings from a run that was read from a file or a link.

use crate::document::aliases::means_loosely;
use conclave_engine::playback::UserAction;
use conclave_engine::protocols::RETIRED_SETTINGS;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::{Scenario, Trigger};
use conclave_engine::sim::{DISABLED_RULES_KEY, Fault, SettingScope, Value};
use conclave_text::{format_list, t};
use std::collections::BTreeSet;

const IMMEDIATELY: Trigger = Trigger::After(0, 0);

/// The names of the retired settings that a file or a link has.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct RetiredNames(BTreeSet<&'static str>);

impl RetiredNames {
    /// Records the setting at a path such as `settings.track_delays` if it is retired, and returns whether it is.
    pub fn add_path(&mut self, path: &str) -> bool {
        let written = path.rsplit('.').next().unwrap_or(path).trim();
        let found = RETIRED_SETTINGS.iter().find(|(.., name)| means_loosely(written, name));
        self.add(found.map(|&(.., name)| name))
    }

    fn add(&mut self, name: Option<&'static str>) -> bool {
        self.0.extend(name);
        name.is_some()
    }

    /// The one notice that covers all of them.
    pub fn notice(&self) -> Option<String> {
        let names: Vec<String> = self.0.iter().map(|&name| name.into()).collect();
        (!names.is_empty()).then(|| t!("url-retired-settings", count = names.len(), names = format_list(&names)))
    }

    /// Removes the retired settings from `scenario` and its options, and records them.
    pub(crate) fn take_from(&mut self, scenario: &mut Scenario) {
        let algorithm = scenario.algorithm;
        let of_nodes = scenario.initial.iter_mut().map(|initial| &mut initial.settings);
        for settings in of_nodes.chain([&mut scenario.settings]) {
            settings.retain(|&(key, _)| !self.add(name_of_key(algorithm, key)));
        }
        for entry in &scenario.script {
            self.add(name_changed_by(&entry.action, algorithm));
        }
        drop_from_script(scenario);
        let unchanged_rules = keep_rules(scenario.disabled_rule_mask());
        let Some(figure) = &mut scenario.figure else { return };
        if let Some(button) = &mut figure.button {
            let had_action = !button.actions.is_empty();
            button.actions.retain(|action| !self.add(name_changed_by(action, algorithm)));
            if had_action && button.actions.is_empty() {
                button.actions.push(unchanged_rules);
            }
        }
        for option in figure.choices.iter_mut().flat_map(|choices| &mut choices.others) {
            self.take_from(&mut option.scenario);
        }
    }

    /// Removes the user's changes to retired settings, and records them.
    pub(crate) fn take_from_actions(&mut self, actions: &mut Vec<UserAction>, algorithm: Algorithm) {
        actions.retain(|action| !self.add(name_changed_by(&action.fault, algorithm)));
    }
}

/// The key that the setting `written` had in `algorithm`, if it is retired.
pub fn retired_key(algorithm: Algorithm, written: &str) -> Option<u8> {
    let found = RETIRED_SETTINGS.iter().find(|&&(id, _, name)| id == algorithm.id() && means_loosely(written, name));
    found.map(|&(_, key, _)| key)
}

fn name_of_key(algorithm: Algorithm, key: u8) -> Option<&'static str> {
    let found = RETIRED_SETTINGS.iter().find(|&&(id, retired, _)| retired == key && id == algorithm.id());
    found.map(|&(.., name)| name)
}

fn name_changed_by(action: &Fault, algorithm: Algorithm) -> Option<&'static str> {
    match *action {
        Fault::ChangeSetting(SettingScope::Protocol | SettingScope::Node(_), key, _) => name_of_key(algorithm, key),
        _ => None,
    }
}

/// An action that is declined as already done while the disabled rules are `mask`.
fn keep_rules(mask: u64) -> Fault {
    Fault::ChangeSetting(SettingScope::Protocol, DISABLED_RULES_KEY, Value::Count(mask))
}

/// Removes the script's changes to retired settings without moving any other line in time. An entry that the next line
/// counts from stays, and changes nothing. Returns the former positions of the entries that are gone.
pub(crate) fn drop_from_script(scenario: &mut Scenario) -> Vec<usize> {
    let mut rules = keep_rules(scenario.disabled_rule_mask());
    let mut entries = std::mem::take(&mut scenario.script).into_iter().enumerate().peekable();
    let mut removed = Vec::new();
    while let Some((index, mut entry)) = entries.next() {
        if matches!(entry.action, Fault::ChangeSetting(SettingScope::Protocol, DISABLED_RULES_KEY, _)) {
            rules = entry.action.clone();
        }
        if name_changed_by(&entry.action, scenario.algorithm).is_none() {
            scenario.script.push(entry);
            continue;
        }
        let caption = scenario.captions.iter_mut().find(|caption| caption.position == index + 1);
        let caption = caption.map(|caption| &mut caption.trigger).filter(|it| !matches!(it, Trigger::At(..)));
        let next = entries.peek_mut().map(|(_, next)| &mut next.trigger).filter(|it| !matches!(it, Trigger::At(..)));
        match (caption, next) {
            _ if entry.trigger == IMMEDIATELY => {}
            (None, None) => {}
            (None, Some(next)) if *next == IMMEDIATELY => *next = entry.trigger,
            (Some(caption), None) if *caption == IMMEDIATELY && matches!(entry.trigger, Trigger::At(..)) => {
                *caption = entry.trigger;
            }
            _ => {
                entry.action = rules.clone();
                scenario.script.push(entry);
                continue;
            }
        }
        removed.push(index);
    }
    for caption in &mut scenario.captions {
        caption.position -= removed.partition_point(|&index| index < caption.position);
    }
    removed
}
