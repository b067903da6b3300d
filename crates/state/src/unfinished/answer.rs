//! A student's answer to an exercise.

use super::{Work, encode_run};
use crate::open_run::OpenRun;
use conclave_learn::exercise::{Outcome, Progress};
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Answer {
    run: String,
    /// The run with its playback position, branches and undone actions.
    state: String,
    pub faults: u32,
    pub is_solved: bool,
}

impl Answer {
    pub fn new(run: &OpenRun, progress: &Progress) -> Answer {
        Answer {
            run: encode_run(run.recording()),
            state: run.serialize(""),
            faults: progress.faults,
            is_solved: progress.outcome == Outcome::Solved,
        }
    }

    /// Opens the answer, paused. Returns whether it could.
    pub fn restore(&self, run: &mut OpenRun) -> bool {
        run.restore(&self.state, "", false)
    }
}

impl Work for Answer {
    fn is_same_version(&self, other: &Answer) -> bool {
        self.run == other.run
    }
}
