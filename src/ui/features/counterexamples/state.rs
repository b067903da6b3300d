//! Coordinates a search. Each worker runs rounds until one finds a counterexample, time runs out or the user stops it.

use super::dialog_state::SearchDialogState;
use super::saved_result::open_result;
use super::worker::FOUND_SENTINEL;
use crate::ui::browser::storage::{Area, storage_key};
use crate::ui::browser::workers::pool::{self, WorkerEvent, WorkerPool};
use crate::ui::browser::workers::task::TaskKind;
use crate::ui::session::Session;
use conclave_engine::playback::Recording;
use conclave_formats::document::{format_scenario_json, parse_search_goal, why_unreachable};
use conclave_state::search::{SearchOptions, SearchProgress};
use conclave_text::messages::search;
use conclave_text::t;
use leptos::prelude::*;

const OPTIONS_KEY: &str = storage_key!("search-options");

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
    phase: RwSignal<SearchPhase>,
    progress: RwSignal<SearchProgress>,
    options: RwSignal<SearchOptions>,
    pool: WorkerPool<()>,
    task: StoredValue<SearchTask>,
    next_round: StoredValue<u64>,
}

impl SearchState {
    pub fn new(session: Session, dialog: SearchDialogState) -> SearchState {
        let saved = Area::Session.get(OPTIONS_KEY).and_then(|saved| SearchOptions::parse(&saved));
        let default = || SearchOptions { preset_goal: Some(search::goals()[0].0.into()), ..SearchOptions::default() };
        SearchState {
            session,
            dialog,
            phase: RwSignal::new(SearchPhase::Idle),
            progress: RwSignal::default(),
            options: RwSignal::new(saved.unwrap_or_else(default)),
            pool: WorkerPool::default(),
            task: StoredValue::new(SearchTask::default()),
            next_round: StoredValue::new(0),
        }
    }

    pub fn phase(self) -> SearchPhase {
        self.phase.get()
    }

    /// The number of runs tried and the elapsed milliseconds.
    pub fn progress(self) -> (u64, f64) {
        self.progress.get().totals()
    }

    pub fn options(self) -> SearchOptions {
        self.options.get()
    }

    /// Changes the options, and keeps them for as long as the tab is open.
    pub fn change_options(self, change: impl FnOnce(&mut SearchOptions)) {
        self.options.update(change);
        Area::Session.set(OPTIONS_KEY, &self.options.read_untracked().serialize());
    }

    /// Starts searching for the selected goal, using the cluster's current settings.
    pub fn start(self) {
        let options = self.options.get_untracked();
        let goal = options.goal().to_owned();
        let unreachable = parse_search_goal(&goal).map(|goal| why_unreachable(goal, &self.session.words()));
        if let Some(error) = unreachable.unwrap_or_else(|error| Some(error.to_string())) {
            return self.phase.set(SearchPhase::Failed(error));
        }
        let document = format_scenario_json(&Recording::new(self.session.recording().tuned_scenario()));
        let faults = options.faults.to_list(&search::fault_groups().map(|(_, group)| group));
        self.task.set_value(SearchTask { document, goal, faults });
        self.next_round.set_value(0);
        self.progress.set(SearchProgress::default());
        self.resume();
    }

    /// Restarts the workers and continues the search where it left off, with a fresh time limit.
    pub fn resume(self) {
        self.progress.update(|progress| progress.resume(js_sys::Date::now()));
        self.phase.set(SearchPhase::Searching);
        if self.pool.start(pool::default_size(), move |index, event| self.on_event(index, event)).is_err() {
            self.finish(SearchPhase::Failed(t!("search-no-workers").into()));
        }
    }

    pub fn stop(self) {
        self.finish(SearchPhase::Idle);
    }

    fn finish(self, phase: SearchPhase) {
        self.pool.stop();
        self.phase.set(phase);
    }

    fn on_event(self, index: usize, event: WorkerEvent<()>) {
        match event {
            WorkerEvent::Done((), output) if !output.text.is_empty() => self.open_counterexample(&output.text),
            WorkerEvent::Ready | WorkerEvent::Done(..) => self.send_round(index),
            WorkerEvent::Progress(tried) => self.on_progress(index, tried),
            WorkerEvent::Failed(error) => self.finish(SearchPhase::Failed(error)),
            WorkerEvent::LoadFailed | WorkerEvent::Unavailable => {
                self.stop();
                self.pool.offer_retry(move || self.start());
            }
        }
    }

    fn on_progress(self, index: usize, tried: f64) {
        if tried == FOUND_SENTINEL {
            self.phase.set(SearchPhase::Minimizing);
            // The worker that found the counterexample minimizes it alone.
            self.pool.keep_only(index);
            return;
        }
        self.progress.update(|progress| progress.add_runs(tried as u64, js_sys::Date::now()));
        if self.progress.get_untracked().is_out_of_time() && self.phase.get_untracked() == SearchPhase::Searching {
            self.finish(SearchPhase::NotFound);
        }
    }

    fn send_round(self, index: usize) {
        let (round, task) = (self.next_round.get_value(), self.task.get_value());
        self.next_round.set_value(round + 1);
        let message = TaskKind::Search.with(&[
            ("search", task.goal.into()),
            ("document", task.document.into()),
            ("faults", task.faults.into()),
            ("seed", 1.into()),
            ("round", (round as f64).into()),
        ]);
        self.pool.send(index, (), &message);
    }

    /// Replaces the current run with the counterexample and opens its panel.
    fn open_counterexample(self, reply: &str) {
        self.finish(SearchPhase::Idle);
        let goal = self.task.with_value(|task| task.goal.clone());
        match open_result(self.session, self.dialog, &goal, reply) {
            Ok(()) => self.dialog.open.set(false),
            Err(error) => self.phase.set(SearchPhase::Failed(error.to_string())),
        }
    }
}
