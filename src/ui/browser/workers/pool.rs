//! Starts web workers, sends them tasks, decodes their replies and terminates them.

use super::task::js_object;
use crate::ui::browser::loading::catalogs;
use js_sys::{Float64Array, Reflect};
use leptos::prelude::{document, window};
use std::cell::RefCell;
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
    /// The task failed, or the worker couldn't load the app. Holds the worker's description of the error.
    Failed(Option<J>, String),
    /// The worker's script couldn't run, as on a `file:` URL or without a connection.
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
struct WorkerHandle(Worker);

impl Drop for WorkerHandle {
    fn drop(&mut self) {
        self.0.set_onmessage(None);
        self.0.set_onerror(None);
        self.0.terminate();
    }
}

struct Member<J> {
    worker: WorkerHandle,
    current_job: Rc<RefCell<Option<J>>>,
}

/// Web workers that run one job at a time each. Dropping the pool terminates them, which its listener may do too.
pub struct WorkerPool<J> {
    /// `None` for a worker that has been terminated.
    members: Vec<Option<Member<J>>>,
}

impl<J: 'static> WorkerPool<J> {
    /// Starts `size` workers. `listener` receives each event with the index of its worker.
    pub fn start(size: usize, listener: impl Fn(usize, WorkerEvent<J>) + 'static) -> Result<Self, SpawnError> {
        let listener = Rc::new(listener);
        let start_member = |index: usize| -> Result<_, SpawnError> {
            let current_job = Rc::new(RefCell::new(None));
            let (on_message, on_error, job) = (Rc::clone(&listener), Rc::clone(&listener), Rc::clone(&current_job));
            let worker = spawn(
                Box::new(move |message: MessageEvent| on_message(index, decode(&message.data(), &job))),
                Box::new(move || on_error(index, WorkerEvent::Unavailable)),
            )?;
            Ok(Some(Member { worker, current_job }))
        };
        Ok(WorkerPool { members: (0..size).map(start_member).collect::<Result<_, SpawnError>>()? })
    }

    pub fn size(&self) -> usize {
        self.members.len()
    }

    fn idle_member(&self, index: usize) -> Option<&Member<J>> {
        self.members.get(index)?.as_ref().filter(|member| member.current_job.borrow().is_none())
    }

    pub fn is_idle(&self, index: usize) -> bool {
        self.idle_member(index).is_some()
    }

    /// Sends `task` to the worker at `index` if it is idle. Returns whether it did.
    pub fn send(&self, index: usize, job: J, task: &JsValue) -> bool {
        let member = self.idle_member(index).filter(|member| member.worker.0.post_message(task).is_ok());
        member.map(|member| member.current_job.replace(Some(job))).is_some()
    }

    /// Terminates every worker except the one at `index`.
    pub fn keep_only(&mut self, index: usize) {
        for (_, member) in self.members.iter_mut().enumerate().filter(|&(other, _)| other != index) {
            *member = None;
        }
    }
}

/// Decodes a message from `assets/lab-worker.js`. A result or an error ends the current job.
fn decode<J>(data: &JsValue, current_job: &RefCell<Option<J>>) -> WorkerEvent<J> {
    let field = |name: &str| Reflect::get(data, &name.into()).unwrap_or_default();
    if let Some(progress) = field("part").as_f64() {
        return WorkerEvent::Progress(progress);
    }
    if let Some(error) = field("error").as_string() {
        return WorkerEvent::Failed(current_job.take(), error);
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

/// Starts a worker and sends it the app's compiled module.
fn spawn(on_message: Box<dyn Fn(MessageEvent)>, on_error: Box<dyn Fn()>) -> Result<WorkerHandle, SpawnError> {
    let unsupported = |_| SpawnError::Unsupported;
    let script = module_script_url().ok_or(SpawnError::NoModule)?;
    let options = WorkerOptions::new();
    options.set_type(WorkerType::Module);
    options.set_name(&catalogs::folder());
    let worker = WorkerHandle(Worker::new_with_options("lab-worker.js", &options).map_err(unsupported)?);
    worker.0.set_onmessage(Some(Closure::<dyn Fn(MessageEvent)>::new(on_message).into_js_value().unchecked_ref()));
    worker.0.set_onerror(Some(Closure::<dyn Fn()>::new(on_error).into_js_value().unchecked_ref()));
    let module = js_object(&[("script", script.into()), ("module", wasm_bindgen::module())]);
    worker.0.post_message(&module).map_err(unsupported)?;
    Ok(worker)
}

/// The URL of the module's JavaScript glue, which the build writes into the startup script's tag.
fn module_script_url() -> Option<String> {
    let tag = document().query_selector("script[data-module]").ok()??;
    let name = tag.get_attribute("data-module")?;
    let base = document().base_uri().ok()??;
    Some(web_sys::Url::new_with_base(&name, &base).ok()?.href())
}
