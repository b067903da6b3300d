//! The parts of the JSON Schema that depend on the algorithm: settings, rules, initial state and actions.

use super::actions::disk_timing;
use super::figure::with_button;
use super::messages::message_kind_schema;
use super::values::{Object, described, names, nullable, reference, setting};
use crate::document::scenario::code::{CODE_FIELD, CODE_FILE_FIELD};
use crate::document::scenario::disk_timing::INITIAL_DISK_FIELDS;
use crate::document::scenario::standard_name;
use crate::document::{DISABLED_RULES_FIELD, aliases, setting_scopes};
use conclave_engine::protocols::{STANDBY_ALGORITHM, STANDBY_PRESET};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::{InitialState, Scenario};
use conclave_engine::sim::faults::descriptions::{ACTIONS, FieldRef};
use conclave_engine::sim::{DataValue, ProcessId, ValidationError};
use conclave_text::Words;
use serde_json::{Map, Value, json};

/// The persistent state that some algorithm accepts in `initial`, as (name, JSON types, description). Each protocol
/// parses its own fields, so `keeps` asks it which of these it knows.
const PERSISTENT_FIELDS: &[(&str, &[&str], &str)] = &[
    ("term", &["integer"], "The current term."),
    ("vote", &["integer", "string", "null"], "The candidate that this node voted for."),
    ("log", &["array"], "The term or epoch of each log entry."),
    ("snapshot", &["array"], "The [index, term] of the last entry in the snapshot."),
    ("promised", &["array"], "The promised ballot, as [round, id]."),
    ("accepted", &["object", "array"], "The accepted ballot and value for each slot."),
    ("used", &["integer"], "The last round that this node used."),
    ("incarnation", &["integer"], "The node's incarnation number."),
    ("accepted_epoch", &["integer"], "The server's acceptedEpoch."),
    ("current_epoch", &["integer"], "The server's currentEpoch."),
    ("zxid", &["array", "integer"], "The last zxid: [epoch, count] in Zab, or a number in the ZooKeeper recipe."),
    ("in_snapshot", &["integer"], "The number of transactions that have been compacted into a snapshot."),
    ("created", &["integer"], "The number of child znodes created so far."),
    ("epoch", &["integer"], "The ensemble's epoch."),
    ("transitions", &["integer"], "The number of times the lease has changed holders."),
];

/// The algorithm's standard name and its original ID, which may be the same, and any preset that stands for it.
pub fn spellings(algorithm: Algorithm) -> impl Iterator<Item = &'static str> {
    [standard_name(algorithm), algorithm.id()]
        .into_iter()
        .chain((algorithm.id() == STANDBY_ALGORITHM).then_some(STANDBY_PRESET))
}

/// Adds the algorithm's definitions, and returns the schema that applies them to scenarios that use the algorithm.
pub fn define(algorithm: Algorithm, definitions: &mut Map<String, Value>) -> Value {
    let name = standard_name(algorithm);
    let mut define = |part: &str, schema: Value| {
        definitions.insert(format!("{name}.{part}"), schema);
        reference(&format!("{name}.{part}"))
    };
    let is_custom = algorithm.code().is_some();
    let settings = define("settings", if is_custom { json!({ "type": "null" }) } else { settings(algorithm) });
    let rules = define("without", if is_custom { json!({ "type": "null" }) } else { disabled_rules(algorithm) });
    let kind = define("kind", if is_custom { json!({ "type": "string" }) } else { message_kind_schema(algorithm) });
    let tune = define("tune", tune(algorithm, &rules));
    let action = define("action", action(algorithm, &kind, tune));
    let entries = json!({ "type": "array", "items": action });
    let initial = Object::default().with_other_fields(define("initial", initial_state(algorithm)));
    let mut schema = json!({
        "if": { "properties": { "algorithm": names([name], spellings(algorithm)) }, "required": ["algorithm"] },
        "then": {
            "properties": {
                "settings": nullable(settings),
                DISABLED_RULES_FIELD: nullable(rules),
                "initial": nullable(initial),
                "script": nullable(entries.clone()),
                "figure": with_button(action),
                "interventions": nullable(entries),
            },
        },
    });
    if !algorithm.compares_ids() {
        schema["then"]["properties"]["ids"] = json!({ "type": "null" });
    }
    let has_code = [CODE_FIELD, CODE_FILE_FIELD]
        .map(|field| json!({ "properties": { field: { "type": "string" } }, "required": [field] }));
    if is_custom {
        schema["then"]["oneOf"] = json!(has_code);
    } else {
        schema["then"]["not"] = json!({ "anyOf": has_code });
    }
    schema
}

fn settings(algorithm: Algorithm) -> Value {
    let words = Words::for_algorithm(algorithm.id());
    let mut object = Object::default();
    object.add("preset", described("The settings to start from.", names(algorithm.presets(), [])));
    algorithm.fields().iter().for_each(|field| object.add(field.id, setting(field, &words)));
    object.finish()
}

/// Refers to the schema of the setting `id` in the definition `group`.
fn setting_reference(group: &str, id: &str) -> Value {
    reference(&format!("{group}/properties/{}", aliases::standard(id)))
}

fn disabled_rules(algorithm: Algorithm) -> Value {
    let ids = || algorithm.switches().iter().map(|switch| switch.id);
    let numbers: Vec<String> = algorithm.switches().iter().map(|switch| switch.rule.to_string()).collect();
    let rule = names(ids().map(aliases::standard), ids().chain(numbers.iter().map(String::as_str)));
    json!({ "if": { "type": "string" }, "then": rule, "else": { "type": "array", "items": rule } })
}

fn tune(algorithm: Algorithm, rules: &Value) -> Value {
    let mut object = Object::default();
    object.add(DISABLED_RULES_FIELD, described("Replaces the list of disabled rules.", rules.clone()));
    let own_group = format!("{}.settings", standard_name(algorithm));
    for (_, prefix, fields) in setting_scopes(algorithm) {
        let group = prefix.strip_suffix('.').map_or(own_group.as_str(), aliases::standard);
        fields
            .iter()
            .for_each(|field| object.add(&format!("{prefix}{}", field.id), setting_reference(group, field.id)));
    }
    object.finish()
}

/// Narrows a script entry to the algorithm's settings, message kinds and supported actions.
fn action(algorithm: Algorithm, kind: &Value, tune: Value) -> Value {
    let mut properties = Map::from_iter([("tune".to_owned(), tune)]);
    for mut fault in ACTIONS.iter().map(|action| action.fault.clone()) {
        let is_supported = !fault.changes_members() || algorithm.supports_membership_changes();
        let action = fault.describe();
        if !is_supported {
            properties.insert(action.id.into(), false.into());
        } else if action.fields.iter().any(|field| matches!(field.value, FieldRef::Messages(..))) {
            properties.insert(action.id.into(), json!({ "type": "object", "properties": { "kind": kind } }));
        }
    }
    json!({ "type": "object", "properties": properties })
}

fn initial_state(algorithm: Algorithm) -> Value {
    let mut object = Object::default();
    object.add("down", described("The node is down when the run starts.", json!({ "type": "boolean" })));
    INITIAL_DISK_FIELDS.iter().enumerate().for_each(|(index, name)| object.add(name, disk_timing(index)));
    for (name, types, description) in PERSISTENT_FIELDS.iter().filter(|(name, ..)| keeps(algorithm, name)) {
        object.add(name, described(description, json!({ "type": types })));
    }
    let group = format!("{}.settings", standard_name(algorithm));
    algorithm.fields().iter().for_each(|field| object.add(field.id, setting_reference(&group, field.id)));
    object.finish()
}

/// Whether the algorithm's nodes or servers have this field in their persistent state. If they do, starting with a
/// placeholder value succeeds or fails because of the value.
fn keeps(algorithm: Algorithm, field: &str) -> bool {
    algorithm.code().is_none()
        && [ProcessId::Node(1), ProcessId::Server(1)].into_iter().any(|process| {
            let mut scenario = Scenario::new(algorithm);
            scenario
                .initial
                .push(InitialState { disk: vec![(field.into(), DataValue::Null)], ..InitialState::new(process) });
            scenario.topology().contains(process)
                && !scenario.open().is_err_and(|error| matches!(error.cause, ValidationError::UnknownDiskField { .. }))
        })
}
