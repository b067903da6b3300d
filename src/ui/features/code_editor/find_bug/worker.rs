//! The worker side of "Find my bug" and of a task's check.

use super::job::{Job, format_reply};
use crate::ui::browser::loading::chunk_macro::{ChunkLoadError, chunk};
use crate::ui::browser::scope::BoxedFuture;
use crate::ui::features::code_editor::sandbox::allow_all_scripts;
use conclave_custom::bug_search::BugSearch;
use conclave_custom::course::{CheckOutcome, Finding, check_part};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_text::t;
use wasm_bindgen::JsValue;

/// Every search uses the same seed, so that the same code always gets the same result.
const SEED: u64 = 1;

chunk! { custom:
    /// Returns a future that loads the sandbox and runs the job in `message`.
    pub fn run_script_job(message: JsValue) -> BoxedFuture<Result<Result<JsValue, JsValue>, ChunkLoadError>> {
        Box::pin(load_and_run(message)) as BoxedFuture<_>
    }
}

async fn load_and_run(message: JsValue) -> Result<Result<JsValue, JsValue>, ChunkLoadError> {
    allow_all_scripts().await?;
    let Some(outcome) = run(&message) else { return Ok(Err(t!("unmet-not-loaded").into())) };
    Ok(Ok(format_reply(&outcome).into()))
}

fn run(message: &JsValue) -> Option<CheckOutcome> {
    let (job, code) = Job::from_message(message)?;
    let algorithm = Algorithm::with_code(&code);
    algorithm.load_code().ok()?;
    let search = BugSearch::new(algorithm, SEED);
    Some(match job {
        Job::Rerun(scenario) => CheckOutcome { runs: 1, finding: search.rerun(&scenario).map(Finding::from) },
        Job::Round(round) => search.round(round).into(),
        Job::Check(task, part) => check_part(task, &search, part),
    })
}
