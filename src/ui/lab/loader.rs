//! Loads an experiment and its reference data.

use super::fetch::fetch_text;
use super::measurements::fetch_measurements;
use crate::ui::loading::chunk_macro::ChunkLoadError;
use crate::ui::loading::lazy_chunks::load_all_protocols;
use conclave_engine::lab::experiment::Experiment;
use conclave_formats::document::{DocumentError, experiment_from_json, field_path};
use conclave_formats::syntax::json_pretty;
use conclave_formats::syntax::parser::{self, Json};
use conclave_formats::url::{CUSTOM_EXPERIMENT_ID, LabRoute};
use conclave_learn::content;
use conclave_text::t;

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
    let mut json = content::parse_json(&text).map_err(to_errors)?;
    for (path, value) in &route.overrides {
        let value = parser::parse(value).map_err(|_| to_errors(t!("lab-error-not-json", field = path, value)))?;
        field_path::set(&mut json, &format!("base.{path}"), &value).map_err(to_errors)?;
    }
    let document = json_pretty::format_document(&json);
    load_all_protocols().await.map_err(|ChunkLoadError| to_errors(t!("notice-load-failed").into()))?;
    let experiment = experiment_from_json(&json).map_err(|errors| format_errors(&errors))?;
    let measured = fetch_measurements(&experiment.display).await.map_err(to_errors)?;
    Ok(LoadedExperiment { document, json, experiment, measured })
}

/// Formats the first three errors without line numbers, because the user never sees the generated file.
fn format_errors(errors: &[DocumentError]) -> Vec<String> {
    let describe = |error: &DocumentError| format!("{}: {}", error.path.trim_start_matches("base."), error.message);
    errors.iter().take(3).map(describe).collect()
}
