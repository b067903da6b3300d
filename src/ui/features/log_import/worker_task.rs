//! The log parsing task that runs in a web worker.

use crate::ui::browser::loading::chunk_macro::chunk;
use conclave_logs::pipeline::{LogError, LogFile, render_annotated_trace};
use conclave_logs::replay::ObservedRun;
use js_sys::{Array, Function, Reflect, Uint8Array};
use wasm_bindgen::prelude::*;

chunk! { logs:
    pub fn run_log_task(task: JsValue, on_progress: Function) -> Result<JsValue, JsValue> {
        handle_task(&task, &on_progress)
    }
}

/// Parses `task.logs`, which alternates file names and byte arrays, and analyzes the group `task.group`, if given.
/// Returns a trace with its summary, or an empty string if there are no files.
fn handle_task(task: &JsValue, on_progress: &Function) -> Result<JsValue, JsValue> {
    let files: Array = Reflect::get(task, &"logs".into())?.unchecked_into();
    if files.length() == 0 {
        return Ok("".into());
    }
    let group = Reflect::get(task, &"group".into())?.as_string();
    logs_to_trace(&files, group.as_deref(), on_progress).map(JsValue::from).map_err(|error| error.to_string().into())
}

fn logs_to_trace(files: &Array, group: Option<&str>, on_progress: &Function) -> Result<String, LogError> {
    let contents: Vec<(String, Vec<u8>)> = (0..files.length() / 2)
        .map(|index| {
            let name = files.get(2 * index).as_string().unwrap_or_default();
            (name, Uint8Array::new(&files.get(2 * index + 1)).to_vec())
        })
        .collect();
    // An exported trace needs no further parsing.
    if let [(_, bytes)] = contents.as_slice()
        && (bytes.starts_with(b"{\"at_us\"") || bytes.starts_with(b"{\"kind\""))
        && let Ok(text) = std::str::from_utf8(bytes)
        && ObservedRun::parse(text).is_some()
    {
        return Ok(text.into());
    }
    let files: Vec<LogFile> = contents.iter().map(|(name, bytes)| LogFile { name, bytes }).collect();
    let now = (js_sys::Date::now() * 1000.0) as i64;
    render_annotated_trace(&files, now, group, &mut |read, total| {
        let progress = read as f64 / total.max(1) as f64;
        let _ = on_progress.call1(&JsValue::NULL, &progress.min(1.0).into());
    })
}
