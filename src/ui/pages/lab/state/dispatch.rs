//! Starts and stops an experiment, sends its jobs to the worker pool and collects the results.

use super::LabState;
use crate::ui::browser::workers::pool::{self, SpawnError, WorkerEvent, WorkerPool};
use crate::ui::browser::workers::task::TaskKind;
use crate::ui::pages::lab::case_results::CaseResults;
use crate::ui::pages::lab::worker::decode_value;
use conclave_engine::lab::job_scheduler::{Job, JobScheduler, Phase, Progress};
use conclave_formats::url::MAX_WEB_TRIALS;
use conclave_text::t;
use leptos::prelude::*;

/// Maximum trials per configuration in the preview that runs automatically when an experiment is selected.
const PREVIEW_TRIALS: u64 = 500;

impl LabState {
    pub(super) fn start_pool(&self) {
        let lab = *self;
        let error = match WorkerPool::start(pool::default_size(), move |worker, event| lab.on_event(worker, event)) {
            Ok(pool) => return self.pool.set_value(Some(pool)),
            Err(SpawnError::Unsupported) => t!("lab-error-no-workers"),
            Err(SpawnError::NoModule) => t!("lab-error-no-module"),
        };
        self.errors.update(|errors| errors.push(error.into()));
    }

    pub fn run(&self) {
        self.errors.set(Vec::new());
        let (first_seed, trials) =
            (self.first_seed.get_untracked(), self.trials.get_untracked().clamp(1, MAX_WEB_TRIALS));
        if self.loaded.with_untracked(Option::is_some) {
            self.route.update(|route| route.seeds = Some((first_seed, first_seed + trials - 1)));
            self.update_url();
        }
        self.start_trials(trials);
    }

    /// Runs the first few trials, so that a plot appears as soon as an experiment is selected.
    pub(super) fn run_preview(&self) {
        self.trials.update(|trials| *trials = (*trials).clamp(1, PREVIEW_TRIALS));
        self.start_trials(self.trials.get_untracked());
    }

    fn start_trials(&self, trials: u64) {
        let Some(loaded) = self.loaded.get_untracked() else { return };
        let cases = loaded.experiment.cases.len();
        let first_seed = self.first_seed.get_untracked();
        let now = js_sys::Date::now();
        // Replace a busy pool. Its workers would otherwise deliver results for the previous run.
        if self.scheduler.with_value(|scheduler| scheduler.running) || !self.is_pool_idle() {
            self.start_pool();
        }
        self.results.set_value(vec![CaseResults::default(); cases]);
        self.scheduler.set_value(JobScheduler {
            first_seed,
            trials,
            dispatched: vec![0; cases],
            cost_ms: vec![0.0; cases],
            started_ms: now,
            running: true,
            ..JobScheduler::default()
        });
        let total = trials * cases as u64;
        self.progress.set(Progress { phase: Phase::Running, total, ..Progress::default() });
        let worker_count = self.pool.with_value(|pool| pool.as_ref().map_or(0, WorkerPool::size));
        (0..worker_count).for_each(|worker| self.dispatch_next(worker));
    }

    /// Stops the experiment and keeps the results so far.
    pub fn stop(&self) {
        if self.scheduler.try_update_value(|scheduler| std::mem::take(&mut scheduler.running)) == Some(true) {
            self.progress.update(|progress| {
                progress.phase = Phase::Stopped;
                progress.done = self.scheduler.with_value(|scheduler| scheduler.done);
                progress.remaining_ms = None;
            });
            self.redraw();
        }
    }

    fn is_pool_idle(&self) -> bool {
        self.pool
            .with_value(|pool| pool.as_ref().is_some_and(|pool| (0..pool.size()).all(|worker| pool.is_idle(worker))))
    }

    fn dispatch_next(&self, worker: usize) {
        let Some(loaded) = self.loaded.get_untracked() else { return };
        let is_idle = self.pool.with_value(|pool| pool.as_ref().is_some_and(|pool| pool.is_idle(worker)));
        if is_idle && let Some(job) = self.scheduler.try_update_value(JobScheduler::next_job).flatten() {
            let task = TaskKind::Trials.with(&[
                ("document", loaded.document.as_str().into()),
                ("case", (job.case as u32).into()),
                ("first", (job.first_seed as f64).into()),
                ("count", job.count.into()),
            ]);
            self.pool.with_value(|pool| pool.as_ref().map(|pool| pool.send(worker, job, &task)));
        }
    }

    fn on_event(&self, worker: usize, event: WorkerEvent<Job>) {
        // The page may have been closed by now.
        if self.scheduler.try_with_value(|scheduler| scheduler.running) != Some(true) {
            return;
        }
        match event {
            WorkerEvent::Ready | WorkerEvent::Progress(_) => {}
            WorkerEvent::Done(job, output) => self.record_results(job, &output.numbers, output.elapsed_ms),
            WorkerEvent::Failed(_, error) => return self.fail(t!("lab-error-run-failed", error)),
            WorkerEvent::Unavailable => return self.fail(t!("lab-error-worker-failed").into()),
        }
        self.dispatch_next(worker);
    }

    fn fail(&self, message: String) {
        self.stop();
        self.errors.update(|errors| errors.push(message));
    }

    fn record_results(&self, job: Job, values: &[f64], elapsed_ms: f64) {
        let Some(loaded) = self.loaded.get_untracked() else { return };
        let columns = loaded.experiment.metrics.len().max(1);
        self.results.update_value(|results| {
            let Some(results) = results.get_mut(job.case) else { return };
            results.metrics.resize(columns, Vec::new());
            for (row, seed) in values.chunks(columns).zip(job.first_seed..) {
                results.seeds.push(seed);
                for (metric, &number) in results.metrics.iter_mut().zip(row) {
                    metric.push(decode_value(number));
                }
            }
        });
        let now = js_sys::Date::now();
        let worker_count = self.pool.with_value(|pool| pool.as_ref().map_or(1, WorkerPool::size)).max(1);
        let update =
            self.scheduler.try_update_value(|scheduler| scheduler.complete(job, elapsed_ms, now, worker_count));
        let Some((progress, should_redraw)) = update else { return };
        if should_redraw || progress.phase == Phase::Done {
            self.progress.set(progress);
            self.redraw();
        }
    }
}
