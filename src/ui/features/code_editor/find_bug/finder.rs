//! The state of "Find my bug" and of a task's check. Only one of them runs at a time, and they share their result.

use super::job::Job;
use super::job_queue::{JobError, JobQueue};
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::features::code_editor::workspace::CodeWorkspace;
use conclave_custom::bug_search::DEFAULT_ROUNDS;
use conclave_custom::course::{CheckOutcome, Finding, Task, part_count};
use conclave_engine::scenarios::Scenario;
use leptos::prelude::*;
use leptos::task::spawn_local;
use std::ops::Range;
use std::rc::Rc;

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
    pub workspace: CodeWorkspace,
    pub phase: RwSignal<Phase>,
    pub progress: RwSignal<Progress>,
    last_counterexample: StoredValue<Option<Scenario>>,
    queue: StoredValue<Option<JobQueue>, LocalStorage>,
}

impl Finder {
    /// Provides the context for `FindBug` and `CourseTask`.
    pub fn provide() {
        let finder = Finder {
            workspace: CodeWorkspace::from_context(),
            phase: RwSignal::new(Phase::Idle),
            progress: RwSignal::default(),
            last_counterexample: StoredValue::new(None),
            queue: StoredValue::new_local(None),
        };
        // A result doesn't apply to edited code, but a finding stays in view while the user fixes it.
        Effect::new(move |_| {
            finder.workspace.text.with(|_| ());
            if !matches!(*finder.phase.read_untracked(), Phase::Found(_) | Phase::Idle) {
                finder.end(Phase::Idle);
            }
        });
        Effect::new(move |_| {
            finder.workspace.task.with(|_| ());
            finder.last_counterexample.set_value(None);
            finder.end(Phase::Idle);
        });
        provide_context(finder);
    }

    pub fn from_context() -> Finder {
        use_context().expect("the code panel provides the finder")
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

    /// Stops the workers, if any are running.
    pub fn end(self, phase: Phase) {
        self.queue.set_value(None);
        self.phase.set(phase);
    }

    fn rerun(self) -> Option<Job> {
        self.last_counterexample.get_value().map(|scenario| Job::Rerun(Box::new(scenario)))
    }

    fn start(self, jobs: Vec<Job>, progress: Progress) {
        self.progress.set(Progress { finished_jobs: 0, total_jobs: jobs.len(), ..progress });
        self.end(Phase::Searching);
        spawn_local(async move {
            let code = self.workspace.run().await.and_then(|algorithm| algorithm.code());
            // The user may have stopped the search, edited the code or closed the panel while it loaded.
            if self.phase.try_get_untracked() != Some(Phase::Searching) {
                return;
            }
            let Some(code) = code else { return self.end(Phase::Idle) };
            self.workspace.session.pause();
            let listener = move |report: Result<(Job, CheckOutcome), JobError>| match report {
                Ok((job, outcome)) => self.record(&job, outcome),
                Err(error) => self.end(Phase::Failed(error)),
            };
            match JobQueue::start(code, jobs, Rc::new(listener)) {
                Ok(queue) => self.queue.set_value(Some(queue)),
                Err(error) => self.end(Phase::Failed(error)),
            }
        });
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
                self.workspace.session.playing().set(!prefers_reduced_motion());
            }
            (None, _) => self.end(Phase::NothingFound),
        }
    }
}

fn rounds(numbers: Range<u64>) -> impl Iterator<Item = Job> {
    numbers.map(Job::Round)
}
