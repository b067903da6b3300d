//! Sends logs to a web worker, so that the page stays responsive while they are parsed.

use super::worker_task::run_log_task;
use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::loading::retry;
use crate::ui::browser::scope::js_callback;
use crate::ui::browser::workers::runner::{TaskError, TaskRunner};
use crate::ui::browser::workers::task::TaskKind;
use conclave_text::t;
use js_sys::Array;
use std::rc::Rc;
use wasm_bindgen::JsValue;

/// Parses one input at a time. Each input gets its own worker, whose memory is freed afterward.
#[derive(Clone, Copy, Default)]
pub struct LogParser(TaskRunner);

impl LogParser {
    /// Starts a worker early, so that its code is loaded by the time the user provides logs.
    pub fn warm_up(self) {
        self.0.warm_up(&TaskKind::Logs.with(&[("logs", Array::new().into())]));
    }

    /// Parses logs in a worker, or on the main thread if none can start, and returns their trace. `entries` alternates
    /// file names and byte arrays. `group` selects one of several groups in the input instead of the most active one.
    /// `on_progress` receives the fraction parsed so far.
    pub async fn parse(
        self,
        entries: Array,
        group: Option<String>,
        on_progress: Rc<dyn Fn(f64)>,
    ) -> Result<String, ErrorMessage> {
        let task = TaskKind::Logs.with(&[("logs", entries.into()), ("group", group.into())]);
        loop {
            let outcome = self.0.run(task.clone(), Rc::clone(&on_progress)).await;
            self.stop();
            match outcome {
                Ok(trace) => return Ok(trace),
                Err(TaskError::Failed(error)) => return Err(ErrorMessage(error)),
                Err(TaskError::LoadFailed) => {}
                Err(TaskError::NoWorker) => return parse_on_main_thread(task).await,
            }
            if !retry::ask().await {
                return Err(t!("notice-load-failed").into());
            }
        }
    }

    /// Terminates the worker. Cancel any task that awaits `parse` first.
    pub fn stop(self) {
        self.0.stop();
    }
}

async fn parse_on_main_thread(task: JsValue) -> Result<String, ErrorMessage> {
    let ignore_progress = js_callback(|_: JsValue| {});
    let result = run_log_task(task, ignore_progress).await.map_err(|_| t!("notice-load-failed"))?;
    let to_string = |value: JsValue| value.as_string().unwrap_or_default();
    result.map(to_string).map_err(to_string).map_err(ErrorMessage)
}
