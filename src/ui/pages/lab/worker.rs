//! The worker side of the lab. It caches the parsed experiment and its trial runners between jobs.

use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::loading::chunk_macro::chunk;
use conclave_engine::lab::{CENSORED, Experiment, NOT_STARTED, TrialRunner, run_seeds};
use conclave_formats::document::parse_experiment;
use conclave_text::t;
use js_sys::{Float64Array, Reflect};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;

struct WorkerState {
    document: String,
    experiment: Experiment,
    runners: Vec<Option<TrialRunner>>,
}

thread_local! {
    static STATE: RefCell<Option<WorkerState>> = const { RefCell::new(None) };
}

/// Encodes `CENSORED` (the trial hit its time limit) as a JavaScript number, the form in which workers send results.
/// The next constant does the same for `NOT_STARTED`.
pub const CENSORED_SENTINEL: f64 = -1.0;
pub const NOT_STARTED_SENTINEL: f64 = -2.0;

chunk! { lab: pub fn run_lab_job(task: JsValue) -> Result<JsValue, JsValue> { run_task(&task) } }

/// Runs `task.count` trials of the configuration at index `task.case`, starting at seed `task.first`. Returns one row
/// of metrics per seed, flattened into a `Float64Array`.
fn run_task(task: &JsValue) -> Result<JsValue, JsValue> {
    let field = |name: &str| Reflect::get(task, &name.into()).unwrap_or_default();
    let number = |name: &str| field(name).as_f64().unwrap_or(0.0);
    let document = field("document").as_string().unwrap_or_default();
    let values = run_trials(document, number("case") as usize, number("first") as u64, number("count") as u64)?;
    Ok(Float64Array::from(values.as_slice()).into())
}

fn run_trials(document: String, case: usize, first_seed: u64, count: u64) -> Result<Vec<f64>, ErrorMessage> {
    STATE.with_borrow_mut(|state| {
        if state.as_ref().is_none_or(|state| state.document != document) {
            *state = Some(WorkerState::new(document)?);
        }
        let Some(state) = state else { return Ok(Vec::new()) };
        let runner = match state.runners.get_mut(case).ok_or(t!("lab-error-no-case"))? {
            Some(runner) => runner,
            slot => slot.insert(TrialRunner::for_metrics(&state.experiment.cases[case], &state.experiment.metrics)?),
        };
        let values = run_seeds(runner, &state.experiment, first_seed, count);
        Ok(values.into_iter().map(encode_value).collect())
    })
}

impl WorkerState {
    fn new(document: String) -> Result<WorkerState, ErrorMessage> {
        let experiment = parse_experiment(&document)?;
        let runners = experiment.cases.iter().map(|_| None).collect();
        Ok(WorkerState { document, experiment, runners })
    }
}

fn encode_value(value: u64) -> f64 {
    match value {
        CENSORED => CENSORED_SENTINEL,
        NOT_STARTED => NOT_STARTED_SENTINEL,
        value => value as f64,
    }
}

/// Decodes a metric value that a worker sent as a JavaScript number.
pub fn decode_value(number: f64) -> u64 {
    match number {
        CENSORED_SENTINEL => CENSORED,
        NOT_STARTED_SENTINEL => NOT_STARTED,
        number => number as u64,
    }
}
