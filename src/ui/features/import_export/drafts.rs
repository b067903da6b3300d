//! Keeps the text editor's drafts while its dialog is closed, and across a reload. They end with the tab, so it asks
//! before it closes with a draft that is neither applied nor discarded.

use crate::ui::browser::storage::{Area, leave_guard, storage_key, tab_work};
use conclave_state::scenario_drafts::{ScenarioDrafts, add_applied_text};
use leptos::prelude::*;

/// The drafts belong to the tab's runs, so they are in session storage.
const STORAGE_KEY: &str = storage_key!("unapplied-text");
const GUARD_KEY: &str = storage_key!("pending-text");
/// A run's URL lacks the comments of its file, so applied texts are in local storage, for other tabs to restore.
const APPLIED_KEY: &str = storage_key!("applied-texts");

thread_local! {
    static DRAFTS: ArcRwSignal<ScenarioDrafts> = ArcRwSignal::new(
        ScenarioDrafts::restore(&tab_work::read(STORAGE_KEY).unwrap_or_default()).with_applied(&read_applied()),
    );
}

fn read_applied() -> String {
    Area::Local.get(APPLIED_KEY).unwrap_or_default()
}

pub fn remember_applied(text: &str) {
    Area::Local.set(APPLIED_KEY, &add_applied_text(&read_applied(), text));
}

/// Reads the drafts, and subscribes the caller to changes.
pub fn with<R>(read: impl FnOnce(&ScenarioDrafts) -> R) -> R {
    DRAFTS.with(ArcRwSignal::clone).with(read)
}

pub fn update(change: impl FnOnce(&mut ScenarioDrafts)) {
    let drafts = DRAFTS.with(ArcRwSignal::clone);
    drafts.update(change);
    tab_work::write(STORAGE_KEY, drafts.with_untracked(ScenarioDrafts::serialize).as_deref());
    if drafts.with_untracked(ScenarioDrafts::has_pending) {
        leave_guard::protect_across_reloads(GUARD_KEY);
    } else {
        leave_guard::release(GUARD_KEY);
    }
}
