//! A learner's progress in all of Learn. Times are in seconds from any epoch.
//!
//! A merge takes the union or the maximum of every field, so it loses nothing, and neither its order nor a repetition
//! matters. A deletion leaves no marker. It returns the progress that it removed, and merging that undoes it.

mod attempt;
mod file;
mod item;

pub(crate) use attempt::Place;
pub use attempt::{DesignVersion, MockAttempt, Screen};
pub use file::{CodeProgress, ExerciseWork, ReadProgress};
pub use item::ItemProgress;

use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;

/// The ID of a placeholder progress item that holds the answer counts imported from the separate practice score of
/// earlier releases.
const LEGACY_SCORE_ID: &str = "practice/earlier-score";

/// Questions that Practice no longer asks. Saved progress may still list them.
pub const RETIRED_QUESTIONS: [&str; 7] = [
    "raft-start/first",
    "raft-start/winner",
    "raft-crash/winner",
    "raft-votes/next",
    "raft-tie/first",
    "paxos-crash/winner",
    "recipe-crash/winner",
];

/// A learner's correct answers, misses and review schedule, by item id such as `interview/split-brain`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct TrainerProgress {
    entries: BTreeMap<String, ItemProgress>,
    /// The latest attempt at each mock interview, by the interview's id.
    mocks: BTreeMap<String, MockAttempt>,
}

impl TrainerProgress {
    pub fn get(&self, id: &str) -> Option<&ItemProgress> {
        self.entries.get(id)
    }

    /// Takes back the change that turned an item from `before` into `after`, unless it has changed again since.
    pub fn revert(&mut self, id: &str, before: ItemProgress, after: &ItemProgress) {
        if self.get(id) == Some(after) {
            self.entries.insert(id.to_owned(), before);
        }
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    pub fn is_finished(&self, id: &str) -> bool {
        self.get(id).is_some_and(|entry| entry.finished)
    }

    /// Records that the learner is at the one-based step `position` of the lesson `id`. `now` is the wall-clock time in
    /// seconds.
    pub fn record_position(&mut self, id: &str, position: usize, now: u64) {
        self.touch(id, now).positions = BTreeSet::from([position]);
    }

    pub fn record_finished(&mut self, id: &str, now: u64) {
        self.touch(id, now).finished = true;
    }

    /// Marks an item as unfinished, keeping its answers and reviews. Returns what it removed.
    pub fn reopen(&mut self, id: &str) -> TrainerProgress {
        let mut removed = TrainerProgress::default();
        if let Some(entry) = self.entries.get_mut(id).filter(|entry| entry.finished) {
            entry.finished = false;
            removed.record_finished(id, entry.last_seen_s);
        }
        removed
    }

    fn touch(&mut self, id: &str, now: u64) -> &mut ItemProgress {
        let entry = self.entries.entry(id.to_owned()).or_default();
        entry.last_seen_s = now;
        entry
    }

    pub fn mock_attempt(&self, mock_id: &str) -> MockAttempt {
        self.mocks.get(mock_id).cloned().unwrap_or_default()
    }

    pub fn record_mock_attempt(&mut self, mock_id: &str, attempt: MockAttempt) {
        self.mocks.insert(mock_id.to_owned(), attempt);
    }

    /// Starts a design over. Returns what it removed.
    pub fn remove_mock_attempt(&mut self, mock_id: &str) -> TrainerProgress {
        TrainerProgress { entries: BTreeMap::new(), mocks: self.mocks.remove_entry(mock_id).into_iter().collect() }
    }

    /// The number of design versions that are kept beside the current ones.
    pub fn other_version_count(&self) -> usize {
        self.mocks.values().map(|attempt| attempt.other_versions().len()).sum()
    }

    /// The practice score, as (correct answers, all answers).
    pub fn practice_score(&self) -> (u64, u64) {
        let (_, correct, missed) = self.totals("practice/");
        (correct, correct.saturating_add(missed))
    }

    /// Sets the practice score to zero, and returns what it removed. Missed questions stay scheduled for review.
    pub fn reset_practice_score(&mut self) -> TrainerProgress {
        let mut removed = TrainerProgress::default();
        removed.entries.extend(self.entries.remove_entry(LEGACY_SCORE_ID));
        for (id, entry) in self.entries.iter_mut().filter(|(id, _)| id.starts_with("practice/")) {
            let counts = removed.touch(id, entry.last_seen_s);
            counts.correct = take(&mut entry.correct);
            counts.missed = take(&mut entry.missed);
        }
        removed
    }

    /// Reads the practice score that earlier releases stored separately as `correct/total`.
    pub fn parse_legacy_score(score: &str) -> Option<(u64, u64)> {
        let number = |text: &str| text.parse::<u32>().ok().map(u64::from);
        score.split_once('/').and_then(|(correct, total)| number(correct).zip(number(total)))
    }

    /// Takes over a score for `parse_legacy_score`. Answers that are already recorded here aren't counted twice.
    pub fn absorb_legacy_score(&mut self, score: &str) {
        let Some((correct, total)) = Self::parse_legacy_score(score) else { return };
        let (_, known_correct, known_missed) = self.totals("practice/");
        let extra_correct = correct.saturating_sub(known_correct);
        let extra_missed = total.saturating_sub(correct).saturating_sub(known_missed);
        if extra_correct + extra_missed > 0 {
            let entry = self.entries.entry(LEGACY_SCORE_ID.to_owned()).or_default();
            entry.correct.untimed += extra_correct;
            entry.missed.untimed += extra_missed;
        }
    }

    /// Counts an answer without scheduling a review.
    pub fn count_answer(&mut self, id: &str, is_correct: bool, now: u64) {
        self.touch(id, now).count_answer(is_correct, now);
    }

    pub fn record_answer(&mut self, id: &str, is_correct: bool, now: u64) {
        self.count_answer(id, is_correct, now);
        self.touch(id, now).schedule_after_answer(is_correct, now);
    }

    /// Like `record_answer`, but a first review counts even if the learner didn't wait the few minutes for it.
    pub fn record_review(&mut self, id: &str, is_correct: bool, now: u64) {
        self.touch(id, now).skip_first_wait(now);
        self.record_answer(id, is_correct, now);
    }

    pub(crate) fn cancel_review(&mut self, id: &str, now: u64) {
        self.touch(id, now).cancel_review();
    }

    /// The next review time (in seconds) and the id of each practice item that the learner missed and has not yet
    /// learned.
    pub fn scheduled(&self) -> impl Iterator<Item = (u64, &str)> {
        let is_retired = |id: &str| id.strip_prefix("practice/").is_some_and(|id| RETIRED_QUESTIONS.contains(&id));
        let entries = self.entries.iter().filter(move |(id, _)| !is_retired(id));
        entries.filter_map(|(id, entry)| Some((entry.due_s()?, id.as_str())))
    }

    /// Whether the item was missed and hasn't been learned since.
    pub fn needs_review(&self, id: &str) -> bool {
        self.get(id).is_some_and(|entry| entry.due_s().is_some())
    }

    /// Returns (items seen, correct answers, misses) for the ids that start with `prefix`.
    pub fn totals(&self, prefix: &str) -> (u64, u64, u64) {
        let entries = self.entries.iter().filter(|(id, _)| id.starts_with(prefix));
        entries.fold((0, 0, 0), |(seen, correct, missed), (_, entry)| {
            (seen + 1, entry.correct.count().saturating_add(correct), entry.missed.count().saturating_add(missed))
        })
    }

    /// Adds the progress of another device or tab.
    pub fn merge(&mut self, other: TrainerProgress) {
        for (id, entry) in other.entries {
            self.entries.entry(id).or_default().merge(entry);
        }
        for (id, attempt) in other.mocks {
            self.mocks.entry(id).or_default().merge(attempt);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::item::REVIEW_INTERVALS_S;
    use super::*;

    #[test]
    fn missed_item_is_reviewed_until_learned() {
        let (mut progress, id) = (TrainerProgress::default(), "interview/isr");
        progress.record_answer(id, true, 0);
        assert!(!progress.needs_review(id), "never missed");
        progress.record_answer(id, false, 0);
        let mut now = 0;
        for interval in REVIEW_INTERVALS_S {
            now += interval;
            assert_eq!(progress.scheduled().next(), Some((now, id)));
            progress.record_answer(id, true, now);
        }
        assert!(!progress.needs_review(id), "the item is learned");
    }
}
