//! The state of the Lab page: the current experiment, its progress and its results.
//!
//! The route determines the results. Any change to the settings withdraws them until the new experiment has loaded.

mod dispatch;
mod form;

use crate::ui::browser::scope::LatestTask;
use crate::ui::browser::workers::pool::WorkerPool;
use crate::ui::features::experiments::loader::{LoadError, LoadedExperiment, load_experiment};
use conclave_engine::lab::Experiment;
use conclave_engine::lab::job_scheduler::{Job, Phase, Progress};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_formats::url::{LabRoute, RouteError, TrialId, ViewOptions};
use conclave_state::lab::case_results::CaseResults;
use conclave_state::lab::cluster_timeouts::original_overrides;
use conclave_state::lab::experiment_run::{ExperimentRun, RunPlan};
use conclave_state::lab::result_cache::ResultCache;
use leptos::prelude::*;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Maximum results shown per configuration while an experiment runs. Sorting all of them on every redraw would make the
/// page stutter.
const MAX_LIVE_RESULTS: usize = 2_000;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Status {
    /// The loaded experiment is still the previous one.
    Loading,
    /// The loaded experiment is the one that the form describes.
    Ready,
    /// The form describes no valid experiment. The loaded one only supplies the title and the fields.
    Rejected,
}

/// A copyable handle to the Lab page's state.
#[derive(Clone, Copy)]
pub struct LabState {
    route: RwSignal<LabRoute>,
    /// The URL's view options, such as the theme.
    view: StoredValue<ViewOptions>,
    /// The latest route of each experiment that the user has left.
    visited: StoredValue<BTreeMap<String, LabRoute>>,
    loaded: RwSignal<Option<Rc<LoadedExperiment>>, LocalStorage>,
    status: RwSignal<Status>,
    errors: RwSignal<Vec<String>>,
    /// The error of each number field with invalid text, by the field's label.
    field_errors: RwSignal<BTreeMap<&'static str, String>>,
    /// The seeds in the form, if the user has changed them since the experiment started.
    entered_plan: RwSignal<Option<RunPlan>>,
    progress: RwSignal<Progress>,
    /// Incremented whenever there is something new to draw.
    revision: RwSignal<u32>,
    run: StoredValue<ExperimentRun, LocalStorage>,
    cache: StoredValue<ResultCache, LocalStorage>,
    pool: WorkerPool<Job>,
    loading: LatestTask,
}

impl LabState {
    pub fn new(mut route: LabRoute, view: ViewOptions, mut errors: Vec<RouteError>) -> LabState {
        if let Some(path) = route.custom.drop_unknown_parameter() {
            errors.push(RouteError::invalid_parameter("vary", &path, &route.custom.vary));
        }
        // The user sees what replaced an invalid value before anything runs.
        if errors.iter().any(RouteError::affects_run) {
            route.stopped = Some(0);
        }
        let lab = LabState {
            route: RwSignal::new(route),
            view: StoredValue::new(view),
            visited: StoredValue::default(),
            loaded: RwSignal::new_local(None),
            status: RwSignal::new(Status::Loading),
            errors: RwSignal::new(errors.iter().map(RouteError::message_with_fallback).collect()),
            field_errors: RwSignal::default(),
            entered_plan: RwSignal::new(None),
            progress: RwSignal::default(),
            revision: RwSignal::new(0),
            run: StoredValue::new_local(ExperimentRun::default()),
            cache: StoredValue::new_local(ResultCache::default()),
            pool: WorkerPool::default(),
            loading: LatestTask::default(),
        };
        lab.restore_draft();
        lab.start_pool();
        lab.load();
        lab
    }

    /// Withdraws the results, and loads and runs the experiment that the route names.
    fn load(&self) {
        self.withdraw_results();
        self.status.set(Status::Loading);
        let lab = *self;
        self.loading.start(async move {
            let route = lab.route.get_untracked();
            match load_experiment(&route).await {
                Ok(loaded) if lab.field_errors.with_untracked(BTreeMap::is_empty) => {
                    lab.show(Some(loaded), Status::Ready);
                    lab.restore_or_start();
                }
                Ok(loaded) => lab.show(Some(loaded), Status::Rejected),
                Err(error) => lab.reject(&route, error).await,
            }
        });
    }

    /// Shows `error` with the experiment's form, so that the user can fix the field that caused it.
    async fn reject(self, route: &LabRoute, error: LoadError) {
        let mut original = None;
        let mut messages = vec![error.to_string()];
        if let LoadError::Settings(error) = error {
            let unchanged = LabRoute { overrides: original_overrides(route), ..LabRoute::new(&route.experiment) };
            original = load_experiment(&unchanged).await.ok();
            if let Some(original) = &original {
                messages = error.messages(route, &original.experiment);
            }
        }
        self.errors.update(|errors| errors.extend(messages));
        self.show(original, Status::Rejected);
    }

    fn show(&self, loaded: Option<LoadedExperiment>, status: Status) {
        self.run.set_value(loaded.as_ref().map(|loaded| ExperimentRun::idle(&loaded.experiment)).unwrap_or_default());
        self.loaded.set(loaded.map(Rc::new));
        self.status.set(status);
        self.redraw();
    }

    fn withdraw_results(&self) {
        let Some(loaded) = self.loaded.get_untracked() else { return };
        let run = std::mem::replace(&mut *self.run.write_value(), ExperimentRun::idle(&loaded.experiment));
        if matches!(run.progress().phase, Phase::Done | Phase::Stopped) {
            self.cache.write_value().insert(loaded.document.clone(), run);
        }
        self.redraw();
    }

    fn restore_or_start(&self) {
        let Some(loaded) = self.loaded.get_untracked() else { return };
        let plan = RunPlan::new(&self.route.read_untracked(), &loaded.experiment);
        let Some(run) = self.cache.write_value().take(&loaded.document, plan) else { return self.start_trials() };
        self.run.set_value(run);
        self.redraw();
    }

    pub fn with_route<R>(&self, read: impl FnOnce(&LabRoute) -> R) -> R {
        self.route.with(read)
    }

    pub fn loaded(&self) -> Option<Rc<LoadedExperiment>> {
        self.loaded.get()
    }

    pub fn status(&self) -> Status {
        self.status.get()
    }

    pub fn errors(&self) -> Vec<String> {
        self.errors.get().into_iter().chain(self.field_errors.get().into_values()).collect()
    }

    pub fn progress(&self) -> Progress {
        self.progress.get()
    }

    pub fn spurious_limit(&self) -> u32 {
        self.route.with(|route| route.spurious_limit)
    }

    /// Subscribes the caller to new results.
    pub fn track_results(&self) {
        self.revision.track();
    }

    /// Calls `read` with the loaded experiment, if there is one, and subscribes the caller to changes of experiment.
    pub fn with_experiment<R>(&self, read: impl FnOnce(&Experiment) -> R) -> Option<R> {
        self.loaded.with(|loaded| loaded.as_ref().map(|loaded| read(&loaded.experiment)))
    }

    pub fn with_run<R>(&self, read: impl FnOnce(&ExperimentRun) -> R) -> R {
        self.run.with_value(read)
    }

    pub fn with_results<R>(&self, read: impl FnOnce(&[CaseResults]) -> R) -> R {
        self.with_run(|run| read(run.results()))
    }

    /// Calls `read` with the results to display: at most `MAX_LIVE_RESULTS` per configuration while the experiment
    /// runs.
    pub fn with_visible_results<R>(&self, read: impl FnOnce(&[CaseResults]) -> R) -> R {
        if !self.with_run(ExperimentRun::is_running) {
            return self.with_results(read);
        }
        let truncate = |results: &CaseResults| results.truncated(MAX_LIVE_RESULTS);
        read(&self.with_results(|results| results.iter().map(truncate).collect::<Vec<_>>()))
    }

    /// Returns the URL that opens one trial (a single run of the experiment) on the Play page.
    pub fn trial_url(&self, trial: TrialId) -> String {
        let loaded = self.loaded.get_untracked();
        let case = loaded.as_ref().and_then(|loaded| loaded.experiment.cases.get(trial.case));
        let algorithm = case.map_or(Algorithm::first(), |case| case.scenario.algorithm).id();
        self.route.with_untracked(|route| format!("#/play/{algorithm}?{}", route.trial_query(trial)))
    }

    fn redraw(&self) {
        self.progress.set(self.with_run(ExperimentRun::progress));
        self.revision.update(|revision| *revision += 1);
    }
}
