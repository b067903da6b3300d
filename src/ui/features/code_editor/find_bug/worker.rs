//! The worker side of "Find my bug" and of a task's check.

use super::job::{Job, format_reply};
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::workers::task::TaskKind;
use crate::ui::features::code_editor::sandbox::allow_all_scripts;
use conclave_custom::bug_search::BugSearch;
use conclave_custom::course::{CheckOutcome, Finding, check_part};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_text::t;
use js_sys::Promise;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::future_to_promise;

/// Every search uses the same seed, so that the same code always gets the same result.
const SEED: u64 = 1;

/// If `message` is a job for a script, starts it and returns a promise of the reply.
pub fn start_job(message: &JsValue) -> Option<Promise> {
    let message = (TaskKind::of(message) == Some(TaskKind::Script)).then(|| message.clone())?;
    Some(future_to_promise(async move {
        let promise = load_and_run(message).await.map_err(|_| t!("notice-load-failed"))?;
        Ok(promise.into())
    }))
}

chunk! { custom:
    fn load_and_run(message: JsValue) -> Promise {
        future_to_promise(async move {
            allow_all_scripts().await.map_err(|_| t!("notice-load-failed"))?;
            Ok(format_reply(&run(&message).ok_or(t!("unmet-not-loaded"))?).into())
        })
    }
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
