//! Converts an experiment's adjustable settings to and from the text in their input fields.

use conclave_engine::lab::Experiment;
use conclave_engine::sim::{Settings, Value};
use conclave_formats::document::{aliases, field_path};
use conclave_formats::syntax::parser::{self, Json};
use conclave_formats::syntax::to_json_line;
use conclave_text::{format_duration, format_percent};

/// A setting's value as its input field displays it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FieldValue {
    Switch(bool),
    Text(String),
}

/// Returns the setting at `path` from the experiment file, or else the value that its first configuration runs with.
pub fn current_value(json: &Json, experiment: &Experiment, path: &str) -> FieldValue {
    match field_path::find(json, &document_path(path)).map(|node| &node.value) {
        Some(parser::Value::Bool(flag)) => FieldValue::Switch(*flag),
        Some(value) => FieldValue::Text(format_json(value)),
        None => effective_value(experiment, path),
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

/// Returns the value that the experiment's first configuration uses for a setting that the experiment file omits.
fn effective_value(experiment: &Experiment, path: &str) -> FieldValue {
    let Some(case) = experiment.cases.first() else { return FieldValue::Text(String::new()) };
    let path = aliases::original_path(path);
    let (prefix, id) = path.split_once('.').unwrap_or(("", &path));
    let id = id.replace("tail.", "tail_");
    let value = match prefix {
        "settings" => {
            let field = case.scenario.algorithm.fields().iter().find(|field| aliases::means(&id, field.id));
            field.and_then(|field| case.scenario.setting(field.key))
        }
        "wires" => setting_by_id(&case.scenario.network, &id),
        "pauses" => setting_by_id(&case.scenario.pauses, &id),
        _ => None,
    };
    FieldValue::Text(match value {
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
pub fn input_to_json(text: &str) -> String {
    let parts: Vec<&str> = text.split(" to ").flat_map(|part| part.split('–')).map(str::trim).collect();
    match parts.as_slice() {
        [single] if !single.is_empty() && single.bytes().all(|byte| byte.is_ascii_digit()) => (*single).to_owned(),
        [single] => to_json_line(single),
        several => to_json_line(&several),
    }
}
