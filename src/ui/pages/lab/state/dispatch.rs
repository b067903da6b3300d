//! Starts and stops an experiment, sends its jobs to the worker pool and collects the results.

use super::{LabState, Status};
use crate::ui::browser::workers::pool::{self, SpawnError, WorkerEvent};
use crate::ui::browser::workers::task::TaskKind;
use crate::ui::pages::lab::worker::decode_value;
use conclave_engine::lab::job_scheduler::Job;
use conclave_state::lab::experiment_run::{ExperimentRun, RunPlan};
use conclave_text::t;
use leptos::prelude::*;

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

    /// Runs the experiment with the seeds in the form, unless its settings are invalid.
    pub fn start(&self) {
        match self.status.get_untracked() {
            Status::Rejected => {}
            // The experiment starts once it has loaded.
            Status::Loading => self.apply_entered_plan(),
            Status::Ready => {
                self.errors.set(Vec::new());
                self.entered_plan.set(untrack(|| self.form_plan()));
                self.apply_entered_plan();
                self.start_trials();
            }
        }
        self.update_url();
    }

    /// Runs the seeds that the route names.
    pub(super) fn start_trials(&self) {
        let Some(loaded) = self.loaded.get_untracked() else { return };
        // Replace a busy pool. Its workers would otherwise deliver results for the previous run.
        if !self.is_pool_idle() {
            self.start_pool();
        }
        let plan = RunPlan::new(&self.route.read_untracked(), &loaded.experiment);
        self.run.set_value(ExperimentRun::start(&loaded.experiment, plan, js_sys::Date::now()));
        self.redraw();
        (0..self.pool.size()).for_each(|worker| self.dispatch_next(worker));
    }

    /// Stops the experiment, and makes the URL give the results that are kept.
    pub fn stop(&self) {
        if self.status.get_untracked() == Status::Loading {
            self.route.update(|route| route.stopped = Some(0));
        } else if self.with_run(ExperimentRun::is_running) {
            self.halt();
            self.route.update(|route| self.with_run(ExperimentRun::plan).write_to(route));
        }
        self.update_url();
    }

    /// Stops the experiment, but leaves the URL as it is, so that a reload tries again.
    fn halt(&self) {
        self.run.update_value(ExperimentRun::stop);
        self.redraw();
    }

    fn is_pool_idle(&self) -> bool {
        self.pool.size() > 0 && (0..self.pool.size()).all(|worker| self.pool.is_idle(worker))
    }

    fn dispatch_next(&self, worker: usize) {
        let Some(loaded) = self.loaded.get_untracked() else { return };
        if self.pool.is_idle(worker)
            && let Some(job) = self.run.write_value().next_job()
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
        if !self.with_run(ExperimentRun::is_running) {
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
        self.halt();
        self.pool.offer_retry(move || {
            if self.status.get_untracked() == Status::Ready {
                self.start_trials();
            }
        });
    }

    fn fail(&self, message: String) {
        self.stop();
        self.errors.update(|errors| errors.push(message));
    }

    fn record_results(&self, job: Job, values: &[f64], elapsed_ms: f64) {
        let values: Vec<u64> = values.iter().copied().map(decode_value).collect();
        let should_redraw =
            self.run.write_value().record(job, &values, elapsed_ms, js_sys::Date::now(), self.pool.size());
        if should_redraw {
            self.redraw();
        }
    }
}
