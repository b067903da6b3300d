//! Keeps the learner's progress in local storage. It never leaves the browser.

use crate::ui::browser::storage::{leave_guard, saved_work, storage_key};
use crate::ui::browser::timers::now_s;
use crate::ui::features::work_storage::WorkStorage;
use conclave_learn::TrainerProgress;
use conclave_learn::review::Review;
use conclave_state::progress_store::{self, Deletion};

/// It also starts the keys of what was deleted from the progress.
const STORAGE_KEY: &str = storage_key!("trainer");

pub fn load() -> TrainerProgress {
    progress_store::load(&WorkStorage, now_s())
}

/// Loads the saved progress, and reruns the calling view or effect whenever any tab changes it.
pub fn watch() -> TrainerProgress {
    saved_work::track(STORAGE_KEY);
    load()
}

/// Applies `change` to the learner's progress and saves the result. `change` also receives the current time in seconds.
pub fn update(change: impl FnOnce(&mut TrainerProgress, u64)) {
    let now = now_s();
    progress_store::update(&WorkStorage, now, |progress| change(progress, now));
}

/// Whether closing the tab would lose progress. Tracks the answer.
pub fn has_unsaved() -> bool {
    saved_work::has_unsaved(STORAGE_KEY)
}

/// Deletes the progress that `remove` takes out and returns. An `UndoButton` restores it.
pub fn delete(deletion: &Deletion, remove: impl FnOnce(&mut TrainerProgress) -> TrainerProgress) {
    progress_store::delete(&WorkStorage, now_s(), deletion, remove);
}

/// Tracks the answer.
pub fn can_undo(deletion: &Deletion) -> bool {
    saved_work::track(STORAGE_KEY);
    progress_store::can_undo(&WorkStorage, deletion)
}

pub fn undo(deletion: &Deletion) {
    progress_store::undo(&WorkStorage, now_s(), deletion);
}

pub fn forget_deleted() {
    progress_store::forget_deleted(&WorkStorage);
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
    leave_guard::release_all(storage_key!("exercise."));
}
