//! Keeps the learner's progress in local storage. It never leaves the browser.

use crate::ui::app::preferences::read_setting;
use conclave_learn::TrainerProgress;
use leptos::prelude::*;
use std::cell::RefCell;

const STORAGE_KEY: &str = "conclave.trainer";
/// Earlier releases kept the practice score under this key. It moves into the progress on the next save.
const LEGACY_SCORE_KEY: &str = "conclave.practice";

thread_local! {
    static CHANGED: ArcTrigger = ArcTrigger::new();
    /// Progress that the browser refused to store. It lasts until the page is closed.
    static UNSAVED: RefCell<Option<TrainerProgress>> = const { RefCell::new(None) };
}

/// Seconds since the Unix epoch.
pub fn now_s() -> u64 {
    (js_sys::Date::now() / 1_000.0) as u64
}

/// Loads the saved progress, which is empty if the stored content is invalid.
pub fn load() -> TrainerProgress {
    if let Some(unsaved) = UNSAVED.with_borrow(Clone::clone) {
        return unsaved;
    }
    let mut progress =
        read_setting(STORAGE_KEY).and_then(|text| TrainerProgress::parse(&text).ok()).unwrap_or_default();
    if let Some(score) = read_setting(LEGACY_SCORE_KEY) {
        progress.absorb_legacy_score(&score);
    }
    progress
}

/// Loads the saved progress, and reruns the calling view or effect whenever this tab changes it.
pub fn watch() -> TrainerProgress {
    CHANGED.with(Track::track);
    load()
}

/// Applies `change` to the learner's progress and saves the result. `change` also receives the current time in seconds.
pub fn update(change: impl FnOnce(&mut TrainerProgress, u64)) {
    let mut progress = load();
    change(&mut progress, now_s());
    let is_saved = window().local_storage().ok().flatten().is_some_and(|storage| {
        storage.set_item(STORAGE_KEY, &progress.to_json()).and_then(|()| storage.remove_item(LEGACY_SCORE_KEY)).is_ok()
    });
    UNSAVED.set((!is_saved).then_some(progress));
    CHANGED.with(Notify::notify);
}

pub fn clear() {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.remove_item(STORAGE_KEY);
        let _ = storage.remove_item(LEGACY_SCORE_KEY);
    }
    UNSAVED.set(None);
    CHANGED.with(Notify::notify);
}

pub fn record_answer(id: &str, is_correct: bool) {
    update(|progress, now| progress.record_answer(id, is_correct, now));
}

/// The number of interview and practice questions that are due for review now.
pub fn due_count(progress: &TrainerProgress) -> usize {
    ["interview/", "practice/"].into_iter().map(|prefix| progress.due(prefix, now_s()).len()).sum()
}
