//! An experiment from Start until it finishes or is stopped. Its plot, its CSV and its link all come from here.

use super::case_results::CaseResults;
use conclave_engine::lab::job_scheduler::{Job, JobScheduler, Phase, Progress};
use conclave_engine::lab::{Experiment, Samples};
use conclave_formats::url::LabRoute;

/// Maximum trials per case if the URL names no seeds.
const PREVIEW_TRIALS: u64 = 500;

/// The seeds that each case runs with.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct RunPlan {
    pub first_seed: u64,
    pub trials: u64,
    /// The number of trials after which the experiment stops early.
    pub stopped: Option<u64>,
}

impl RunPlan {
    pub fn new(route: &LabRoute, experiment: &Experiment) -> RunPlan {
        let preview = (experiment.first_seed, experiment.first_seed + experiment.trials.min(PREVIEW_TRIALS) - 1);
        let plan = RunPlan::of_seeds(route.seeds.unwrap_or(preview));
        RunPlan { stopped: route.stopped.filter(|&stopped| stopped < plan.trials), ..plan }
    }

    pub fn of_seeds((first, last): (u64, u64)) -> RunPlan {
        RunPlan { first_seed: first, trials: last - first + 1, stopped: None }
    }

    /// Makes `route` give the same results.
    pub fn write_to(self, route: &mut LabRoute) {
        route.seeds = Some((self.first_seed, self.first_seed + self.trials - 1));
        route.stopped = self.stopped;
    }

    /// The number of trials that each case has in the end.
    pub fn final_trials(self) -> u64 {
        self.stopped.unwrap_or(self.trials)
    }
}

#[derive(Default)]
pub struct ExperimentRun {
    plan: RunPlan,
    metric_count: usize,
    scheduler: JobScheduler,
    results: Vec<CaseResults>,
    progress: Progress,
}

impl ExperimentRun {
    /// An experiment without results that hasn't started.
    pub fn idle(experiment: &Experiment) -> ExperimentRun {
        let results = vec![CaseResults::default(); experiment.cases.len()];
        ExperimentRun { metric_count: experiment.metrics.len().max(1), results, ..ExperimentRun::default() }
    }

    pub fn start(experiment: &Experiment, plan: RunPlan, now_ms: f64) -> ExperimentRun {
        let cases = experiment.cases.len();
        let scheduler = JobScheduler {
            first_seed: plan.first_seed,
            trials: plan.final_trials(),
            dispatched: vec![0; cases],
            cost_ms: vec![0.0; cases],
            started_ms: now_ms,
            running: true,
            ..JobScheduler::default()
        };
        let total = plan.final_trials() * cases as u64;
        let progress = Progress { phase: Phase::Running, total, ..Progress::default() };
        let mut run = ExperimentRun { plan, scheduler, progress, ..ExperimentRun::idle(experiment) };
        if total == 0 {
            run.stop();
        }
        run
    }

    pub fn plan(&self) -> RunPlan {
        self.plan
    }

    pub fn progress(&self) -> Progress {
        self.progress
    }

    pub fn is_running(&self) -> bool {
        self.progress.phase == Phase::Running
    }

    pub fn results(&self) -> &[CaseResults] {
        &self.results
    }

    pub fn next_job(&mut self) -> Option<Job> {
        self.scheduler.next_job()
    }

    /// Adds the results of a job, as one row of metrics per seed. Returns whether to redraw the plot.
    pub fn record(&mut self, job: Job, values: &[u64], elapsed_ms: f64, now_ms: f64, worker_count: usize) -> bool {
        if !self.is_running() {
            return false;
        }
        self.results[job.case].append(job.first_seed, self.metric_count, values);
        let (progress, should_redraw) = self.scheduler.complete(job, elapsed_ms, now_ms, worker_count);
        if progress.phase == Phase::Done && self.plan.stopped.is_some() {
            self.stop();
        } else {
            self.progress = progress;
        }
        should_redraw || !self.is_running()
    }

    /// Keeps only the seeds that every case has finished, so that the cases stay comparable, and a range of seeds
    /// describes the results.
    pub fn stop(&mut self) {
        if !self.is_running() {
            return;
        }
        self.scheduler.running = false;
        let first_seed = self.plan.first_seed;
        let finished = self.results.iter().map(|results| results.consecutive_rows(first_seed).count());
        let trials = finished.min().unwrap_or(0);
        for results in &mut self.results {
            let values: Vec<u64> = results.consecutive_rows(first_seed).take(trials).flatten().collect();
            *results = CaseResults::default();
            results.append(first_seed, self.metric_count, &values);
        }
        self.plan.stopped = Some(trials as u64);
        let cases = self.results.len() as u64;
        let done = trials as u64 * cases;
        self.progress =
            Progress { phase: Phase::Stopped, done, total: self.plan.trials * cases, ..Progress::default() };
    }

    /// Each case's results in seed order.
    pub fn samples(&self, experiment: &Experiment) -> Samples {
        let mut samples = Samples::empty(experiment, self.plan.first_seed);
        for (case, results) in self.results.iter().enumerate() {
            for row in results.consecutive_rows(self.plan.first_seed) {
                samples.push(case, &row);
            }
        }
        samples
    }
}
