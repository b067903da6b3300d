//! Has the browser ask before the tab closes or reloads while it holds the only copy of some work.
//!
//! `saved_work` and `tab_work` protect each key whose value storage rejects. Safari on iOS never asks.

use super::{Area, storage_key};
use crate::ui::browser::listeners::add_app_listener;
use leptos::prelude::window;
use std::cell::RefCell;
use std::collections::BTreeSet;
use web_sys::Event;

/// Starts the session storage keys that carry the protection across a reload. The protected key follows it.
const MARKER_PREFIX: &str = storage_key!("at-risk:");

thread_local! {
    static PROTECTED: RefCell<BTreeSet<String>> = const { RefCell::new(BTreeSet::new()) };
}

/// Call this once, when the app starts.
pub fn install() {
    add_app_listener(&window(), "beforeunload", |event: Event| {
        if protects_any("") {
            event.prevent_default();
        }
    });
}

/// Protects work that is only in memory.
pub fn protect(key: &str) {
    PROTECTED.with_borrow_mut(|keys| keys.insert(key.into()));
    Area::Session.remove(&marker(key));
}

/// Protects work that survives a reload, but not the closing of the tab.
pub fn protect_across_reloads(key: &str) {
    protect(key);
    Area::Session.set(&marker(key), "");
}

/// Ends the protection of `key`, because its work is saved, exported or deleted.
pub fn release(key: &str) {
    PROTECTED.with_borrow_mut(|keys| keys.remove(key));
    Area::Session.remove(&marker(key));
}

/// Like `release`, for every key that starts with `prefix`.
pub fn release_all(prefix: &str) {
    PROTECTED.with_borrow_mut(|keys| keys.retain(|key| !key.starts_with(prefix)));
    for marker in Area::Session.keys(&marker(prefix)) {
        Area::Session.remove(&marker);
    }
}

/// Whether a key that starts with `prefix` is protected.
pub fn protects_any(prefix: &str) -> bool {
    PROTECTED.with_borrow(|keys| keys.iter().any(|key| key.starts_with(prefix)))
        || !Area::Session.keys(&marker(prefix)).is_empty()
}

fn marker(key: &str) -> String {
    [MARKER_PREFIX, key].concat()
}
