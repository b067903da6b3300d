//! Loads an experiment and its reference data.

use super::library::fetch_text;
use super::measured::fetch_measurements;
use crate::lab::experiment::Experiment;
use crate::lessons::reading;
use crate::share::address::{CUSTOM_EXPERIMENT_ID, LabRoute};
use crate::share::document::{DocumentError, experiment_from_json, patch};
use crate::share::json::layout;
use crate::share::json::reader::{self, Json};
use crate::ui::parts::{ChunkLoadError, load_engines_for};

/// A validated experiment that is ready to run.
pub struct LoadedExperiment {
    pub json: Json,
    pub document: String,
    pub experiment: Experiment,
    /// Sorted real-world times for each of the experiment's references.
    pub measured: Vec<Vec<u64>>,
}

/// Fetches or builds the experiment that `route` names, applies the route's changes and validates the result.
pub async fn load_experiment(route: &LabRoute) -> Result<LoadedExperiment, Vec<String>> {
    let to_errors = |message: String| vec![message];
    let text = if route.experiment == CUSTOM_EXPERIMENT_ID {
        route.custom.to_document().map_err(to_errors)?
    } else {
        fetch_text(&format!("lab/{}.json", route.experiment)).await.map_err(to_errors)?
    };
    let mut json = reading::parse_json(&text).map_err(to_errors)?;
    for (path, value) in &route.overrides {
        let value = reader::parse(value).map_err(|_| to_errors(t!("lab-error-not-json", field = path, value)))?;
        patch::set(&mut json, &format!("base.{path}"), &value).map_err(to_errors)?;
    }
    let document = layout::format_document(&json);
    load_engines_for(&document).await.map_err(|ChunkLoadError| to_errors(t!("notice-load-failed").into()))?;
    let experiment = experiment_from_json(&json).map_err(|errors| format_errors(&errors))?;
    let measured = fetch_measurements(&experiment.display).await.map_err(to_errors)?;
    Ok(LoadedExperiment { document, json, experiment, measured })
}

/// Formats the first three errors without line numbers, because the user never sees the generated file.
fn format_errors(errors: &[DocumentError]) -> Vec<String> {
    let describe = |error: &DocumentError| format!("{}: {}", error.path.trim_start_matches("base."), error.message);
    errors.iter().take(3).map(describe).collect()
}
