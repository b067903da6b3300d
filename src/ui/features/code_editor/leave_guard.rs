//! Has the browser ask before the tab closes on code that is neither saved nor exported.

use super::draft_storage::DraftStorage;
use crate::ui::browser::listeners::add_app_listener;
use conclave_state::code_drafts::Draft;
use leptos::prelude::window;
use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use web_sys::Event;

thread_local! {
    static IS_INSTALLED: Cell<bool> = const { Cell::new(false) };
    /// The scripts that the user has in a file.
    static EXPORTED: RefCell<BTreeSet<String>> = const { RefCell::new(BTreeSet::new()) };
}

/// Guards the drafts from now on, on every page of the app.
pub fn install() {
    if IS_INSTALLED.replace(true) {
        return;
    }
    add_app_listener(&window(), "beforeunload", |event: Event| {
        let is_at_risk = |text: String| EXPORTED.with_borrow(|exported| !exported.contains(&text));
        if Draft::unsaved_texts(&DraftStorage).into_iter().any(is_at_risk) {
            event.prevent_default();
        }
    });
}

/// Records that the user has `text` in a file, so that closing the tab can't lose it.
pub fn mark_exported(text: &str) {
    EXPORTED.with_borrow_mut(|exported| exported.insert(text.into()));
}
