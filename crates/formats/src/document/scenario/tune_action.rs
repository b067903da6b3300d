//! Parses the `tune` action, which changes settings during a run: `"tune": { "pre_vote": true, "network.loss": "3%" }`.

use super::action_parser::ActionContext;
use super::disabled_rules;
use super::targets::expect_processes;
use crate::document::did_you_mean::misplaced_names;
use crate::document::retired_key;
use crate::document::setting_values::{expect_setting_value, find_field};
use crate::document::{ErrorList, Located, aliases, unknown_name_message};
use crate::syntax::parser::Value as JsonValue;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{
    DISABLED_RULES_KEY, Fault, Field, NetworkConfig, PauseConfig, SettingScope, Settings, StoreConfig, Value,
    WorkloadConfig,
};
use conclave_text::t;

/// The groups of settings that a script's `tune` action can change, as (group, path prefix, settings).
pub fn setting_scopes(algorithm: Algorithm) -> [(SettingScope, &'static str, &'static [Field]); 5] {
    [
        (SettingScope::Protocol, "", algorithm.fields()),
        (SettingScope::Network, "wires.", NetworkConfig::FIELDS),
        (SettingScope::Pauses, "pauses.", PauseConfig::FIELDS),
        (SettingScope::Workload, "work.", WorkloadConfig::FIELDS),
        (SettingScope::Store, "store.", StoreConfig::FIELDS),
    ]
}

pub fn parse_tune(
    entry: &Located<'_>,
    argument: &Located<'_>,
    context: ActionContext,
    errors: &mut ErrorList,
) -> Option<Vec<Fault>> {
    let JsonValue::Map(members) = &argument.json.value else {
        return errors.report(argument, t!("error-expected-settings"));
    };
    let targets = entry.parse_optional("of", |target| expect_processes(target, context, errors))?;
    // A protocol setting applies to the whole cluster, to one process, or to each node of a region.
    let protocol_scopes: Vec<SettingScope> = match &targets {
        Some(processes) => processes.iter().copied().map(SettingScope::Node).collect(),
        None => vec![SettingScope::Protocol],
    };
    if members.is_empty() {
        return errors.report(argument, t!("error-no-settings"));
    }
    aliases::report_conflicts(argument, members, errors);
    let mut changes = Vec::new();
    for member in members {
        let input = argument.member(member);
        if member.name == disabled_rules::DISABLED_RULES_FIELD {
            let bits = disabled_rules::parse_disabled_rules(&input, context.algorithm, errors);
            changes.extend(bits.map(|bits| (SettingScope::Protocol, DISABLED_RULES_KEY, Value::Count(bits))));
            continue;
        }
        // The caller drops this change, once it knows which entries count from it.
        if let Some(key) = retired_key(context.algorithm, &member.name) {
            changes.push((SettingScope::Protocol, key, Value::UNSET));
            continue;
        }
        let Some((scope, field)) = find_setting(&aliases::original_path(&member.name), context.algorithm) else {
            let known: Vec<String> = setting_scopes(context.algorithm)
                .iter()
                .flat_map(|(_, prefix, fields)| fields.iter().map(move |field| format!("{prefix}{}", field.id)))
                .map(|path| aliases::standard_path(&path))
                .collect();
            let fallback =
                || unknown_name_message(t!("error-kind-setting"), &member.name, known.iter().map(String::as_str));
            let message = misplaced_names::setting_hint(&member.name, context.algorithm).unwrap_or_else(fallback);
            errors.report_key::<()>(argument, member, message);
            continue;
        };
        if targets.is_some() && scope != SettingScope::Protocol {
            errors.report::<()>(&input, t!("error-setting-not-per-node"));
            continue;
        }
        if let Some(value) = expect_setting_value(field, &input, errors) {
            changes.push((scope, field.key, value));
        }
    }
    let to_faults = |&(scope, key, value): &(SettingScope, u8, Value)| {
        let scopes = if scope == SettingScope::Protocol { protocol_scopes.clone() } else { vec![scope] };
        scopes.into_iter().map(move |scope| Fault::ChangeSetting(scope, key, value))
    };
    (changes.len() == members.len()).then(|| changes.iter().flat_map(to_faults).collect())
}

fn find_setting(name: &str, algorithm: Algorithm) -> Option<(SettingScope, &'static Field)> {
    let (scope, prefix, fields) =
        setting_scopes(algorithm).into_iter().rev().find(|&(_, prefix, _)| name.starts_with(prefix))?;
    find_field(fields, &name[prefix.len()..]).map(|field| (scope, field))
}
