//! Stores trainer progress in local storage. It never leaves the browser.

use conclave_learn::trainer_progress::TrainerProgress;
use leptos::prelude::*;

const STORAGE_KEY: &str = "conclave.trainer";

/// Seconds since the Unix epoch.
pub fn now_s() -> u64 {
    let now = js_sys::Date::now() / 1_000.0;
    if now.is_finite() && now > 0.0 { now as u64 } else { 0 }
}

fn local_storage() -> Option<web_sys::Storage> {
    window().local_storage().ok().flatten()
}

/// Loads the saved progress, which is empty if storage is blocked or its content is invalid.
pub fn load() -> TrainerProgress {
    let stored = local_storage().and_then(|storage| storage.get_item(STORAGE_KEY).ok().flatten());
    stored.and_then(|text| TrainerProgress::parse(&text).ok()).unwrap_or_default()
}

pub fn save(progress: &TrainerProgress) {
    if let Some(storage) = local_storage() {
        let _ = storage.set_item(STORAGE_KEY, &progress.to_json());
    }
}

pub fn clear() {
    if let Some(storage) = local_storage() {
        let _ = storage.remove_item(STORAGE_KEY);
    }
}

pub fn record_read(id: &str) {
    let mut progress = load();
    progress.record_read(id, now_s());
    save(&progress);
}

pub fn record_answer(id: &str, is_correct: bool) {
    let mut progress = load();
    progress.record_answer(id, is_correct, now_s());
    save(&progress);
}
