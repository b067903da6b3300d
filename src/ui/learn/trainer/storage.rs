//! Stores trainer progress in local storage. It never leaves the browser.

use crate::ui::app::preferences::{read_setting, write_setting};
use conclave_learn::TrainerProgress;
use leptos::prelude::*;

const STORAGE_KEY: &str = "conclave.trainer";

/// Seconds since the Unix epoch.
pub fn now_s() -> u64 {
    (js_sys::Date::now() / 1_000.0) as u64
}

/// Loads the saved progress, which is empty if storage is blocked or its content is invalid.
pub fn load() -> TrainerProgress {
    read_setting(STORAGE_KEY).and_then(|text| TrainerProgress::parse(&text).ok()).unwrap_or_default()
}

pub fn save(progress: &TrainerProgress) {
    write_setting(STORAGE_KEY, &progress.to_json());
}

pub fn clear() {
    if let Ok(Some(storage)) = window().local_storage() {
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
