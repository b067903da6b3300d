//! A learner's progress on one item, such as a question or a lesson, with spaced repetition if they missed it.

use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

const MINUTE_S: u64 = 60;
const DAY_S: u64 = 86_400;
/// The delays, in seconds, between reviews of a missed item. A correct answer at a due review moves the item to the
/// next delay. After the last one, it counts as learned.
pub(super) const REVIEW_INTERVALS_S: [u64; 4] = [10 * MINUTE_S, DAY_S, 3 * DAY_S, 7 * DAY_S];
const LEARNED: usize = REVIEW_INTERVALS_S.len();

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(from = "StoredItem", into = "StoredItem")]
pub struct ItemProgress {
    pub correct: Tally,
    pub missed: Tally,
    pub last_seen_s: u64,
    /// Whether the learner has ever completed this lesson, mock interview or study plan step.
    pub finished: bool,
    /// The number of the step at which the learner left a lesson. A merge can leave one from each device.
    pub positions: BTreeSet<usize>,
    /// `None` if the item was never missed.
    schedule: Option<Schedule>,
}

/// Counts answers. The time of an answer identifies it, so a merge counts it once however many copies have it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Tally {
    /// The answers from releases that stored only their number.
    pub(super) untimed: u64,
    times_s: BTreeSet<u64>,
}

/// The reviews that follow a miss. A later miss is greater, and so is a later review of the same miss.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
struct Schedule {
    missed_s: u64,
    /// An index into `REVIEW_INTERVALS_S`, or `LEARNED`.
    step: usize,
    due_s: Option<u64>,
}

impl Tally {
    pub fn count(&self) -> u64 {
        self.untimed.saturating_add(self.times_s.len() as u64)
    }

    fn from_total(total: u64, times_s: BTreeSet<u64>) -> Tally {
        Tally { untimed: total.saturating_sub(times_s.len() as u64), times_s }
    }

    fn add(&mut self, mut now: u64) {
        while !self.times_s.insert(now) {
            now += 1;
        }
    }

    fn merge(&mut self, other: Tally) {
        self.untimed = self.untimed.max(other.untimed);
        self.times_s.extend(other.times_s);
    }
}

impl Schedule {
    fn new(missed_s: u64, step: usize, now: u64) -> Schedule {
        Schedule { missed_s, step, due_s: REVIEW_INTERVALS_S.get(step).map(|interval_s| now + interval_s) }
    }
}

impl ItemProgress {
    /// The time of the next review. `None` if the item is learned or was never missed.
    pub(super) fn due_s(&self) -> Option<u64> {
        self.schedule?.due_s
    }

    pub(super) fn count_answer(&mut self, is_correct: bool, now: u64) {
        let tally = if is_correct { &mut self.correct } else { &mut self.missed };
        tally.add(now);
    }

    pub(super) fn schedule_after_answer(&mut self, is_correct: bool, now: u64) {
        if !is_correct {
            // The previous miss may come from a device whose clock is ahead.
            let missed_s = self.schedule.map_or(now, |schedule| now.max(schedule.missed_s.saturating_add(1)));
            self.schedule = Some(Schedule::new(missed_s, 0, now));
            return;
        }
        let Some(Schedule { missed_s, step, due_s: Some(due_s) }) = self.schedule else { return };
        // A correct answer before the review is due does not advance the schedule.
        let step = if now < due_s { step } else { step + 1 };
        self.schedule = Some(Schedule::new(missed_s, step, now));
    }

    pub(super) fn skip_first_wait(&mut self, now: u64) {
        if let Some(Schedule { step: 0, due_s, .. }) = &mut self.schedule {
            *due_s = Some(now);
        }
    }

    pub(super) fn cancel_review(&mut self) {
        self.schedule = self.schedule.map(|schedule| Schedule::new(schedule.missed_s, LEARNED, 0));
    }

    pub(super) fn merge(&mut self, other: ItemProgress) {
        self.correct.merge(other.correct);
        self.missed.merge(other.missed);
        self.last_seen_s = self.last_seen_s.max(other.last_seen_s);
        self.finished |= other.finished;
        self.positions.extend(other.positions);
        self.schedule = self.schedule.max(other.schedule);
    }
}

#[derive(Serialize, Deserialize)]
struct StoredItem {
    right: u64,
    missed: u64,
    last_s: u64,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    right_s: BTreeSet<u64>,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    missed_s: BTreeSet<u64>,
    /// The time of the miss that started the reviews.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    scheduled_s: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    step: Option<usize>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    due_s: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    finished: Option<bool>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    position: Option<usize>,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    other_positions: BTreeSet<usize>,
}

impl StoredItem {
    fn schedule(&self) -> Option<Schedule> {
        let Some((step, due_s)) = self.step.zip(self.due_s) else {
            return Some(Schedule::new(self.scheduled_s?, LEARNED, 0));
        };
        let step = step.min(LEARNED - 1);
        // Earlier releases didn't store the time of the miss. The latest answer stands in for it.
        let missed_s = self.scheduled_s.unwrap_or(due_s.saturating_sub(REVIEW_INTERVALS_S[step]));
        Some(Schedule { missed_s, step, due_s: Some(due_s) })
    }
}

impl From<StoredItem> for ItemProgress {
    fn from(stored: StoredItem) -> ItemProgress {
        ItemProgress {
            schedule: stored.schedule(),
            correct: Tally::from_total(stored.right, stored.right_s),
            missed: Tally::from_total(stored.missed, stored.missed_s),
            last_seen_s: stored.last_s,
            finished: stored.finished.unwrap_or_default(),
            positions: stored.other_positions.into_iter().chain(stored.position).filter(|&step| step > 0).collect(),
        }
    }
}

impl From<ItemProgress> for StoredItem {
    fn from(mut item: ItemProgress) -> StoredItem {
        StoredItem {
            right: item.correct.count(),
            missed: item.missed.count(),
            last_s: item.last_seen_s,
            scheduled_s: item.schedule.map(|schedule| schedule.missed_s),
            step: item.schedule.map(|schedule| schedule.step).filter(|&step| step != LEARNED),
            due_s: item.due_s(),
            right_s: item.correct.times_s,
            missed_s: item.missed.times_s,
            finished: item.finished.then_some(true),
            position: item.positions.pop_last(),
            other_positions: item.positions,
        }
    }
}
