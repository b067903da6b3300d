//! Runs one task at a time in a single web worker.

use super::pool::{WorkerEvent, WorkerPool};
use futures_channel::oneshot;
use leptos::prelude::*;
use std::rc::Rc;
use wasm_bindgen::JsValue;

struct Request {
    task: JsValue,
    on_progress: Rc<dyn Fn(f64)>,
    reply: oneshot::Sender<Result<String, TaskError>>,
}

#[derive(Clone, Copy)]
enum Job {
    WarmUp,
    Request,
}

pub enum TaskError {
    /// Holds the worker's description of the error.
    Failed(String),
    LoadFailed,
    NoWorker,
}

/// Its worker starts with the first task, and ends with the owner that created the runner.
#[derive(Clone, Copy, Default)]
pub struct TaskRunner {
    pool: WorkerPool<Job>,
    request: StoredValue<Option<Request>, LocalStorage>,
}

impl TaskRunner {
    /// Starts the worker early. `empty_task` makes it download the code for the real one.
    pub fn warm_up(self, empty_task: &JsValue) {
        self.ensure_worker();
        self.pool.send(0, Job::WarmUp, empty_task);
    }

    /// Runs `task` in place of any unfinished one, and returns its text.
    pub async fn run(self, task: JsValue, on_progress: Rc<dyn Fn(f64)>) -> Result<String, TaskError> {
        self.cancel();
        self.ensure_worker();
        let (reply, outcome) = oneshot::channel();
        self.request.set_value(Some(Request { task, on_progress, reply }));
        // A worker that is still warming up gets the request afterward.
        if self.pool.size() == 0 || self.pool.is_idle(0) {
            self.send_request();
        }
        outcome.await.unwrap_or(Err(TaskError::NoWorker))
    }

    /// Terminates the worker if it has an unfinished task. Cancel whatever awaits that task first.
    pub fn cancel(self) {
        if self.request.with_value(Option::is_some) {
            self.stop();
        }
    }

    /// Like `cancel`, but also terminates an idle worker.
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

    fn send_request(self) {
        if self.request.read_value().as_ref().is_some_and(|request| !self.pool.send(0, Job::Request, &request.task)) {
            self.finish(Err(TaskError::NoWorker));
        }
    }

    fn finish(self, outcome: Result<String, TaskError>) {
        // After a panic, the worker's state is unknown.
        if outcome.is_err() {
            self.pool.stop();
        }
        if let Some(request) = self.request.write_value().take() {
            let _ = request.reply.send(outcome);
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
            WorkerEvent::Done(Job::Request, output) => self.finish(Ok(output.text)),
            WorkerEvent::Failed(error) => self.finish(Err(TaskError::Failed(error))),
            WorkerEvent::LoadFailed => self.finish(Err(TaskError::LoadFailed)),
            WorkerEvent::Unavailable => self.finish(Err(TaskError::NoWorker)),
        }
    }
}
