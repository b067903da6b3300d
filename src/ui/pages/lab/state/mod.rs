//! The state of the Lab page: the current experiment, its progress and its results.

mod dispatch;

use crate::ui::browser::history;
use crate::ui::browser::scope::LatestTask;
use crate::ui::browser::workers::pool::WorkerPool;
use crate::ui::features::experiments::loader::{LoadError, LoadedExperiment, load_experiment};
use conclave_engine::lab::job_scheduler::{Job, JobScheduler, Phase, Progress};
use conclave_engine::lab::{Experiment, Samples};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_formats::url::{AppRoute, LabRoute, MAX_WEB_TRIALS, Page, RouteError, TrialId, ViewOptions};
use conclave_state::lab::case_results::CaseResults;
use conclave_state::lab::result_cache::{CachedResults, ResultCache};
use conclave_text::t;
use leptos::prelude::*;
use std::rc::Rc;

/// Maximum results shown per configuration while an experiment runs. Sorting all of them on every redraw would make the
/// page stutter.
const MAX_LIVE_RESULTS: usize = 2_000;
const DEFAULT_SPURIOUS_LIMIT: u32 = 5;
/// Seeds reach the workers as JavaScript numbers, which must hold them exactly.
const MAX_FIRST_SEED: u64 = 1 << 50;

/// A copyable handle to the Lab page's state.
#[derive(Clone, Copy)]
pub struct LabState {
    route: RwSignal<LabRoute>,
    /// The URL's view options, such as the theme.
    view: StoredValue<ViewOptions>,
    loaded: RwSignal<Option<Rc<LoadedExperiment>>, LocalStorage>,
    errors: RwSignal<Vec<String>>,
    progress: RwSignal<Progress>,
    /// Incremented whenever there is something new to draw.
    revision: RwSignal<u32>,
    trials: RwSignal<u64>,
    first_seed: RwSignal<u64>,
    /// The acceptable number of spurious elections per hour, which the trade-off plot recommends a timeout for.
    spurious_limit: RwSignal<u32>,
    results: StoredValue<Vec<CaseResults>, LocalStorage>,
    cache: StoredValue<ResultCache, LocalStorage>,
    scheduler: StoredValue<JobScheduler, LocalStorage>,
    pool: WorkerPool<Job>,
    loading: LatestTask,
}

impl LabState {
    pub fn new(route: LabRoute, view: ViewOptions, errors: &[RouteError]) -> LabState {
        let lab = LabState {
            errors: RwSignal::new(errors.iter().map(RouteError::message_with_fallback).collect()),
            route: RwSignal::new(route),
            view: StoredValue::new(view),
            loaded: RwSignal::new_local(None),
            progress: RwSignal::new(Progress::default()),
            revision: RwSignal::new(0),
            trials: RwSignal::new(0),
            first_seed: RwSignal::new(1),
            spurious_limit: RwSignal::new(DEFAULT_SPURIOUS_LIMIT),
            results: StoredValue::new_local(Vec::new()),
            cache: StoredValue::new_local(ResultCache::default()),
            scheduler: StoredValue::new_local(JobScheduler::default()),
            pool: WorkerPool::default(),
            loading: LatestTask::default(),
        };
        lab.start_pool();
        lab.load();
        lab
    }

    /// Stops the experiment, applies `change` to the Lab page's route (its parsed URL), and loads the experiment that
    /// the new route names.
    pub fn navigate(&self, change: impl FnOnce(&mut LabRoute)) {
        self.stop();
        self.cache_results();
        self.route.update(|route| {
            change(route);
            route.seeds = None;
        });
        self.errors.set(Vec::new());
        self.update_url();
        self.load();
    }

    fn load(&self) {
        let lab = *self;
        self.loading.start(async move {
            let route = lab.route.get_untracked();
            let outcome = load_experiment(&route).await;
            match outcome {
                Ok(loaded) => {
                    lab.progress.set(Progress::default());
                    lab.trials.set(loaded.experiment.trials);
                    lab.first_seed.set(loaded.experiment.first_seed);
                    if let Some((first, last)) = route.seeds {
                        lab.trials.set(last - first + 1);
                        lab.first_seed.set(first);
                    }
                    lab.results.set_value(vec![CaseResults::default(); loaded.experiment.cases.len()]);
                    lab.loaded.set(Some(Rc::new(loaded)));
                    lab.redraw();
                    match route.seeds {
                        None if lab.restore_cached() => lab.redraw(),
                        Some(_) => lab.run(),
                        None => lab.run_preview(),
                    }
                }
                Err(error) => {
                    // Keep the previous experiment loaded, so that the user can fix the field that caused the error.
                    lab.errors.set(describe(&error));
                    lab.redraw();
                }
            }
        });
    }

    /// Caches the current results if the experiment ran to completion.
    fn cache_results(&self) {
        let progress = self.progress.get_untracked();
        let Some(loaded) = self.loaded.get_untracked().filter(|_| progress.phase == Phase::Done) else { return };
        let (first_seed, trials) = self.result_seeds();
        let cached = CachedResults {
            document: loaded.document.clone(),
            results: self.results.with_value(Vec::clone),
            progress,
            first_seed,
            trials,
            seeds: self.route.with_untracked(|route| route.seeds),
        };
        self.cache.update_value(|cache| cache.insert(cached));
    }

    /// Restores cached results for the loaded experiment. Returns false if there are none.
    fn restore_cached(&self) -> bool {
        let Some(loaded) = self.loaded.get_untracked() else { return false };
        let cached = self.cache.write_value().take(&loaded.document);
        let Some(cached) = cached else { return false };
        self.results.set_value(cached.results);
        let CachedResults { first_seed, trials, .. } = cached;
        self.scheduler.set_value(JobScheduler { first_seed, trials, ..JobScheduler::default() });
        self.first_seed.set(first_seed);
        self.trials.set(trials);
        self.route.update(|route| route.seeds = cached.seeds);
        self.update_url();
        self.progress.set(cached.progress);
        true
    }

    pub fn toggle_table(&self) {
        self.route.update(|route| route.show_table = !route.show_table);
        self.update_url();
    }

    pub fn set_trials(&self, trials: u64) {
        self.trials.set(trials.clamp(1, MAX_WEB_TRIALS));
    }

    pub fn set_first_seed(&self, seed: u64) {
        self.first_seed.set(seed.min(MAX_FIRST_SEED));
    }

    pub fn set_spurious_limit(&self, per_hour: u32) {
        self.spurious_limit.set(per_hour);
    }

    pub fn with_route<R>(&self, read: impl FnOnce(&LabRoute) -> R) -> R {
        self.route.with(read)
    }

    pub fn loaded(&self) -> Option<Rc<LoadedExperiment>> {
        self.loaded.get()
    }

    pub fn errors(&self) -> Vec<String> {
        self.errors.get()
    }

    pub fn progress(&self) -> Progress {
        self.progress.get()
    }

    pub fn trials(&self) -> u64 {
        self.trials.get()
    }

    pub fn first_seed(&self) -> u64 {
        self.first_seed.get()
    }

    pub fn spurious_limit(&self) -> u32 {
        self.spurious_limit.get()
    }

    /// Subscribes the caller to new results.
    pub fn track_results(&self) {
        self.revision.track();
    }

    /// Calls `read` with the loaded experiment, if there is one, and subscribes the caller to changes of experiment.
    pub fn with_experiment<R>(&self, read: impl FnOnce(&Experiment) -> R) -> Option<R> {
        self.loaded.with(|loaded| loaded.as_ref().map(|loaded| read(&loaded.experiment)))
    }

    /// The first seed and the number of trials in the form, which the next start uses.
    pub fn entered_seeds(&self) -> (u64, u64) {
        (self.first_seed.get(), self.trials.get())
    }

    /// The first seed and the number of trials that the displayed results come from.
    pub fn result_seeds(&self) -> (u64, u64) {
        self.scheduler.with_value(|scheduler| (scheduler.first_seed, scheduler.trials))
    }

    pub fn with_results<R>(&self, read: impl FnOnce(&[CaseResults]) -> R) -> R {
        self.results.with_value(|results| read(results))
    }

    /// Calls `read` with the results to display: at most `MAX_LIVE_RESULTS` per configuration while the experiment
    /// runs.
    pub fn with_visible_results<R>(&self, read: impl FnOnce(&[CaseResults]) -> R) -> R {
        if self.progress.with_untracked(|progress| progress.phase != Phase::Running) {
            return self.with_results(read);
        }
        let truncate = |results: &CaseResults| results.truncated(MAX_LIVE_RESULTS);
        read(&self.with_results(|results| results.iter().map(truncate).collect::<Vec<_>>()))
    }

    /// Returns each configuration's trial results in seed order, up to the first gap, which a stopped experiment can
    /// leave.
    pub fn samples(&self, experiment: &Experiment) -> Samples {
        let first_seed = self.scheduler.with_value(|scheduler| scheduler.first_seed);
        let mut samples = Samples::empty(experiment, first_seed);
        self.with_results(|results| {
            for (case, results) in results.iter().enumerate() {
                for row in results.consecutive_rows(first_seed) {
                    samples.push(case, &row);
                }
            }
        });
        samples
    }

    /// Formats `route` as a URL fragment, such as `#/lab/figure-16?seeds=1..1000`.
    pub fn fragment(&self, route: LabRoute) -> String {
        AppRoute { view: self.view.get_value(), ..AppRoute::new(Page::Lab(route)) }.to_string()
    }

    /// Updates the URL without adding a history entry.
    fn update_url(&self) {
        history::replace(&self.fragment(self.route.get_untracked()));
    }

    /// Returns the URL that opens one trial (a single run of the experiment) on the Play page.
    pub fn trial_url(&self, trial: TrialId) -> String {
        let loaded = self.loaded.get_untracked();
        let case = loaded.as_ref().and_then(|loaded| loaded.experiment.cases.get(trial.case));
        let algorithm = case.map_or(Algorithm::first(), |case| case.scenario.algorithm).id();
        self.route.with_untracked(|route| format!("#/play/{algorithm}?{}", route.trial_query(trial)))
    }

    fn redraw(&self) {
        self.revision.update(|revision| *revision += 1);
    }
}

fn describe(error: &LoadError) -> Vec<String> {
    match error {
        // Each algorithm has its own limits, so name a range that suits them all.
        LoadError::Invalid(errors) if errors.iter().any(|error| error.path.ends_with("detection_timeout")) => {
            vec![t!("lab-error-timeout").into()]
        }
        _ => error.messages(),
    }
}
