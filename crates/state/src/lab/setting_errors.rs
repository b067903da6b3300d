//! Words the errors in an experiment's settings for the Lab's form: with each field's label, and in the form's syntax.

use super::setting_values::{FieldValue, effective_setting, entered_value};
use conclave_engine::lab::Experiment;
use conclave_engine::sim::Value;
use conclave_formats::document::field_path::PathError;
use conclave_formats::document::{BoundError, DocumentError, aliases, parse_duration, parse_range_leniently};
use conclave_formats::url::{CUSTOM_EXPERIMENT_ID, LabRoute};
use conclave_learn::content::ContentError;
use conclave_text::t;

const MAX_MESSAGES: usize = 3;

#[derive(Debug, thiserror::Error)]
pub enum SettingsError {
    #[error(transparent)]
    Bound(#[from] BoundError),
    #[error(transparent)]
    Content(#[from] ContentError),
    #[error("{}", t!("lab-error-not-json", field = aliases::standard_path(.path), value = .value))]
    NotJson { path: String, value: String },
    #[error(transparent)]
    Path(#[from] PathError),
    #[error("{}", .0.first().map(describe_by_path).unwrap_or_default())]
    Invalid(Vec<DocumentError>),
}

impl SettingsError {
    /// The messages for the form that shows `route`. `original` is its experiment without the user's changes.
    pub fn messages(&self, route: &LabRoute, original: &Experiment) -> Vec<String> {
        match self {
            Self::Invalid(errors) => {
                let mut messages: Vec<String> = errors.iter().map(|error| describe(error, route, original)).collect();
                messages.dedup();
                messages.truncate(MAX_MESSAGES);
                messages
            }
            Self::NotJson { path, value } => match find_field(path, route, original) {
                Some((_, field)) => vec![t!("lab-error-not-json", field, value)],
                None => vec![self.to_string()],
            },
            _ => vec![self.to_string()],
        }
    }
}

fn describe(error: &DocumentError, route: &LabRoute, original: &Experiment) -> String {
    // Each algorithm has its own limits, so name a range that suits them all.
    if error.path.ends_with("detection_timeout") {
        return t!("lab-error-timeout").into();
    }
    let Some((path, label)) = find_field(error.path.trim_start_matches("base."), route, original) else {
        return describe_by_path(error);
    };
    let message = range_advice(&path, route, original).unwrap_or_else(|| error.message.clone());
    format!("{label}: {message}")
}

/// Formats an error without its line number, because the user never sees the generated file.
fn describe_by_path(error: &DocumentError) -> String {
    format!("{}: {}", aliases::standard_path(error.path.trim_start_matches("base.")), error.message)
}

/// The path and the label of the form's field for the value at `path`.
fn find_field(path: &str, route: &LabRoute, original: &Experiment) -> Option<(String, String)> {
    let mut fields: Vec<(String, String)> =
        original.display.adjustable.iter().map(|setting| (setting.path.clone(), setting.name.clone())).collect();
    if route.experiment == CUSTOM_EXPERIMENT_ID {
        fields.extend(route.custom.variable_parameters().into_iter().map(|(path, label, _)| (path, label)));
    }
    let path = aliases::original_path(path.split('[').next().unwrap_or_default());
    fields.into_iter().find(|(known, _)| aliases::original_path(known) == path)
}

/// How to type the range that the setting at `path` was meant to get. A file would need a list instead.
fn range_advice(path: &str, route: &LabRoute, original: &Experiment) -> Option<String> {
    let Some(Value::Range(..)) = effective_setting(original, path) else { return None };
    let Some(FieldValue::Text(text)) = entered_value(route, path) else { return None };
    let parts: Vec<&str> = text.split(" to ").collect();
    if parts.len() > 2 {
        return Some(t!("lab-error-range", example = "10ms to 20ms"));
    }
    if parts.iter().all(|part| parse_duration(part).is_ok()) {
        return None;
    }
    let (low, high) = parse_range_leniently(&text)?;
    Some(t!("lab-error-range", example = format!("{low} to {high}")))
}
