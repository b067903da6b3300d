//! Converts an experiment's adjustable settings to and from the text in their input fields.

use conclave_engine::lab::Experiment;
use conclave_engine::sim::{Settings, Value};
use conclave_formats::document::{aliases, field_path};
use conclave_formats::syntax::parser::{self, Json};
use conclave_formats::syntax::to_json_line;
use conclave_formats::url::LabRoute;
use conclave_text::{format_duration, format_percent};

/// A setting's value as its input field displays it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FieldValue {
    Switch(bool),
    Text(String),
}

/// Returns the setting at `path` from the experiment file, or else the value that its first configuration runs with.
pub fn current_value(json: &Json, experiment: &Experiment, path: &str) -> FieldValue {
    match field_path::find(json, &document_path(path)) {
        Some(json) => to_field_value(json),
        None => effective_value(experiment, path),
    }
}

/// The value that the user gave the setting at `path`, whether it is valid or not.
pub fn entered_value(route: &LabRoute, path: &str) -> Option<FieldValue> {
    let value = route.override_of(path)?;
    Some(parser::parse(value).map_or_else(|_| FieldValue::Text(value.into()), |json| to_field_value(&json)))
}

fn to_field_value(json: &Json) -> FieldValue {
    match &json.value {
        parser::Value::Bool(flag) => FieldValue::Switch(*flag),
        value => FieldValue::Text(format_json(value)),
    }
}

/// Where the experiment file has the setting `path`.
pub fn document_path(path: &str) -> String {
    if path == "detection_timeout" { path.into() } else { format!("base.{path}") }
}

fn format_json(value: &parser::Value) -> String {
    match value {
        parser::Value::String(text) | parser::Value::Number(text) => text.clone(),
        parser::Value::List(items) => {
            items.iter().map(|item| format_json(&item.value)).collect::<Vec<_>>().join(" to ")
        }
        _ => String::new(),
    }
}

/// The value that the experiment's first configuration uses for a setting.
pub(super) fn effective_setting(experiment: &Experiment, path: &str) -> Option<Value> {
    let case = experiment.cases.first()?;
    let path = aliases::original_path(path);
    let (prefix, id) = path.split_once('.').unwrap_or(("", &path));
    let id = id.replace("tail.", "tail_");
    match prefix {
        "settings" => {
            let field = case.scenario.algorithm.fields().iter().find(|field| aliases::means(&id, field.id));
            field.and_then(|field| case.scenario.setting(field.key))
        }
        "wires" => setting_by_id(&case.scenario.network, &id),
        "pauses" => setting_by_id(&case.scenario.pauses, &id),
        _ => None,
    }
}

fn effective_value(experiment: &Experiment, path: &str) -> FieldValue {
    FieldValue::Text(match effective_setting(experiment, path) {
        Some(Value::Bool(on)) => return FieldValue::Switch(on),
        Some(Value::Duration(time)) => format_duration(time),
        Some(Value::Range(low, high)) if low == high => format_duration(low),
        Some(Value::Range(low, high)) => format!("{} to {}", format_duration(low), format_duration(high)),
        Some(Value::Probability(probability)) => format_percent(probability),
        Some(Value::Count(count)) => count.to_string(),
        _ => String::new(),
    })
}

fn setting_by_id<S: Settings>(settings: &S, id: &str) -> Option<Value> {
    S::FIELDS.iter().find(|field| field.id == id).map(|field| settings.value(field.key))
}

/// Converts user input to JSON. `1ms to 3ms` becomes an array, digits become a number, and anything else a string.
/// The quotes and brackets of a scenario file are accepted too. `None` if the input is blank.
pub fn input_to_json(text: &str) -> Option<String> {
    let text = text.replace(['"', '„', '“', '”'], "");
    let text = text.trim();
    let parts: Vec<&str> = match text.strip_prefix('[').and_then(|list| list.strip_suffix(']')) {
        Some(list) => list.split(',').map(str::trim).collect(),
        None => text.split(" to ").flat_map(|part| part.split('–')).map(str::trim).collect(),
    };
    match parts.as_slice() {
        [""] => None,
        [single] => Some(single.parse::<u64>().map_or_else(|_| to_json_line(single), |number| number.to_string())),
        several => Some(to_json_line(&several)),
    }
}

/// Parses the text of a field for a whole number. Spaces may separate the thousands.
pub fn parse_count(text: &str, min: u64, max: u64) -> Option<u64> {
    text.replace([' ', '\u{202f}'], "").parse().ok().filter(|count| (min..=max).contains(count))
}
