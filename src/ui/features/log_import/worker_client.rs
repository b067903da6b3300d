//! Sends logs to a web worker, so that the page stays responsive while they are parsed.

use super::worker_task::run_log_task;
use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::workers::pool::{WorkerEvent, WorkerPool};
use crate::ui::browser::workers::task::TaskKind;
use conclave_text::t;
use js_sys::{Array, Function};
use leptos::task::spawn_local;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;

pub enum ParseUpdate {
    /// The worker is still parsing the logs. Holds the fraction of the input parsed so far (0 to 1).
    Progress(f64),
    /// Parsing ended. Holds the parsed events and their summary, serialized as text, or an error message.
    Done(Result<String, ErrorMessage>),
}

#[derive(Clone)]
struct Request {
    task: JsValue,
    listener: Rc<dyn Fn(ParseUpdate)>,
}

enum Job {
    /// An empty task, which makes the worker download the parser.
    WarmUp,
    Parse,
}

/// A worker for one request. It keeps itself alive until `stop`.
#[derive(Default)]
struct Parser {
    pool: RefCell<Option<WorkerPool<Job>>>,
    request: RefCell<Option<Request>>,
}

thread_local! {
    /// A parser that is started early, on the log viewer's start screen, so that it is ready to parse.
    static WARM_PARSER: RefCell<Option<Rc<Parser>>> = const { RefCell::new(None) };
}

/// Starts a worker early, so that its code is loaded by the time the user provides logs.
pub fn warm_up_worker() {
    stop_warm_worker();
    let parser = Parser::start();
    parser.send(Job::WarmUp, &TaskKind::Logs.with(&[("logs", Array::new().into())]));
    WARM_PARSER.set(Some(parser));
}

pub fn stop_warm_worker() {
    if let Some(parser) = WARM_PARSER.take() {
        parser.stop();
    }
}

/// Parses logs in a worker, or on the main thread if none can start. `entries` alternates file names and byte arrays.
/// `group` selects one of several groups in the input instead of the most active one.
pub fn parse_logs(entries: Array, group: Option<String>, listener: impl Fn(ParseUpdate) + 'static) {
    let task = TaskKind::Logs.with(&[("logs", entries.into()), ("group", group.into())]);
    let parser = WARM_PARSER.take().filter(|parser| parser.pool.borrow().is_some()).unwrap_or_else(Parser::start);
    parser.request.replace(Some(Request { task, listener: Rc::new(listener) }));
    // A worker that is still warming up gets the request afterward.
    if parser.pool.borrow().as_ref().is_none_or(|pool| pool.is_idle(0)) {
        parser.send_request();
    }
}

impl Parser {
    fn start() -> Rc<Parser> {
        let parser = Rc::<Parser>::default();
        let receiver = Rc::clone(&parser);
        parser.pool.replace(WorkerPool::start(1, move |_, event| receiver.on_event(event)).ok());
        parser
    }

    /// Terminates the worker, and returns the request if there is one.
    fn stop(&self) -> Option<Request> {
        self.pool.take();
        self.request.take()
    }

    fn send(&self, job: Job, task: &JsValue) -> bool {
        self.pool.borrow().as_ref().is_some_and(|pool| pool.send(0, job, task))
    }

    fn send_request(&self) {
        if self.request.borrow().as_ref().is_some_and(|request| !self.send(Job::Parse, &request.task)) {
            self.fall_back();
        }
    }

    fn fall_back(&self) {
        if let Some(request) = self.stop() {
            parse_on_main_thread(request);
        }
    }

    fn finish(&self, result: Result<String, ErrorMessage>) {
        if let Some(request) = self.stop() {
            (request.listener)(ParseUpdate::Done(result));
        }
    }

    fn on_event(&self, event: WorkerEvent<Job>) {
        match event {
            WorkerEvent::Ready => {}
            WorkerEvent::Progress(fraction) => {
                let request = self.request.borrow().clone();
                request.into_iter().for_each(|request| (request.listener)(ParseUpdate::Progress(fraction)));
            }
            WorkerEvent::Done(Job::WarmUp, _) | WorkerEvent::Failed(Some(Job::WarmUp), _) => self.send_request(),
            WorkerEvent::Done(Job::Parse, output) => self.finish(Ok(output.text)),
            WorkerEvent::Failed(_, error) => self.finish(Err(ErrorMessage(error))),
            WorkerEvent::Unavailable => self.fall_back(),
        }
    }
}

fn parse_on_main_thread(Request { task, listener }: Request) {
    spawn_local(async move {
        let result = run_log_task(task, Function::new_no_args(""))
            .await
            .unwrap_or_else(|_| Err(t!("notice-load-failed").into()));
        let to_string = |value: JsValue| value.as_string().unwrap_or_default();
        listener(ParseUpdate::Done(result.map(to_string).map_err(to_string).map_err(ErrorMessage)));
    });
}
