//! Runs the exports that replay a run in a web worker, so that the dialog responds meanwhile.
//!
//! The page runs a job itself if the worker can't, as in the offline file, or if the job needs the user's own code.

use crate::ui::browser::loading::chunk_macro::ChunkLoadError;
use crate::ui::browser::loading::protocols::{load_protocol, load_system};
use crate::ui::browser::scope::LatestTask;
use crate::ui::browser::workers::runner::TaskRunner;
use crate::ui::browser::workers::task::TaskKind;
use crate::ui::session::Session;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::is_system_loaded;
use conclave_text::t;
use js_sys::Reflect;
use leptos::prelude::*;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::rc::Rc;
use wasm_bindgen::JsValue;

pub(super) trait Job: Serialize + DeserializeOwned + 'static {
    const KIND: TaskKind;
    type Output: Serialize + DeserializeOwned;

    fn run(&self) -> Self::Output;
}

/// Runs one job at a time for the owner that created it. A new job, or the owner's end, cancels the previous one.
#[derive(Clone, Copy)]
pub(super) struct Background {
    session: Session,
    runner: TaskRunner,
    task: LatestTask,
}

impl Background {
    pub fn new(session: Session) -> Background {
        Background { session, runner: TaskRunner::default(), task: LatestTask::default() }
    }

    pub fn start<J: Job>(self, job: J, on_done: impl FnOnce(J::Output) + 'static) {
        self.task.start(async move {
            let reply = self.run_in_worker(J::KIND, serde_json::to_string(&job).unwrap_or_default()).await;
            on_done(reply.and_then(|json| serde_json::from_str(&json).ok()).unwrap_or_else(|| job.run()));
        });
    }

    pub fn cancel(self) {
        self.task.cancel();
        self.runner.cancel();
    }

    async fn run_in_worker(self, kind: TaskKind, json: String) -> Option<String> {
        let algorithm = self.session.setup().with_untracked(|setup| setup.algorithm());
        if algorithm.code().is_some() {
            return None;
        }
        let fields =
            [("json", json.into()), ("algorithm", algorithm.id().into()), ("system", is_system_loaded().into())];
        self.runner.run(kind.with(&fields), Rc::new(|_| {})).await.ok()
    }
}

/// In the worker, loads only what simulates the task's run. The page has already downloaded it.
pub async fn load_engine(task: &JsValue) -> Result<(), ChunkLoadError> {
    if field(task, "system").is_truthy() {
        load_system().await?;
    }
    let id = field(task, "algorithm").as_string().unwrap_or_default();
    load_protocol(Algorithm::by_id(&id).ok_or(ChunkLoadError)?).await
}

/// In the worker, runs the task's job.
pub(super) fn serve<J: Job>(task: &JsValue) -> Result<JsValue, JsValue> {
    conclave_render::picture::register_values();
    let json = field(task, "json").as_string().unwrap_or_default();
    let reply = serde_json::from_str::<J>(&json).and_then(|job| serde_json::to_string(&job.run()));
    reply.map(JsValue::from).map_err(|error| error.to_string().into())
}

fn field(task: &JsValue, name: &str) -> JsValue {
    Reflect::get(task, &name.into()).unwrap_or_default()
}

/// Stands in for the result of a job that is still running.
#[component]
pub(super) fn JobProgress() -> impl IntoView {
    view! { <label class="job-progress" aria-busy="true">{t!("playback-working")}<progress></progress></label> }
}
