//! Loads an experiment and its reference data.

use super::measurements::fetch_measurements;
use crate::ui::browser::fetch::{FetchError, fetch_text_with_retry};
use crate::ui::browser::loading::chunk_macro::ChunkLoadError;
use crate::ui::browser::loading::protocols::load_all_protocols;
use conclave_engine::lab::{Experiment, ReferencePoints};
use conclave_formats::document::field_path::{self, PathError};
use conclave_formats::document::{BoundError, DocumentError, aliases, experiment_from_json};
use conclave_formats::syntax::json_pretty;
use conclave_formats::syntax::parser::{self, Json};
use conclave_formats::url::{CUSTOM_EXPERIMENT_ID, LabRoute};
use conclave_learn::content::{self, ContentError};
use conclave_state::lab::cluster_timeouts;
use conclave_state::lab::setting_values::document_path;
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
    Bound(#[from] BoundError),
    #[error(transparent)]
    Fetch(#[from] FetchError),
    #[error(transparent)]
    Content(#[from] ContentError),
    #[error("{}", t!("lab-error-not-json", field = .path, value = .value))]
    OverrideValue { path: String, value: String },
    #[error(transparent)]
    OverridePath(#[from] PathError),
    #[error("{}", t!("notice-load-failed"))]
    Chunk,
    #[error("{}", .0.first().map(describe).unwrap_or_default())]
    Invalid(Vec<DocumentError>),
}

impl LoadError {
    /// The error messages to show the user, at most three. `Display` shows only the first.
    pub fn messages(&self) -> Vec<String> {
        match self {
            Self::Invalid(errors) => errors.iter().take(3).map(describe).collect(),
            error => vec![error.to_string()],
        }
    }
}

/// Fetches or builds the experiment that `route` names, applies the URL's setting overrides and validates it.
pub async fn load_experiment(route: &LabRoute) -> Result<LoadedExperiment, LoadError> {
    let compares_timeouts = route.experiment == cluster_timeouts::ID;
    let text = if route.experiment == CUSTOM_EXPERIMENT_ID {
        route.custom.to_document()?
    } else {
        let file = if compares_timeouts { cluster_timeouts::TEMPLATE_ID } else { &route.experiment };
        fetch_text_with_retry(&format!("lab/{file}.json")).await?
    };
    let mut json = content::parse_json(&text)?;
    if compares_timeouts {
        cluster_timeouts::clear_cluster(&mut json);
    }
    for (path, value) in &route.overrides {
        let not_json = |_| LoadError::OverrideValue { path: aliases::standard_path(path), value: value.clone() };
        field_path::set(&mut json, &document_path(path), &parser::parse(value).map_err(not_json)?)?;
    }
    load_all_protocols().await.map_err(|ChunkLoadError| LoadError::Chunk)?;
    if compares_timeouts {
        cluster_timeouts::fit_to_cluster(&mut json);
    }
    let document = json_pretty::format_document(&json);
    let mut experiment = experiment_from_json(&json).map_err(LoadError::Invalid)?;
    let display = &mut experiment.display;
    let is_published = display.references.iter().any(|it| matches!(it.points, ReferencePoints::Inline(_)));
    if is_published && !route.overrides.is_empty() {
        // The published results, and the text about them, apply only to the original settings.
        display.references.clear();
        display.notes.clear();
        experiment.description.clear();
    }
    let measured = fetch_measurements(&experiment.display).await?;
    Ok(LoadedExperiment { id: route.experiment.clone(), document, json, experiment, measured })
}

/// Formats an error without its line number, because the user never sees the generated file.
fn describe(error: &DocumentError) -> String {
    format!("{}: {}", aliases::standard_path(error.path.trim_start_matches("base.")), error.message)
}
