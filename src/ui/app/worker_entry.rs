//! The entry point for web workers, each of which runs its own instance of the app. See `assets/lab-worker.js`.
//! The npm package calls it from Node.js as well.

use super::site_build::render_scenario;
use crate::ui::browser::loading::catalogs;
use crate::ui::browser::loading::protocols::load_all_protocols;
use crate::ui::browser::workers::task::TaskKind;
use crate::ui::features::counterexamples::worker::run_search_round;
use crate::ui::features::log_import::worker_task::run_log_task;
use crate::ui::pages::lab::worker::run_lab_job;
use conclave_text::t;
use js_sys::Function;
use wasm_bindgen::prelude::*;

/// The web worker's entry point. Runs `task` and reports progress to the callback `tell`.
///
/// # Errors
///
/// Returns a one-sentence explanation if the task is invalid.
#[wasm_bindgen]
pub async fn work(task: JsValue, tell: Function) -> Result<JsValue, JsValue> {
    catalogs::load_startup().await.map_err(|_| "the text catalogs could not be loaded")?;
    let kind = TaskKind::of(&task);
    let result = if kind == Some(TaskKind::Logs) {
        run_log_task(task, tell).await
    } else {
        // An experiment or a scenario file may name any protocol.
        match load_all_protocols().await.map(|()| kind) {
            Ok(Some(TaskKind::Search | TaskKind::Script)) => run_search_round(task, tell).await,
            Ok(Some(TaskKind::Site)) => render_scenario(task).await,
            Ok(_) => run_lab_job(task).await,
            Err(error) => Err(error),
        }
    };
    result.unwrap_or_else(|_| Err(t!("notice-load-failed").into()))
}
