//! Keeps the text editor's drafts while its dialog is closed, and across a reload.

use crate::ui::browser::storage::{storage_key, tab_work};
use conclave_state::scenario_drafts::ScenarioDrafts;
use leptos::prelude::*;

/// The drafts belong to the tab's runs, so they are in session storage.
const STORAGE_KEY: &str = storage_key!("unapplied-text");

thread_local! {
    static DRAFTS: ArcRwSignal<ScenarioDrafts> =
        ArcRwSignal::new(ScenarioDrafts::restore(&tab_work::read(STORAGE_KEY).unwrap_or_default()));
}

/// Reads the drafts, and subscribes the caller to changes.
pub fn with<R>(read: impl FnOnce(&ScenarioDrafts) -> R) -> R {
    DRAFTS.with(ArcRwSignal::clone).with(read)
}

pub fn update(change: impl FnOnce(&mut ScenarioDrafts)) {
    let drafts = DRAFTS.with(ArcRwSignal::clone);
    drafts.update(change);
    tab_work::write(STORAGE_KEY, drafts.with_untracked(ScenarioDrafts::serialize).as_deref());
}
