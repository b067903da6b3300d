//! Starts web workers, sends them tasks, decodes their replies and terminates them.

use super::task::js_object;
use crate::ui::browser::loading::{catalogs, retry};
use crate::ui::browser::scope::{LatestTask, Scope};
use js_sys::{Float64Array, Reflect};
use leptos::prelude::*;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};

const MAX_WORKERS: usize = 8;

/// One worker per core, within a limit.
pub fn default_size() -> usize {
    (window().navigator().hardware_concurrency() as usize).clamp(1, MAX_WORKERS)
}

/// A message from a worker. `J` identifies the caller's jobs.
pub enum WorkerEvent<J> {
    /// The worker has loaded the app. A task that was sent earlier starts now.
    Ready,
    Progress(f64),
    Done(J, Output),
    /// The task failed. Holds the worker's description of the error.
    Failed(String),
    /// The worker couldn't download the app or a chunk, as after a redeploy. The pool has stopped.
    LoadFailed,
    /// The worker's script couldn't run, as on a `file:` URL or without a connection. The pool has stopped.
    Unavailable,
}

/// The result of a task. Each kind of task returns either text or numbers.
pub struct Output {
    pub text: String,
    pub numbers: Vec<f64>,
    /// How long it took to compute the numbers.
    pub elapsed_ms: f64,
}

pub enum SpawnError {
    Unsupported,
    /// The page's startup script tag lacks the URL of the module that workers must load.
    NoModule,
}

/// Terminates its worker when dropped. No event arrives after that.
struct WorkerHandle {
    worker: Worker,
    _listener: Closure<dyn Fn(MessageEvent)>,
}

impl Drop for WorkerHandle {
    fn drop(&mut self) {
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

struct Member<J> {
    handle: WorkerHandle,
    current_job: Option<J>,
}

/// Web workers that run one job at a time each. They belong to the owner that created the pool: its listener runs under
/// that owner, and they are terminated when it ends.
#[derive(Clone, Copy)]
pub struct WorkerPool<J> {
    scope: Scope,
    /// `None` for a worker that has been terminated.
    members: StoredValue<Vec<Option<Member<J>>>, LocalStorage>,
    retry_offer: LatestTask,
}

impl<J: 'static> Default for WorkerPool<J> {
    fn default() -> Self {
        let members = StoredValue::new_local(Vec::new());
        WorkerPool { scope: Scope::current(), members, retry_offer: LatestTask::default() }
    }
}

impl<J: Copy + 'static> WorkerPool<J> {
    /// Starts `size` workers in place of any earlier ones. `listener` receives each event with the index of its worker.
    pub fn start(self, size: usize, listener: impl Fn(usize, WorkerEvent<J>) + 'static) -> Result<(), SpawnError> {
        self.stop();
        let listener = Rc::new(listener);
        let mut members = Vec::new();
        for index in 0..size {
            let listener = Rc::clone(&listener);
            let handle = spawn(Box::new(move |message| {
                self.scope.run(|| listener(index, self.receive(index, &message)));
            }))?;
            members.push(Some(Member { handle, current_job: None }));
        }
        self.members.set_value(members);
        Ok(())
    }

    /// Terminates the workers.
    pub fn stop(self) {
        self.retry_offer.cancel();
        self.members.set_value(Vec::new());
    }

    /// Shows the notice for a failed download until the pool is next started or stopped. Retry calls `restart`.
    pub fn offer_retry(self, restart: impl FnOnce() + 'static) {
        self.retry_offer.start(async move {
            if retry::ask().await {
                restart();
            }
        });
    }

    /// The number of workers that were started, or zero if the pool has stopped.
    pub fn size(self) -> usize {
        self.members.with_value(Vec::len)
    }

    pub fn is_idle(self, index: usize) -> bool {
        matches!(self.members.read_value().get(index), Some(Some(Member { current_job: None, .. })))
    }

    /// Sends `task` to the worker at `index` if it is idle. Returns whether it did.
    pub fn send(self, index: usize, job: J, task: &JsValue) -> bool {
        let mut members = self.members.write_value();
        let Some(Some(member)) = members.get_mut(index) else { return false };
        if member.current_job.is_some() || member.handle.worker.post_message(task).is_err() {
            return false;
        }
        member.current_job = Some(job);
        true
    }

    /// Terminates every worker except the one at `index`.
    pub fn keep_only(self, index: usize) {
        for (_, member) in self.members.write_value().iter_mut().enumerate().filter(|&(other, _)| other != index) {
            *member = None;
        }
    }

    fn receive(self, index: usize, message: &MessageEvent) -> WorkerEvent<J> {
        let event = match &mut self.members.write_value()[index] {
            Some(member) if message.type_() == "message" => decode(&message.data(), &mut member.current_job),
            _ => WorkerEvent::Unavailable,
        };
        // A worker remembers a failed import, so only a new one can try again.
        if matches!(event, WorkerEvent::LoadFailed | WorkerEvent::Unavailable) {
            self.stop();
        }
        event
    }
}

/// Decodes a message from `assets/lab-worker.js`. A result or an error ends the current job.
fn decode<J>(data: &JsValue, current_job: &mut Option<J>) -> WorkerEvent<J> {
    let field = |name: &str| Reflect::get(data, &name.into()).unwrap_or_default();
    if let Some(progress) = field("part").as_f64() {
        return WorkerEvent::Progress(progress);
    }
    if field("loadFailed").is_truthy() {
        return WorkerEvent::LoadFailed;
    }
    if let Some(error) = field("error").as_string() {
        *current_job = None;
        return WorkerEvent::Failed(error);
    }
    let job = if field("ready").is_truthy() { None } else { current_job.take() };
    let Some(job) = job else { return WorkerEvent::Ready };
    let output = Output {
        text: field("text").as_string().unwrap_or_default(),
        numbers: field("readings").dyn_ref().map(Float64Array::to_vec).unwrap_or_default(),
        elapsed_ms: field("took").as_f64().unwrap_or(0.0),
    };
    WorkerEvent::Done(job, output)
}

/// Starts a worker and sends it the app's compiled module. `listener` receives its `message` and `error` events.
fn spawn(listener: Box<dyn Fn(MessageEvent)>) -> Result<WorkerHandle, SpawnError> {
    let unsupported = |_| SpawnError::Unsupported;
    let script = module_script_url().ok_or(SpawnError::NoModule)?;
    let options = WorkerOptions::new();
    options.set_type(WorkerType::Module);
    options.set_name(&catalogs::folder());
    let worker = Worker::new_with_options("lab-worker.js", &options).map_err(unsupported)?;
    let listener = Closure::<dyn Fn(MessageEvent)>::new(listener);
    worker.set_onmessage(Some(listener.as_ref().unchecked_ref()));
    worker.set_onerror(Some(listener.as_ref().unchecked_ref()));
    let handle = WorkerHandle { worker, _listener: listener };
    let module = js_object(&[("script", script.into()), ("module", wasm_bindgen::module())]);
    handle.worker.post_message(&module).map_err(unsupported)?;
    Ok(handle)
}

/// The URL of the module's JavaScript glue, which the build writes into the startup script's tag.
fn module_script_url() -> Option<String> {
    let tag = document().query_selector("script[data-module]").ok()??;
    let name = tag.get_attribute("data-module")?;
    let base = document().base_uri().ok()??;
    Some(web_sys::Url::new_with_base(&name, &base).ok()?.href())
}
