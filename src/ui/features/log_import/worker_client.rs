//! Sends logs to a web worker, so that the page stays responsive while they are parsed.

use super::worker_task::run_log_task;
use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::loading::retry;
use crate::ui::browser::scope::js_callback;
use crate::ui::browser::workers::pool::{WorkerEvent, WorkerPool};
use crate::ui::browser::workers::task::TaskKind;
use conclave_text::t;
use futures_channel::oneshot;
use js_sys::Array;
use leptos::prelude::*;
use std::rc::Rc;
use wasm_bindgen::JsValue;

struct Request {
    task: JsValue,
    on_progress: Rc<dyn Fn(f64)>,
    /// Receives the event that ends the request.
    reply: oneshot::Sender<WorkerEvent<Job>>,
}

#[derive(Clone, Copy)]
enum Job {
    /// An empty task, which makes the worker download the parser.
    WarmUp,
    Parse,
}

/// Parses one input at a time. Each input gets its own worker, whose memory is freed afterward.
#[derive(Clone, Copy, Default)]
pub struct LogParser {
    pool: WorkerPool<Job>,
    request: StoredValue<Option<Request>, LocalStorage>,
}

impl LogParser {
    /// Starts a worker early, so that its code is loaded by the time the user provides logs.
    pub fn warm_up(self) {
        self.ensure_worker();
        self.pool.send(0, Job::WarmUp, &TaskKind::Logs.with(&[("logs", Array::new().into())]));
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
            let (reply, last_event) = oneshot::channel();
            self.submit(Request { task: task.clone(), on_progress: Rc::clone(&on_progress), reply });
            match last_event.await {
                Ok(WorkerEvent::Done(_, output)) => return Ok(output.text),
                Ok(WorkerEvent::Failed(error)) => return Err(ErrorMessage(error)),
                Ok(WorkerEvent::LoadFailed) => {}
                _ => return parse_on_main_thread(task).await,
            }
            if !retry::ask().await {
                return Err(t!("notice-load-failed").into());
            }
        }
    }

    /// Terminates the worker. Cancel any task that awaits `parse` first.
    pub fn stop(self) {
        self.pool.stop();
        self.request.set_value(None);
    }

    fn ensure_worker(self) {
        if self.pool.size() == 0 {
            // Without a worker, `send_request` fails.
            let _ = self.pool.start(1, move |_, event| self.on_event(event));
        }
    }

    fn submit(self, request: Request) {
        if self.request.with_value(Option::is_some) {
            self.stop();
        }
        self.ensure_worker();
        self.request.set_value(Some(request));
        // A worker that is still warming up gets the request afterward.
        if self.pool.size() == 0 || self.pool.is_idle(0) {
            self.send_request();
        }
    }

    fn send_request(self) {
        if self.request.read_value().as_ref().is_some_and(|request| !self.pool.send(0, Job::Parse, &request.task)) {
            self.finish(WorkerEvent::Unavailable);
        }
    }

    fn finish(self, event: WorkerEvent<Job>) {
        self.pool.stop();
        if let Some(request) = self.request.write_value().take() {
            let _ = request.reply.send(event);
        }
    }

    fn on_event(self, event: WorkerEvent<Job>) {
        match event {
            WorkerEvent::Ready => {}
            WorkerEvent::Progress(fraction) => {
                if let Some(request) = &*self.request.read_value() {
                    (request.on_progress)(fraction);
                }
            }
            WorkerEvent::Done(Job::WarmUp, _) => self.send_request(),
            event => self.finish(event),
        }
    }
}

async fn parse_on_main_thread(task: JsValue) -> Result<String, ErrorMessage> {
    let ignore_progress = js_callback(|_: JsValue| {});
    let result = run_log_task(task, ignore_progress).await.map_err(|_| t!("notice-load-failed"))?;
    let to_string = |value: JsValue| value.as_string().unwrap_or_default();
    result.map(to_string).map_err(to_string).map_err(ErrorMessage)
}
