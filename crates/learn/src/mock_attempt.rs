//! A candidate's way through one mock interview. It is saved after every change, so that it survives a reload.

pub use crate::trainer_progress::MockAttempt;

use crate::TrainerProgress;
use crate::interview::{MockInterview, Prompt};
use crate::study_plan::{card_key, mock_key};
use std::collections::BTreeSet;

/// What a mock interview currently shows. Prompts are identified by their zero-based index.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MockPhase {
    Intro,
    /// The candidate is answering this prompt out loud.
    Answering(usize),
    /// The candidate is comparing their answer to this prompt with the model answer.
    Reviewing(usize),
    Summary,
}

impl MockAttempt {
    pub fn phase(&self, mock: &MockInterview) -> MockPhase {
        match self.part.checked_sub(1) {
            None => MockPhase::Intro,
            Some(index) if index >= mock.prompts.len() => MockPhase::Summary,
            Some(index) if index < self.covered.len() => MockPhase::Reviewing(index),
            Some(index) => MockPhase::Answering(index),
        }
    }

    /// Moves the mock interview to its next phase, or back to the intro from the summary. On reaching the summary,
    /// records the results in `progress`. `now` is the wall-clock time in seconds.
    pub fn advance(&mut self, mock: &MockInterview, progress: &mut TrainerProgress, now: u64) {
        match self.phase(mock) {
            MockPhase::Answering(index) => self.covered.resize(index + 1, BTreeSet::new()),
            MockPhase::Summary => *self = MockAttempt::default(),
            MockPhase::Intro | MockPhase::Reviewing(_) => {
                self.part += 1;
                self.started_s = now;
                if self.phase(mock) == MockPhase::Summary {
                    self.record_results(mock, progress, now);
                }
            }
        }
    }

    /// Returns to the previous prompt, keeping all answers.
    pub fn go_back(&mut self) {
        if self.part > 1 {
            self.part -= 1;
        }
    }

    /// The seconds left to answer `prompt`, which must be the open one. `now` is the wall-clock time in seconds.
    pub fn seconds_left(&self, prompt: &Prompt, now: u64) -> u64 {
        prompt.seconds.saturating_sub(now.saturating_sub(self.started_s))
    }

    pub fn is_covered(&self, prompt: usize, point: usize) -> bool {
        self.covered.get(prompt).is_some_and(|points| points.contains(&point))
    }

    pub fn set_covered(&mut self, prompt: usize, point: usize, is_covered: bool) {
        let Some(points) = self.covered.get_mut(prompt) else { return };
        if is_covered {
            points.insert(point);
        } else {
            points.remove(&point);
        }
    }

    /// The rubric points that the candidate didn't check, each with the id of the card that covers it, if any.
    pub fn missed_points<'a>(&self, mock: &'a MockInterview) -> Vec<(&'a str, Option<&'a str>)> {
        let mut missed = Vec::new();
        for (index, prompt) in mock.prompts.iter().enumerate() {
            let unchecked = prompt.rubric.iter().enumerate().filter(|&(point, _)| !self.is_covered(index, point));
            missed.extend(unchecked.map(|(point, text)| (text.as_str(), prompt.card_for_point(point))));
        }
        missed
    }

    /// Records in `progress` one result for each interview question that covers a rubric point. A question counts as
    /// missed if any of the points that it covers is unchecked.
    fn record_results(&self, mock: &MockInterview, progress: &mut TrainerProgress, now: u64) {
        let missed = self.missed_points(mock);
        let card_ids: BTreeSet<&str> =
            mock.prompts.iter().flat_map(|prompt| &prompt.point_card_ids).map(String::as_str).collect();
        for card_id in card_ids.into_iter().filter(|id| !id.is_empty()) {
            let is_correct = missed.iter().all(|&(_, missed_card)| missed_card != Some(card_id));
            progress.record_answer(&card_key(card_id), is_correct, now);
        }
        progress.record_finished(&mock_key(&mock.id), now);
    }
}
