//! Loads an experiment and its reference data.

use super::measurements::fetch_measurements;
use crate::ui::browser::fetch::{FetchError, fetch_text_with_retry};
use crate::ui::browser::loading::chunk_macro::ChunkLoadError;
use crate::ui::browser::loading::protocols::load_all_protocols;
use conclave_engine::lab::Experiment;
use conclave_formats::syntax::json_pretty;
use conclave_formats::syntax::parser::Json;
use conclave_formats::url::LabRoute;
use conclave_state::lab::document::{build_experiment, file_name};
use conclave_state::lab::setting_errors::SettingsError;
use conclave_text::t;

/// A validated experiment that is ready to run.
pub struct LoadedExperiment {
    pub id: String,
    pub json: Json,
    pub document: String,
    pub experiment: Experiment,
    /// Sorted times measured on real clusters, one list per reference (outside data that the results are compared
    /// with).
    pub measured: Vec<Vec<u64>>,
}

#[derive(Debug, thiserror::Error)]
pub enum LoadError {
    #[error(transparent)]
    Fetch(#[from] FetchError),
    #[error("{}", t!("notice-load-failed"))]
    Chunk,
    #[error(transparent)]
    Settings(#[from] SettingsError),
}

/// Fetches or builds the experiment that `route` names, applies the URL's setting overrides and validates it.
pub async fn load_experiment(route: &LabRoute) -> Result<LoadedExperiment, LoadError> {
    let file = match file_name(route) {
        Some(name) => Some(fetch_text_with_retry(&format!("lab/{name}.json")).await?),
        None => None,
    };
    load_all_protocols().await.map_err(|ChunkLoadError| LoadError::Chunk)?;
    let (json, experiment) = build_experiment(route, file)?;
    let document = json_pretty::format_document(&json);
    let measured = fetch_measurements(&experiment.display).await?;
    Ok(LoadedExperiment { id: route.experiment.clone(), document, json, experiment, measured })
}
