//! Builds the experiment that a Lab URL describes.

use super::cluster_timeouts;
use super::experiment_run::RunPlan;
use super::setting_errors::SettingsError;
use super::setting_values::document_path;
use conclave_engine::lab::{Experiment, ReferencePoints};
use conclave_formats::document::{experiment_from_json, field_path};
use conclave_formats::syntax::json_pretty;
use conclave_formats::syntax::parser::{self, Json};
use conclave_formats::url::{CUSTOM_EXPERIMENT_ID, LabRoute};
use conclave_learn::content;

/// The name of the file in `assets/lab` that `route` starts from. A custom experiment has none.
pub fn file_name(route: &LabRoute) -> Option<&str> {
    match route.experiment.as_str() {
        CUSTOM_EXPERIMENT_ID => None,
        cluster_timeouts::ID => Some(cluster_timeouts::TEMPLATE_ID),
        id => Some(id),
    }
}

/// Applies the settings in `route` to the text of its `file`. Returns the resulting experiment file and its experiment.
///
/// # Errors
/// Fails if a setting is invalid.
pub fn build_experiment(route: &LabRoute, file: Option<String>) -> Result<(Json, Experiment), SettingsError> {
    let text = match file {
        Some(text) => text,
        None => route.custom.to_document()?,
    };
    let mut json = content::parse_json(&text)?;
    let compares_timeouts = route.experiment == cluster_timeouts::ID;
    if compares_timeouts {
        cluster_timeouts::clear_cluster(&mut json);
    }
    for (path, value) in &route.overrides {
        let not_json = |_| SettingsError::NotJson { path: path.clone(), value: value.clone() };
        field_path::set(&mut json, &document_path(path), &parser::parse(value).map_err(not_json)?)?;
    }
    if compares_timeouts {
        cluster_timeouts::fit_to_cluster(&mut json);
    }
    let mut experiment = experiment_from_json(&json).map_err(SettingsError::Invalid)?;
    let display = &mut experiment.display;
    let is_published = display.references.iter().any(|it| matches!(it.points, ReferencePoints::Inline(_)));
    if is_published && !route.overrides.is_empty() {
        // The published results, and the text about them, apply only to the original settings.
        display.references.clear();
        display.notes.clear();
        experiment.description.clear();
    }
    Ok((json, experiment))
}

/// The text of an experiment file that runs the seeds of `plan`, or all of them if it was stopped before the first.
pub fn with_seeds(mut json: Json, plan: RunPlan) -> String {
    let trials = plan.stopped.filter(|&stopped| stopped > 0).unwrap_or(plan.trials);
    for (name, value) in [("first_seed", plan.first_seed), ("trials", trials)] {
        field_path::set(&mut json, name, &value.into()).expect("a valid experiment is an object");
    }
    json_pretty::format_document(&json)
}
