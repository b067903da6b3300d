//! Hands out jobs to workers and reports their outcomes in the jobs' order, so that the result of a search doesn't
//! depend on the number of cores.

use std::collections::BTreeMap;

pub struct JobQueue<Job, Outcome> {
    jobs: Vec<Job>,
    started: usize,
    reported: usize,
    /// Outcomes that wait for an earlier job.
    finished: BTreeMap<usize, Outcome>,
}

impl<Job: Clone, Outcome> JobQueue<Job, Outcome> {
    pub fn new(jobs: Vec<Job>) -> Self {
        JobQueue { jobs, started: 0, reported: 0, finished: BTreeMap::new() }
    }

    /// The next job to run, with its index.
    pub fn next_job(&mut self) -> Option<(usize, Job)> {
        let job = self.jobs.get(self.started)?.clone();
        self.started += 1;
        Some((self.started - 1, job))
    }

    /// Records a job's outcome. If that ends the search, no later job is started or reported.
    pub fn finish(&mut self, index: usize, outcome: Outcome, ends_search: bool) {
        self.finished.insert(index, outcome);
        if ends_search {
            self.jobs.truncate(index + 1);
        }
    }

    /// The first job that hasn't been reported, once it has finished.
    pub fn next_report(&mut self) -> Option<(Job, Outcome)> {
        let outcome = self.finished.remove(&self.reported)?;
        let job = self.jobs.get(self.reported)?.clone();
        self.reported += 1;
        Some((job, outcome))
    }

    /// Hands out every job that hasn't been reported once more, for when the workers are lost.
    pub fn requeue(&mut self) {
        self.started = self.reported;
        self.finished.clear();
    }
}
