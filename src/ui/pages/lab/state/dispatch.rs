//! Starts and stops an experiment, sends its jobs to the worker pool and collects the results.

use super::LabState;
use crate::ui::browser::workers::pool::{self, SpawnError, WorkerEvent};
use crate::ui::browser::workers::task::TaskKind;
use crate::ui::pages::lab::worker::decode_value;
use conclave_engine::lab::job_scheduler::{Job, JobScheduler, Phase, Progress};
use conclave_formats::url::MAX_WEB_TRIALS;
use conclave_state::lab::case_results::CaseResults;
use conclave_text::t;
use leptos::prelude::*;

/// Maximum trials per configuration in the preview that runs automatically when an experiment is selected.
const PREVIEW_TRIALS: u64 = 500;

impl LabState {
    pub(super) fn start_pool(&self) {
        let lab = *self;
        let error = match self.pool.start(pool::default_size(), move |worker, event| lab.on_event(worker, event)) {
            Ok(()) => return,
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
        (0..self.pool.size()).for_each(|worker| self.dispatch_next(worker));
    }

    /// Stops the experiment and keeps the results so far.
    pub fn stop(&self) {
        if std::mem::take(&mut self.scheduler.write_value().running) {
            self.progress.update(|progress| {
                progress.phase = Phase::Stopped;
                progress.done = self.scheduler.with_value(|scheduler| scheduler.done);
                progress.remaining_ms = None;
            });
            self.redraw();
        }
    }

    fn is_pool_idle(&self) -> bool {
        self.pool.size() > 0 && (0..self.pool.size()).all(|worker| self.pool.is_idle(worker))
    }

    fn dispatch_next(&self, worker: usize) {
        let Some(loaded) = self.loaded.get_untracked() else { return };
        if self.pool.is_idle(worker)
            && let Some(job) = self.scheduler.write_value().next_job()
        {
            let task = TaskKind::Trials.with(&[
                ("document", loaded.document.as_str().into()),
                ("case", (job.case as u32).into()),
                ("first", (job.first_seed as f64).into()),
                ("count", job.count.into()),
            ]);
            self.pool.send(worker, job, &task);
        }
    }

    fn on_event(&self, worker: usize, event: WorkerEvent<Job>) {
        if !self.scheduler.with_value(|scheduler| scheduler.running) {
            return;
        }
        match event {
            WorkerEvent::Ready | WorkerEvent::Progress(_) => {}
            WorkerEvent::Done(job, output) => self.record_results(job, &output.numbers, output.elapsed_ms),
            WorkerEvent::Failed(error) => return self.fail(t!("lab-error-run-failed", error)),
            WorkerEvent::LoadFailed | WorkerEvent::Unavailable => return self.offer_retry(),
        }
        self.dispatch_next(worker);
    }

    fn offer_retry(self) {
        self.stop();
        self.pool.offer_retry(move || {
            self.errors.set(Vec::new());
            if self.route.with_untracked(|route| route.seeds.is_some()) { self.run() } else { self.run_preview() }
        });
    }

    fn fail(&self, message: String) {
        self.stop();
        self.errors.update(|errors| errors.push(message));
    }

    fn record_results(&self, job: Job, values: &[f64], elapsed_ms: f64) {
        let Some(loaded) = self.loaded.get_untracked() else { return };
        let values: Vec<u64> = values.iter().copied().map(decode_value).collect();
        if let Some(results) = self.results.write_value().get_mut(job.case) {
            results.append(job.first_seed, loaded.experiment.metrics.len().max(1), &values);
        }
        let (progress, should_redraw) =
            self.scheduler.write_value().complete(job, elapsed_ms, js_sys::Date::now(), self.pool.size());
        if should_redraw || progress.phase == Phase::Done {
            self.progress.set(progress);
            self.redraw();
        }
    }
}
