//! Keeps the learner's progress in local storage. It never leaves the browser.

use crate::ui::browser::storage::{Area, leave_guard, saved_work, storage_key};
use conclave_learn::TrainerProgress;
use conclave_learn::course::GUIDE_KEY;
use conclave_learn::review::Review;

const STORAGE_KEY: &str = storage_key!("trainer");
/// Earlier releases kept the practice score under this key. It moves into the progress on the next save.
const LEGACY_SCORE_KEY: &str = storage_key!("practice");
/// The guide is a static page, which only sets this flag. It too moves into the progress on the next save.
const GUIDE_FLAG_KEY: &str = storage_key!("guide-read");

/// Seconds since the Unix epoch.
pub fn now_s() -> u64 {
    (js_sys::Date::now() / 1_000.0) as u64
}

/// Loads the saved progress, which is empty if the stored content is invalid.
pub fn load() -> TrainerProgress {
    let mut progress = TrainerProgress::default();
    for copy in saved_work::copies(STORAGE_KEY).filter_map(|text| TrainerProgress::parse(&text).ok()) {
        progress.merge(copy);
    }
    if let Some(score) = Area::Local.get(LEGACY_SCORE_KEY) {
        progress.absorb_legacy_score(&score);
    }
    if Area::Local.get(GUIDE_FLAG_KEY).is_some() {
        progress.record_finished(GUIDE_KEY, now_s());
    }
    progress
}

/// Loads the saved progress, and reruns the calling view or effect whenever any tab changes it.
pub fn watch() -> TrainerProgress {
    saved_work::track(STORAGE_KEY);
    load()
}

/// Applies `change` to the learner's progress and saves the result. `change` also receives the current time in seconds.
pub fn update(change: impl FnOnce(&mut TrainerProgress, u64)) {
    let mut progress = load();
    change(&mut progress, now_s());
    if saved_work::write(STORAGE_KEY, &progress.to_json()) {
        Area::Local.remove(LEGACY_SCORE_KEY);
        Area::Local.remove(GUIDE_FLAG_KEY);
    }
}

/// Whether closing the tab would lose progress. Tracks the answer.
pub fn has_unsaved() -> bool {
    saved_work::has_unsaved(STORAGE_KEY)
}

pub fn clear() {
    Area::Local.remove(LEGACY_SCORE_KEY);
    Area::Local.remove(GUIDE_FLAG_KEY);
    saved_work::remove(STORAGE_KEY);
}

pub fn record_answer(id: &str, is_correct: bool) {
    update(|progress, now| progress.record_answer(id, is_correct, now));
}

/// The number of cards that are due for review now.
pub fn due_count(progress: &TrainerProgress) -> usize {
    Review::next(progress, now_s()).filter(|review| review.wait_s == 0).map_or(0, |review| review.cards.len())
}

/// Records that the user has the progress in a file, so that closing the tab can't lose it.
pub fn mark_exported() {
    leave_guard::release(STORAGE_KEY);
}
