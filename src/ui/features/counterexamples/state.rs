//! Coordinates a search. Each worker runs rounds until one finds a counterexample, time runs out or the user stops it.

use super::dialog_state::SearchDialogState;
use super::saved_result::open_result;
use super::worker::FOUND_SENTINEL;
use crate::ui::browser::workers::pool::{self, WorkerEvent, WorkerPool};
use crate::ui::browser::workers::task::TaskKind;
use crate::ui::session::Session;
use conclave_engine::playback::Recording;
use conclave_formats::document::{format_scenario_json, parse_search_goal, why_unreachable};
use conclave_text::messages::search;
use conclave_text::t;
use leptos::prelude::*;

/// Time limit for one search. The user can extend it by the same amount.
const SEARCH_BUDGET_MS: f64 = 60_000.0;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SearchPhase {
    Idle,
    Searching,
    /// A worker found a counterexample and is minimizing it.
    Minimizing,
    /// The time limit expired before the search found a counterexample.
    NotFound,
    Failed(String),
}

/// The scenario, goal and allowed faults that are sent to the workers.
#[derive(Clone, Default)]
struct SearchTask {
    document: String,
    goal: String,
    faults: String,
}

/// A copyable handle to the state of a search.
#[derive(Clone, Copy)]
pub struct SearchState {
    session: Session,
    dialog: SearchDialogState,
    pub phase: RwSignal<SearchPhase>,
    /// The number of runs tried and the elapsed milliseconds.
    pub progress: RwSignal<(u64, f64)>,
    /// The condition to search for, in scenario file syntax.
    pub goal: RwSignal<String>,
    /// Comma-separated actions that the search may inject. Empty allows all.
    pub faults: RwSignal<String>,
    pool: StoredValue<Option<WorkerPool<()>>, LocalStorage>,
    task: StoredValue<SearchTask>,
    next_round: StoredValue<u64>,
    started_ms: StoredValue<f64>,
    /// The search's time limit, in wall-clock milliseconds since it started.
    deadline_ms: StoredValue<f64>,
}

impl SearchState {
    pub fn new(session: Session, dialog: SearchDialogState) -> SearchState {
        SearchState {
            session,
            dialog,
            phase: RwSignal::new(SearchPhase::Idle),
            progress: RwSignal::new((0, 0.0)),
            goal: RwSignal::new(search::goals()[0].0.to_owned()),
            faults: RwSignal::new(String::new()),
            pool: StoredValue::new_local(None),
            task: StoredValue::new(SearchTask::default()),
            next_round: StoredValue::new(0),
            started_ms: StoredValue::new(0.0),
            deadline_ms: StoredValue::new(0.0),
        }
    }

    /// Starts searching for the selected goal, using the cluster's current settings.
    pub fn start(&self) {
        let goal = self.goal.get_untracked();
        let unreachable = parse_search_goal(&goal).map(|goal| why_unreachable(goal, &self.session.words()));
        if let Some(error) = unreachable.unwrap_or_else(|error| Some(error.to_string())) {
            return self.phase.set(SearchPhase::Failed(error));
        }
        let document = format_scenario_json(&Recording::new(self.session.recording().tuned_scenario()));
        self.task.set_value(SearchTask { document, goal, faults: self.faults.get_untracked() });
        self.next_round.set_value(0);
        self.progress.set((0, 0.0));
        self.resume();
    }

    /// Restarts the workers and continues the search where it left off, with a fresh time limit.
    pub fn resume(&self) {
        self.terminate_workers();
        let search = *self;
        let elapsed_ms = self.progress.get_untracked().1;
        self.started_ms.set_value(js_sys::Date::now() - elapsed_ms);
        self.deadline_ms.set_value(elapsed_ms + SEARCH_BUDGET_MS);
        self.phase.set(SearchPhase::Searching);
        match WorkerPool::start(pool::default_size(), move |index, event| search.on_event(index, event)) {
            Ok(pool) => self.pool.set_value(Some(pool)),
            Err(_) => self.fail_without_workers(),
        }
    }

    fn fail_without_workers(&self) {
        self.finish(SearchPhase::Failed(t!("search-no-workers").into()));
    }

    pub fn stop(&self) {
        self.finish(SearchPhase::Idle);
    }

    fn finish(&self, phase: SearchPhase) {
        self.terminate_workers();
        let _ = self.phase.try_set(phase);
    }

    fn terminate_workers(&self) {
        self.pool.try_set_value(None);
    }

    fn on_event(&self, index: usize, event: WorkerEvent<()>) {
        match event {
            WorkerEvent::Done((), output) if !output.text.is_empty() => self.open_counterexample(&output.text),
            WorkerEvent::Ready | WorkerEvent::Done(..) => self.send_round(index),
            WorkerEvent::Progress(tried) => self.on_progress(index, tried),
            WorkerEvent::Failed(_, error) => self.finish(SearchPhase::Failed(error)),
            WorkerEvent::Unavailable => self.fail_without_workers(),
        }
    }

    fn on_progress(&self, index: usize, tried: f64) {
        if tried == FOUND_SENTINEL {
            self.phase.set(SearchPhase::Minimizing);
            // The worker that found the counterexample minimizes it alone.
            self.pool.update_value(|pool| pool.iter_mut().for_each(|pool| pool.keep_only(index)));
            return;
        }
        let elapsed_ms = js_sys::Date::now() - self.started_ms.get_value();
        self.progress.update(|(total, time)| (*total, *time) = (*total + tried as u64, elapsed_ms));
        if elapsed_ms > self.deadline_ms.get_value() && self.phase.get_untracked() == SearchPhase::Searching {
            self.finish(SearchPhase::NotFound);
        }
    }

    fn send_round(&self, index: usize) {
        let round = self.next_round.try_update_value(|next| std::mem::replace(next, *next + 1));
        let Some(task) = self.task.try_get_value() else { return };
        let message = TaskKind::Search.with(&[
            ("search", task.goal.into()),
            ("document", task.document.into()),
            ("faults", task.faults.into()),
            ("seed", 1.into()),
            ("round", (round.unwrap_or(0) as f64).into()),
        ]);
        self.pool.with_value(|pool| pool.as_ref().map(|pool| pool.send(index, (), &message)));
    }

    /// Replaces the current run with the counterexample and opens its panel.
    fn open_counterexample(&self, reply: &str) {
        self.finish(SearchPhase::Idle);
        let goal = self.task.with_value(|task| task.goal.clone());
        match open_result(self.session, self.dialog, &goal, reply) {
            Ok(()) => self.dialog.open.set(false),
            Err(error) => self.phase.set(SearchPhase::Failed(error.to_string())),
        }
    }
}
