//! Validates and renders scenarios while a documentation site is being built. Only Node.js loads this chunk
//! (`npm/engine.mjs`), so it must not use the DOM.

use crate::ui::browser::loading::chunk_macro::chunk;
use conclave_learn::content::parse_content;
use conclave_learn::lesson::walkthrough::Walkthrough;
use conclave_output::embed::{record_opening, run_site_job};
use js_sys::{Reflect, Uint8Array};
use serde::Serialize;
use std::error::Error;
use wasm_bindgen::prelude::*;

chunk! { markdown:
    /// Runs `task.job`, which is JSON, on the bytes in `task.scenario`. Returns the outcome as JSON.
    /// Conclave's own static pages (`scripts/pages`) also pass `task.walkthrough`, to get its steps, and the release
    /// build passes `task.opening`.
    pub fn render_scenario(task: JsValue) -> Result<JsValue, JsValue> {
        conclave_render::picture::register_values();
        run_task(&task)
    }
}

fn run_task(task: &JsValue) -> Result<JsValue, JsValue> {
    if let Some(walkthrough) = Reflect::get(task, &"walkthrough".into())?.as_string() {
        return Ok(steps_as_json(&walkthrough).map_err(|error| error.to_string())?.into());
    }
    if let Some(job) = Reflect::get(task, &"opening".into())?.as_string() {
        return Ok(opening_as_json(&job).map_err(|error| error.to_string())?.into());
    }
    let scenario = Uint8Array::new(&Reflect::get(task, &"scenario".into())?).to_vec();
    let job = Reflect::get(task, &"job".into())?.as_string().unwrap_or_default();
    Ok(run_site_job(&job, scenario).map_err(|error| error.to_string())?.into())
}

fn opening_as_json(job: &str) -> Result<String, Box<dyn Error>> {
    Ok(serde_json::to_string(&record_opening(&serde_json::from_str(job)?)?)?)
}

#[derive(Serialize)]
struct Step<'a> {
    micros: u64,
    title: &'a str,
    caption: &'a str,
}

/// Plays a walkthrough, and lists its steps with their placeholders filled in.
fn steps_as_json(walkthrough: &str) -> Result<String, Box<dyn Error>> {
    let stops = parse_content::<Walkthrough>(walkthrough)?.resolve_stops()?;
    let steps = stops.iter().map(|stop| Step { micros: stop.at, title: &stop.title, caption: &stop.caption });
    Ok(serde_json::to_string(&steps.collect::<Vec<_>>())?)
}
