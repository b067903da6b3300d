//! The state of "Find my bug" and of a task's check. Only one of them runs at a time, and they share their result.

use super::job::{Job, parse_reply};
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::scope::LatestTask;
use crate::ui::browser::workers::pool::{self, WorkerEvent, WorkerPool};
use crate::ui::features::code_editor::workspace::CodeWorkspace;
use conclave_custom::bug_search::DEFAULT_ROUNDS;
use conclave_custom::course::{CheckOutcome, Finding, Task, part_count};
use conclave_engine::scenarios::Scenario;
use conclave_state::job_queue::JobQueue;
use conclave_text::t;
use leptos::prelude::*;
use std::ops::Range;

/// Each worker fills its own cache of handler calls, so more of them gain little.
const MAX_WORKERS: usize = 4;

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum JobError {
    #[error("{}", t!("find-no-workers"))]
    NoWorkers,
    /// A worker's own description of its failure.
    #[error("{0}")]
    Worker(String),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Phase {
    Idle,
    Searching,
    Stopped,
    NothingFound,
    /// A task's check found nothing.
    Passed(Task),
    Found(Box<Finding>),
    Failed(JobError),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Progress {
    pub runs: u64,
    pub finished_jobs: usize,
    pub total_jobs: usize,
    /// The number of the first round that hasn't finished.
    next_round: u64,
    /// Whether the last counterexample still fails, once it has been rerun.
    pub still_fails: Option<bool>,
}

#[derive(Clone, Copy)]
pub struct Finder {
    workspace: CodeWorkspace,
    phase: RwSignal<Phase>,
    progress: RwSignal<Progress>,
    last_counterexample: StoredValue<Option<Scenario>>,
    /// Runs the editor's code on the page before the workers start.
    preparation: LatestTask,
    queue: StoredValue<JobQueue<Job, CheckOutcome>>,
    /// Identifies each job by its index in the queue.
    pool: WorkerPool<usize>,
}

impl Finder {
    /// Provides the context for `FindBug` and `CourseTask`.
    pub fn provide() {
        let finder = Finder {
            workspace: CodeWorkspace::from_context(),
            phase: RwSignal::new(Phase::Idle),
            progress: RwSignal::default(),
            last_counterexample: StoredValue::new(None),
            preparation: LatestTask::default(),
            queue: StoredValue::new(JobQueue::new(Vec::new())),
            pool: WorkerPool::default(),
        };
        // A result doesn't apply to edited code, but a finding stays in view while the user fixes it.
        Effect::new(move |_| {
            finder.workspace.text().with(|_| ());
            if !matches!(*finder.phase.read_untracked(), Phase::Found(_) | Phase::Idle) {
                finder.end(Phase::Idle);
            }
        });
        Effect::new(move |_| {
            finder.workspace.task();
            finder.last_counterexample.set_value(None);
            finder.end(Phase::Idle);
        });
        provide_context(finder);
    }

    pub fn from_context() -> Finder {
        use_context().expect("the code panel provides the finder")
    }

    pub fn workspace(self) -> CodeWorkspace {
        self.workspace
    }

    pub fn phase(self) -> Phase {
        self.phase.get()
    }

    pub fn progress(self) -> Progress {
        self.progress.get()
    }

    pub fn is_searching(self) -> bool {
        *self.phase.read() == Phase::Searching
    }

    pub fn find_bug(self) {
        self.start(self.rerun().into_iter().chain(rounds(0..DEFAULT_ROUNDS)).collect(), Progress::default());
    }

    /// Continues a search that found nothing, for as many rounds again.
    pub fn search_longer(self) {
        let progress = self.progress.get_untracked();
        let first = progress.next_round;
        self.start(rounds(first..first + first.max(DEFAULT_ROUNDS)).collect(), progress);
    }

    pub fn check(self, task: Task) {
        // An early step needn't elect a leader, so a counterexample may not apply to it.
        let rerun = self.rerun().filter(|_| task.is_exercise());
        let parts = (0..part_count(task)).map(|part| Job::Check(task, part));
        self.start(rerun.into_iter().chain(parts).collect(), Progress::default());
    }

    pub fn stop(self) {
        self.end(Phase::Stopped);
    }

    pub fn close_result(self) {
        self.end(Phase::Idle);
    }

    /// Stops the workers, if any are running.
    fn end(self, phase: Phase) {
        self.preparation.cancel();
        self.pool.stop();
        self.phase.set(phase);
    }

    fn rerun(self) -> Option<Job> {
        self.last_counterexample.get_value().map(|scenario| Job::Rerun(Box::new(scenario)))
    }

    fn start(self, jobs: Vec<Job>, progress: Progress) {
        self.progress.set(Progress { finished_jobs: 0, total_jobs: jobs.len(), ..progress });
        self.end(Phase::Searching);
        self.queue.set_value(JobQueue::new(jobs));
        self.preparation.start(async move {
            let code = self.workspace.run().await.and_then(|algorithm| algorithm.code());
            let Some(code) = code else { return self.end(Phase::Idle) };
            self.workspace.session().pause();
            self.start_workers(code);
        });
    }

    fn start_workers(self, code: &'static str) {
        let size = pool::default_size().min(MAX_WORKERS).min(self.progress.get_untracked().total_jobs);
        let listener = move |worker, event| {
            if let Err(error) = self.on_event(code, worker, event) {
                self.end(Phase::Failed(error));
            }
        };
        if self.pool.start(size, listener).is_err() {
            self.end(Phase::Failed(JobError::NoWorkers));
        }
    }

    fn on_event(self, code: &'static str, worker: usize, event: WorkerEvent<usize>) -> Result<(), JobError> {
        match event {
            WorkerEvent::Ready => self.send_job(code, worker)?,
            WorkerEvent::Progress(_) => {}
            WorkerEvent::Done(index, output) => {
                self.finish_job(index, parse_reply(&output.text).ok_or(JobError::NoWorkers)?);
                self.send_job(code, worker)?;
            }
            WorkerEvent::Failed(error) => return Err(JobError::Worker(error)),
            WorkerEvent::LoadFailed | WorkerEvent::Unavailable => {
                self.end(Phase::Idle);
                self.pool.offer_retry(move || {
                    self.queue.update_value(JobQueue::requeue);
                    self.phase.set(Phase::Searching);
                    self.start_workers(code);
                });
            }
        }
        Ok(())
    }

    fn send_job(self, code: &str, worker: usize) -> Result<(), JobError> {
        let Some((index, job)) = self.queue.write_value().next_job() else { return Ok(()) };
        if self.pool.send(worker, index, &job.to_message(code)) { Ok(()) } else { Err(JobError::NoWorkers) }
    }

    fn finish_job(self, index: usize, outcome: CheckOutcome) {
        let (mut queue, has_finding) = (self.queue.write_value(), outcome.finding.is_some());
        queue.finish(index, outcome, has_finding);
        while let Some((job, outcome)) = queue.next_report() {
            self.record(&job, outcome);
        }
    }

    fn record(self, job: &Job, CheckOutcome { runs, finding }: CheckOutcome) {
        let mut progress = self.progress.get_untracked();
        progress.finished_jobs += 1;
        progress.runs += runs;
        match job {
            Job::Rerun(_) => progress.still_fails = Some(finding.is_some()),
            Job::Round(round) => progress.next_round = round + 1,
            Job::Check(..) => {}
        }
        self.progress.set(progress);
        match (finding, job) {
            (Some(finding), _) => {
                if finding.kind.is_some() {
                    self.last_counterexample.set_value(Some(finding.scenario.clone()));
                }
                self.end(Phase::Found(Box::new(finding)));
            }
            _ if progress.finished_jobs < progress.total_jobs => {}
            (None, Job::Check(task, _)) => {
                self.end(Phase::Passed(*task));
                self.workspace.session().set_playing(!prefers_reduced_motion());
            }
            (None, _) => self.end(Phase::NothingFound),
        }
    }
}

fn rounds(numbers: Range<u64>) -> impl Iterator<Item = Job> {
    numbers.map(Job::Round)
}
