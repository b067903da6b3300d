//! Converts actions to the JSON of a scenario file.

use super::action_parser::RESUME_ORDERS;
use super::disabled_rules::DISABLED_RULES_FIELD;
use super::disk_timing::{SLOW_DISK_FIELDS, disk_timing_to_json};
use super::message_selector::selector_to_json;
use super::network_links::{endpoints_to_json, link_config_to_json};
use super::targets::{process_to_json, target_to_json};
use super::tune_action::setting_scopes;
use crate::document::units::drift_rate_to_string;
use crate::document::{aliases, duration_to_string, setting_to_json};
use crate::syntax::parser::{Json, Member, Value as JsonValue};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::faults::descriptions::{FieldLocation, FieldRef, find_template};
use conclave_engine::sim::{ClusterLabels, DISABLED_RULES_KEY, Fault, Field, SettingScope, Value, disabled_rule_ids};

/// The fields that represent an action in a script entry. It refers to nodes and regions by their names in `labels`.
pub fn action_to_json(fault: &Fault, algorithm: Algorithm, labels: &ClusterLabels) -> Vec<Member> {
    with_standard_names(action_with_original_names(fault, algorithm, labels))
}

/// Renames fields and disabled rules to their standard terms, at any depth. No field's name may be the user's own.
pub(super) fn with_standard_names(mut members: Vec<Member>) -> Vec<Member> {
    for member in &mut members {
        member.name = aliases::standard_path(&member.name);
        match &mut member.json.value {
            JsonValue::Map(inner) => *inner = with_standard_names(std::mem::take(inner)),
            JsonValue::List(rules) if member.name == DISABLED_RULES_FIELD => {
                for rule in rules {
                    *rule = aliases::standard(rule.as_str().unwrap_or_default()).into();
                }
            }
            _ => {}
        }
    }
    members
}

/// An action as traces write it, with names such as `mend` for `heal_link`.
pub fn action_with_original_names(fault: &Fault, algorithm: Algorithm, labels: &ClusterLabels) -> Vec<Member> {
    let mut fault = fault.clone();
    let action = fault.describe();
    let values_at = |location| {
        let fields = action.fields.iter().filter(move |field| field.location == location);
        fields.map(|field| field_to_json(&field.value, algorithm, labels))
    };
    let is_nested = action.fields.iter().any(|field| field.location == FieldLocation::Nested);
    let argument = match values_at(FieldLocation::Primary).next() {
        Some(argument) => argument,
        None if is_nested => values_at(FieldLocation::Nested).flat_map(into_members).collect(),
        None => true.into(),
    };
    let mut output = vec![Member::new(action.id, argument)];
    let mut default = find_template(|blank| blank.number == action.number).unwrap_or(Fault::Heal);
    for (field, default) in action.fields.iter().zip(&default.describe().fields) {
        let value = || field_to_json(&field.value, algorithm, labels);
        match field.location {
            FieldLocation::Flattened => output.extend(into_members(value())),
            FieldLocation::Sibling(names) => output.push(Member::new(names[0], value())),
            FieldLocation::Optional(name) if field != default => output.push(Member::new(name, value())),
            _ => {}
        }
    }
    if let Fault::ChangeSetting(SettingScope::Node(process), ..) = fault {
        output.push(Member::new("of", process_to_json(process, labels)));
    }
    output
}

fn into_members(json: Json) -> Vec<Member> {
    match json.value {
        JsonValue::Map(members) => members,
        _ => Vec::new(),
    }
}

/// The JSON value of an action field. The caller may merge an object's fields into the enclosing object.
fn field_to_json(field: &FieldRef<'_>, algorithm: Algorithm, labels: &ClusterLabels) -> Json {
    let to_json = |target| target_to_json(target, labels);
    match field {
        FieldRef::Target(target) => to_json(**target),
        FieldRef::Successor(to) => to.map_or_else(|| "best".into(), to_json),
        FieldRef::Endpoints(from, to, bidirectional) => {
            endpoints_to_json((**from, **to, **bidirectional), labels).into()
        }
        FieldRef::LinkConfig(network) => link_config_to_json(**network).into(),
        FieldRef::Groups(groups) => {
            Json::list(groups.iter().map(|group| Json::list(group.iter().copied().map(to_json))))
        }
        FieldRef::Messages(selector, _) => selector_to_json(**selector, algorithm, labels).into(),
        FieldRef::Delay(by) => vec![Member::new("by", duration_to_string(**by))].into(),
        FieldRef::DriftRate(rate) => drift_rate_to_string(**rate).into(),
        FieldRef::Disk(disk) => disk_timing_to_json(**disk, SLOW_DISK_FIELDS).into(),
        FieldRef::Text(word) => word.to_string().into(),
        FieldRef::Count(times) => u64::from(**times).into(),
        FieldRef::ResumeOrder(resume_order) => {
            RESUME_ORDERS.iter().find(|&&(_, known)| known == **resume_order).map_or("", |&(name, _)| name).into()
        }
        FieldRef::Nodes(nodes) => Json::list(nodes.nodes().map(|node| process_to_json(node, labels))),
        FieldRef::Alternative(step, other) => (**step == *other).into(),
        FieldRef::Setting(scope, key, value) => tuned_setting_to_json(**scope, **key, **value, algorithm).into(),
    }
}

fn tuned_setting_to_json(scope: SettingScope, key: u8, value: Value, algorithm: Algorithm) -> Vec<Member> {
    if let (DISABLED_RULES_KEY, Value::Count(bits)) = (key, value) {
        return vec![Member::new(DISABLED_RULES_FIELD, Json::list(disabled_rule_ids(algorithm.switches(), bits)))];
    }
    let general = if let SettingScope::Node(_) = scope { SettingScope::Protocol } else { scope };
    let scope_info = setting_scopes(algorithm).into_iter().find(|&(known, ..)| known == general);
    let Some((_, prefix, fields)) = scope_info else { return Vec::new() };
    let setting = |field: &Field| Member::new(format!("{prefix}{}", field.id), setting_to_json(value, field.kind));
    fields.iter().find(|field| field.key == key).map(setting).into_iter().collect()
}
