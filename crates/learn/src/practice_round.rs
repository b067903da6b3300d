//! A visit to Practice: the chosen topic and difficulty, and the questions so far. It can be saved and continued.

use crate::TrainerProgress;
use crate::practice::{PracticeError, PracticeQuestion, Situation, generate_unseen, regenerate, studied};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The number of recent questions that are excluded from the next pick.
const RECENT_LIMIT: usize = 10;
const ANY_LEVEL: u64 = 0;

/// The ID of an algorithm, `Topic::STUDIED`, or an empty string for every question.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Topic(pub String);

impl Topic {
    /// Selects what the learner has studied.
    pub const STUDIED: &str = "studied";

    /// The difficulties at which this topic has a question.
    pub fn levels(&self, situations: &[Situation], progress: &TrainerProgress) -> BTreeSet<u64> {
        self.select(situations, progress).iter().map(|situation| situation.level).collect()
    }

    fn select(&self, situations: &[Situation], progress: &TrainerProgress) -> Vec<Situation> {
        if self.0 == Topic::STUDIED {
            return studied(situations, progress);
        }
        situations.iter().filter(|situation| situation.matches(&self.0, ANY_LEVEL)).cloned().collect()
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Round {
    pub topic: Topic,
    /// The difficulty, or 0 for any.
    pub level: u64,
    seed: u64,
    /// The IDs of the latest questions. The open one is the last.
    recent: Vec<String>,
}

impl Round {
    /// Starts with one of the easiest questions about what the learner has studied.
    pub fn start(situations: &[Situation], progress: &TrainerProgress, seed: u64) -> Round {
        let topic = Topic(Topic::STUDIED.into());
        let easiest = topic.levels(situations, progress).pop_first().unwrap_or(ANY_LEVEL);
        let mut round = Round { topic, level: ANY_LEVEL, seed, recent: Vec::new() };
        round.ask(situations, progress, easiest);
        round
    }

    /// Goes on to another question. If `topic` has none at this `level`, any difficulty will do.
    pub fn deal(&mut self, situations: &[Situation], progress: &TrainerProgress, topic: Topic, level: u64) {
        self.level = if topic.levels(situations, progress).contains(&level) { level } else { ANY_LEVEL };
        self.topic = topic;
        self.seed += 1;
        self.ask(situations, progress, self.level);
    }

    fn ask(&mut self, situations: &[Situation], progress: &TrainerProgress, level: u64) {
        let next = generate_unseen(&self.topic.select(situations, progress), "", level, self.seed, &self.recent);
        self.recent.push(next.map(|question| question.id).unwrap_or_default());
        self.recent.drain(..self.recent.len().saturating_sub(RECENT_LIMIT));
    }

    /// The open question.
    ///
    /// # Errors
    /// No attempt produced a question.
    pub fn question(&self, situations: &[Situation]) -> Result<PracticeQuestion, PracticeError> {
        self.recent.last().and_then(|id| regenerate(situations, id, self.seed)).ok_or(PracticeError::NoQuestion)
    }
}
