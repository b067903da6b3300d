//! Runs a list of jobs in web workers, and reports their outcomes in the list's order, so that the result doesn't
//! depend on the number of cores.

use super::job::{Job, parse_reply};
use crate::ui::browser::workers::pool::{self, WorkerEvent, WorkerPool};
use conclave_custom::course::CheckOutcome;
use conclave_text::t;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::{Rc, Weak};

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

/// Receives each job with its outcome.
type Listener = Rc<dyn Fn(Result<(Job, CheckOutcome), JobError>)>;

/// Dropping the queue terminates its workers.
pub struct JobQueue {
    _state: Rc<RefCell<State>>,
}

struct State {
    code: &'static str,
    jobs: Vec<Job>,
    /// Identifies each job by its index.
    pool: Option<WorkerPool<usize>>,
    started: usize,
    reported: usize,
    /// Outcomes that wait for an earlier job.
    finished: BTreeMap<usize, CheckOutcome>,
    listener: Listener,
}

impl JobQueue {
    pub fn start(code: &'static str, jobs: Vec<Job>, listener: Listener) -> Result<JobQueue, JobError> {
        let size = pool::default_size().min(MAX_WORKERS).min(jobs.len());
        let state = State { code, jobs, pool: None, started: 0, reported: 0, finished: BTreeMap::new(), listener };
        let state = Rc::new(RefCell::new(state));
        let weak = Rc::downgrade(&state);
        let pool = WorkerPool::start(size, move |worker, event| on_event(&weak, worker, event));
        state.borrow_mut().pool = Some(pool.map_err(|_| JobError::NoWorkers)?);
        Ok(JobQueue { _state: state })
    }
}

fn on_event(state: &Weak<RefCell<State>>, worker: usize, event: WorkerEvent<usize>) {
    let Some(strong) = state.upgrade() else { return };
    let listener = Rc::clone(&strong.borrow().listener);
    let received = strong.borrow_mut().receive(worker, event);
    // The listener may drop the queue, which ends the reports.
    drop(strong);
    if let Err(error) = received {
        return listener(Err(error));
    }
    while let Some(report) = state.upgrade().and_then(|state| state.borrow_mut().next_report()) {
        listener(Ok(report));
    }
}

impl State {
    /// Records a worker's reply, or its message that it is ready, and sends it the next job.
    fn receive(&mut self, worker: usize, event: WorkerEvent<usize>) -> Result<(), JobError> {
        match event {
            WorkerEvent::Ready => {}
            WorkerEvent::Done(job, output) => {
                self.finished.insert(job, parse_reply(&output.text).ok_or(JobError::NoWorkers)?);
            }
            WorkerEvent::Progress(_) => return Ok(()),
            WorkerEvent::Failed(_, error) => return Err(JobError::Worker(error)),
            WorkerEvent::Unavailable => return Err(JobError::NoWorkers),
        }
        let has_finding = self.finished.values().any(|outcome| outcome.finding.is_some());
        if let Some(job) = self.jobs.get(self.started).filter(|_| !has_finding) {
            if !self.pool.as_ref().is_some_and(|pool| pool.send(worker, self.started, &job.to_message(self.code))) {
                return Err(JobError::NoWorkers);
            }
            self.started += 1;
        }
        Ok(())
    }

    fn next_report(&mut self) -> Option<(Job, CheckOutcome)> {
        let outcome = self.finished.remove(&self.reported)?;
        self.reported += 1;
        Some((self.jobs[self.reported - 1].clone(), outcome))
    }
}
