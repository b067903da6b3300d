//! Answer links: the URL of an exercise plus a student's run, as in `#/learn/exercises/ID?answer=RUN`.

use super::grading::Exercise;
use super::submission::SubmissionError;
use conclave_engine::playback::Recording;
use conclave_formats::RunSourceError;
use conclave_formats::link::{ShareLink, SharedRun};
use conclave_formats::url::{LearnPage, RouteError};

impl Exercise {
    /// The URL fragment that a student hands in. `page` is the page of this exercise. The link is positioned at the
    /// end of the graded run, so that `conclave-cli run` reports on all of it.
    pub fn answer_link(&self, page: &LearnPage, run: &Recording) -> String {
        let run = ShareLink::from_recording(run.clone(), self.end_time(run)).encode();
        LearnPage::Answer { exercise: Box::new(page.clone()), run }.to_fragment()
    }
}

/// Decodes the `answer` parameter of an answer link.
///
/// # Errors
/// The parameter is damaged, comes from a newer version or holds two runs.
pub fn decode_answer(payload: &str) -> Result<Recording, SubmissionError> {
    match ShareLink::parse(payload).map(|link| link.shared) {
        Ok(SharedRun::Single(run)) => Ok(run),
        Ok(SharedRun::Pair(..)) => Err(SubmissionError::TwoRuns),
        Err(error) => Err(SubmissionError::InvalidRun(RunSourceError::Url(vec![RouteError::Link(error)]))),
    }
}
