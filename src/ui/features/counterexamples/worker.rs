//! The worker side of a search. It runs one round, minimizes any counterexample and finds its turning point.

use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::loading::chunk_macro::chunk;
use conclave_engine::playback::Recording;
use conclave_engine::search::Search;
use conclave_engine::search::turning_point::estimate_likelihoods;
use conclave_formats::counterexample::preferred_goal;
use conclave_formats::document::{format_scenario_json, parse_scenario, parse_search_faults, parse_search_goal};
use js_sys::{Date, Function, Reflect};
use std::cell::Cell;
use std::fmt::Write;
use wasm_bindgen::prelude::*;

const PROGRESS_INTERVAL_MS: f64 = 200.0;
/// The number of runs that the search tries between calls to its progress callback.
const RUNS_PER_CALLBACK: f64 = 64.0;
/// Reported instead of a run count when a counterexample has been found.
pub const FOUND_SENTINEL: f64 = -1.0;

chunk! { search:
    pub fn run_search_round(task: JsValue, on_progress: Function) -> Result<JsValue, JsValue> {
        run_round(&task, &on_progress).map_err(JsValue::from)
    }
}

/// Runs one round of the counterexample search. Returns an empty string if it finds nothing, or else a line of numbers
/// followed by a scenario file.
///
/// The line holds the time at which the goal is reached, then pairs of a time and how many rollouts (random
/// continuations without further faults) from that time reach the goal.
fn run_round(task: &JsValue, on_progress: &Function) -> Result<JsValue, ErrorMessage> {
    let field = |name: &str| Reflect::get(task, &name.into()).unwrap_or_default();
    let text = |name: &str| field(name).as_string().unwrap_or_default();
    let number = |name: &str| field(name).as_f64().unwrap_or(0.0) as u64;
    let scenario = parse_scenario(&text("document"))?.scenario;
    let goal = parse_search_goal(&text("search")).map_err(|error| ErrorMessage(error.to_string()))?;
    let faults = match text("faults").as_str() {
        "" => Vec::new(),
        list => parse_search_faults(&format!("faults: [{list}]"))?,
    };
    let report = |number: f64| drop(on_progress.call1(&JsValue::NULL, &number.into()));
    let (tried, reported_at) = (Cell::new(0.0), Cell::new(Date::now()));
    let should_continue = || {
        tried.set(tried.get() + RUNS_PER_CALLBACK);
        if Date::now() - reported_at.get() > PROGRESS_INTERVAL_MS {
            reported_at.set(Date::now());
            report(tried.take());
        }
        true
    };
    let preferred = preferred_goal(&scenario, goal);
    let search = Search::new(scenario, goal, faults, number("seed")).preferring(preferred);
    let Some(counterexample) = search.round(number("round"), &should_continue) else { return Ok("".into()) };
    report(FOUND_SENTINEL);
    let goal = search.goal_reached_by(&counterexample);
    let (minimized, at) = search.minimize(counterexample);
    let mut reply = at.to_string();
    for likelihood in estimate_likelihoods(&minimized, goal, at) {
        let _ = write!(reply, " {} {}", likelihood.at, likelihood.hits);
    }
    Ok(format!("{reply}\n{}", format_scenario_json(&Recording::new(minimized))).into())
}
