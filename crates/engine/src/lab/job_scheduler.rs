//! Splits an experiment's trials into jobs and tracks progress.

/// Target duration of a job (a batch of trials sent to a worker), at the start of an experiment and at most. Short jobs
/// give every configuration results early. Longer ones leave workers waiting for their next job less often.
const JOB_MS: (f64, f64) = (40.0, 250.0);
/// Trials per batch sent to a worker, until the time per trial is known for that configuration.
const INITIAL_JOB_SIZE: u64 = 5;
/// A job takes its configuration ahead of the others by at most this many trials, or else by a quarter of its trials so
/// far. Stopping discards that lead.
const MIN_LEAD: u64 = 20;
/// Minimum time between redraws of the plot, at the start of an experiment and at most. A redraw takes a core away from
/// the workers, and the plot changes less the longer the experiment has run.
const REDRAW_INTERVAL_MS: (f64, f64) = (180.0, 1_000.0);
/// Jobs and redraw intervals grow to this fraction of the time for which the experiment has run.
const INTERVAL_GROWTH: f64 = 0.1;

/// A batch of trials for a worker: a range of seeds to run for one case (one configuration in the experiment).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Job {
    pub case: usize,
    pub first_seed: u64,
    pub count: u32,
}

/// The experiment's status. Browser tests match these variant names in `data-phase`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Phase {
    #[default]
    Idle,
    Running,
    Stopped,
    Done,
}

#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Progress {
    pub phase: Phase,
    pub done: u64,
    pub total: u64,
    /// Estimated time remaining. `None` until the time per trial has been measured for every configuration.
    pub remaining_ms: Option<f64>,
    pub elapsed_ms: f64,
}

#[derive(Default)]
pub struct JobScheduler {
    pub first_seed: u64,
    pub trials: u64,
    /// The number of trials sent to workers so far, for each case (configuration) of the experiment.
    pub dispatched: Vec<u64>,
    /// Estimated wall-clock time per trial for each case (configuration) of the experiment, or zero if unknown.
    pub cost_ms: Vec<f64>,
    pub done: u64,
    pub started_ms: f64,
    pub last_redraw_ms: f64,
    pub running: bool,
}

impl JobScheduler {
    /// A duration that grows from `shortest` to `longest` as the experiment runs.
    fn interval(&self, (shortest, longest): (f64, f64)) -> f64 {
        ((self.last_redraw_ms - self.started_ms) * INTERVAL_GROWTH).clamp(shortest, longest)
    }

    /// Returns the next batch of trials for a worker, from the configuration that has had the fewest trials dispatched.
    pub fn next_job(&mut self) -> Option<Job> {
        if !self.running {
            return None;
        }
        let (case, &dispatched) = self.dispatched.iter().enumerate().min_by_key(|&(_, &dispatched)| dispatched)?;
        let remaining = self.trials - dispatched;
        if remaining == 0 {
            return None;
        }
        let size = match self.cost_ms[case] {
            cost_ms if cost_ms > 0.0 => (self.interval(JOB_MS) / cost_ms) as u64,
            _ => INITIAL_JOB_SIZE,
        };
        let max_lead = if self.dispatched.len() > 1 { MIN_LEAD.max(dispatched / 4) } else { u64::MAX };
        let count = size.clamp(1, 5_000).min(max_lead).min(remaining);
        self.dispatched[case] += count;
        Some(Job { case, first_seed: self.first_seed + dispatched, count: count as u32 })
    }

    /// Records that a worker finished the batch of trials `job` in `elapsed_ms`. `now` is the wall-clock time in
    /// milliseconds. Returns the overall progress and whether to redraw the plot.
    pub fn complete(&mut self, job: Job, elapsed_ms: f64, now: f64, worker_count: usize) -> (Progress, bool) {
        let cost_ms = elapsed_ms / f64::from(job.count.max(1));
        let estimate = &mut self.cost_ms[job.case];
        *estimate = if *estimate > 0.0 { (*estimate + cost_ms) / 2.0 } else { cost_ms.max(1e-4) };
        self.done += u64::from(job.count);
        let total = self.trials * self.dispatched.len() as u64;
        let is_done = self.done >= total;
        let cases = self.dispatched.iter().zip(&self.cost_ms);
        let pending_ms: f64 = cases.map(|(&dispatched, cost_ms)| (self.trials - dispatched) as f64 * cost_ms).sum();
        let all_known = self.cost_ms.iter().all(|&cost_ms| cost_ms > 0.0);
        self.running &= !is_done;
        let should_redraw = now - self.last_redraw_ms > self.interval(REDRAW_INTERVAL_MS);
        if should_redraw {
            self.last_redraw_ms = now;
        }
        let progress = Progress {
            phase: if is_done { Phase::Done } else { Phase::Running },
            done: self.done,
            total,
            remaining_ms: all_known.then_some(pending_ms / worker_count as f64),
            elapsed_ms: now - self.started_ms,
        };
        (progress, should_redraw)
    }
}
