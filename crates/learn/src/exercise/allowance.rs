//! The actions that an exercise allows, and which actions count as faults.

use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::normalize_name;
use conclave_engine::sim::faults::descriptions::ACTIONS;
use conclave_engine::sim::{DISABLED_RULES_KEY, DiskConfig, Fault, Field, LinkConfig, SettingScope};
use conclave_formats::document::{DISABLED_RULES_FIELD, aliases, setting_scopes};

/// An action or setting change that an exercise lets the student use, with an optional limit on uses.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Allowance {
    /// An action id, or a setting's name as written in a script's `tune` action, which changes a setting.
    pub name: String,
    /// How many times a student may use this action or setting in the exercise, or `None` for no limit.
    pub max: Option<u32>,
}

/// Whether an action counts as a fault when an exercise is graded. Client requests and repairs do not.
pub fn is_fault(action: &Fault) -> bool {
    !action.is_client_request()
        && !matches!(
            action,
            Fault::Restart(_)
                | Fault::Resume(..)
                | Fault::HealLink { .. }
                | Fault::Rejoin(_)
                | Fault::Heal
                | Fault::Drift(_, 0)
                | Fault::SlowDisk(_, DiskConfig { latency: None, stall_probability: 0, stall_latency: None })
                | Fault::ConfigureLink { config: LinkConfig { latency: None, loss: None }, .. }
        )
}

/// The name of an action in an exercise's `allow` list. A setting change is named after the setting.
pub fn allowance_name(action: &Fault, algorithm: Algorithm) -> String {
    match action {
        Fault::ChangeSetting(SettingScope::Node(_), key, _) => setting_name(SettingScope::Protocol, *key, algorithm),
        Fault::ChangeSetting(scope, key, _) => setting_name(*scope, *key, algorithm),
        _ => action.id().to_owned(),
    }
}

pub fn setting_name(scope: SettingScope, key: u8, algorithm: Algorithm) -> String {
    if key == DISABLED_RULES_KEY {
        return DISABLED_RULES_FIELD.to_owned();
    }
    let scope_fields = setting_scopes(algorithm).into_iter().find(|(other, ..)| *other == scope);
    let field = |fields: &'static [Field]| fields.iter().find(|field| field.key == key);
    scope_fields.and_then(|(_, prefix, fields)| Some(format!("{prefix}{}", field(fields)?.id))).unwrap_or_default()
}

/// All names that are valid in an exercise's `allow` list.
pub fn allowance_names(algorithm: Algorithm) -> Vec<String> {
    let mut names: Vec<String> = ACTIONS.iter().map(|action| action.fault.id().to_owned()).collect();
    names.dedup();
    names.push(DISABLED_RULES_FIELD.to_owned());
    for (_, prefix, fields) in setting_scopes(algorithm) {
        names.extend(fields.iter().map(|field| format!("{prefix}{}", field.id)));
    }
    names
}

/// Resolves a loosely spelled name, such as `Time-out now` or `crashes`, to its canonical form.
pub fn resolve_allowance_name(input: &str, algorithm: Algorithm) -> Option<String> {
    let input = normalize_name(input);
    let spellings = [Some(input.as_str()), input.strip_suffix("es"), input.strip_suffix('s')];
    let known = allowance_names(algorithm);
    let find = |spelling: &str| known.iter().find(|name| aliases::means_loosely(spelling, name));
    spellings.into_iter().flatten().find_map(find).cloned()
}
