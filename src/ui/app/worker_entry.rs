//! The entry point for web workers, each of which runs its own instance of the app. See `assets/lab-worker.js`.
//! The npm package calls it from Node.js as well.

use super::site_build::render_scenario;
use crate::ui::browser::loading::catalogs;
use crate::ui::browser::loading::chunk_macro::ChunkLoadError;
use crate::ui::browser::loading::protocols::load_all_protocols;
use crate::ui::browser::workers::task::TaskKind;
use crate::ui::features::code_editor::run_script_job;
use crate::ui::features::counterexamples::worker::run_search_round;
use crate::ui::features::log_import::worker_task::run_log_task;
use crate::ui::features::share::{background, run_figure_job, run_image_job};
use crate::ui::pages::lab::worker::run_lab_job;
use js_sys::Function;
use wasm_bindgen::prelude::*;

/// The web worker's entry point. Runs `task` and reports progress to the callback `tell`.
///
/// # Errors
///
/// Returns an explanation if the task is invalid, or an `Error` named `ChunkLoadError` if a download failed.
#[wasm_bindgen]
pub async fn work(task: JsValue, tell: Function) -> Result<JsValue, JsValue> {
    dispatch(task, tell).await.unwrap_or_else(|ChunkLoadError| {
        // The page words the notice, because the catalogs may be what failed to load.
        let error = js_sys::Error::new("part of the app could not be loaded");
        error.set_name("ChunkLoadError");
        Err(error.into())
    })
}

async fn dispatch(task: JsValue, tell: Function) -> Result<Result<JsValue, JsValue>, ChunkLoadError> {
    catalogs::load_startup().await?;
    let kind = TaskKind::of(&task).unwrap_or(TaskKind::Trials);
    match kind {
        TaskKind::Logs => {}
        TaskKind::Image | TaskKind::Figure => background::load_engine(&task).await?,
        // An experiment or a scenario file may name any protocol.
        _ => load_all_protocols().await?,
    }
    match kind {
        TaskKind::Trials => run_lab_job(task).await,
        TaskKind::Search => run_search_round(task, tell).await,
        TaskKind::Script => run_script_job(task).await?.await,
        TaskKind::Logs => run_log_task(task, tell).await,
        TaskKind::Image => run_image_job(task).await,
        TaskKind::Figure => run_figure_job(task).await,
        TaskKind::Site => render_scenario(task).await,
    }
}
