//! Keeps the user's work in local storage, and reports changes from this tab and from others.
//!
//! If local storage rejects a value, the tab keeps it as an unsaved copy: in session storage, or else in memory.
//! The tab then asks before it closes.
//! Another tab may save its own value meanwhile, so callers merge the `copies` of a key before they write it.

use super::{Area, leave_guard, persistence};
use crate::ui::browser::listeners::add_app_listener;
use leptos::prelude::*;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use web_sys::{Event, StorageEvent};

thread_local! {
    /// The values that local storage rejected since the page loaded.
    static UNSAVED: RefCell<BTreeMap<String, String>> = const { RefCell::new(BTreeMap::new()) };
    /// A trigger for each key prefix that has been tracked.
    static TRIGGERS: RefCell<BTreeMap<&'static str, ArcTrigger>> = {
        // The event has no key if the storage was cleared.
        add_app_listener(&window(), "storage", |event: StorageEvent| notify(event.key().as_deref()));
        // A page in the back/forward cache misses storage events.
        add_app_listener(&window(), "pageshow", |_: Event| notify(None));
        RefCell::default()
    };
}

/// This tab's value for `key`, if local storage rejected it.
pub fn unsaved(key: &str) -> Option<String> {
    UNSAVED.with_borrow(|unsaved| unsaved.get(key).cloned()).or_else(|| Area::Session.get(key))
}

/// The saved value and then the unsaved one, as far as they exist.
pub fn copies(key: &str) -> impl Iterator<Item = String> + use<> {
    [Area::Local.get(key), unsaved(key)].into_iter().flatten()
}

/// The value that this tab would show: its unsaved one, or else the saved one.
pub fn read(key: &str) -> Option<String> {
    unsaved(key).or_else(|| Area::Local.get(key))
}

/// Returns whether the value will outlast the tab.
pub fn write(key: &str, value: &str) -> bool {
    persistence::request();
    let is_saved = Area::Local.set(key, value);
    if is_saved {
        discard_unsaved(key);
    } else {
        keep_unsaved(key, value);
    }
    notify(Some(key));
    is_saved
}

pub fn remove(key: &str) {
    Area::Local.remove(key);
    discard_unsaved(key);
    notify(Some(key));
}

fn keep_unsaved(key: &str, value: &str) {
    UNSAVED.with_borrow_mut(|unsaved| unsaved.insert(key.into(), value.into()));
    if Area::Session.set(key, value) {
        leave_guard::protect_across_reloads(key);
    } else {
        Area::Session.remove(key);
        leave_guard::protect(key);
    }
}

fn discard_unsaved(key: &str) {
    Area::Session.remove(key);
    UNSAVED.with_borrow_mut(|unsaved| unsaved.remove(key));
    leave_guard::release(key);
}

/// The keys that start with `prefix`, whether saved or not.
pub fn keys(prefix: &str) -> BTreeSet<String> {
    Area::Local.keys(prefix).into_iter().chain(unsaved_keys(prefix)).collect()
}

/// Whether closing the tab would lose a value whose key starts with `prefix`. Tracks those keys.
pub fn has_unsaved(prefix: &'static str) -> bool {
    track(prefix);
    !unsaved_keys(prefix).is_empty()
}

fn unsaved_keys(prefix: &str) -> Vec<String> {
    let mut keys = Area::Session.keys(prefix);
    UNSAVED.with_borrow(|unsaved| keys.extend(unsaved.keys().filter(|key| key.starts_with(prefix)).cloned()));
    keys
}

/// Reruns the current view or effect whenever any tab changes a key that starts with `prefix`.
pub fn track(prefix: &'static str) {
    TRIGGERS.with_borrow_mut(|triggers| triggers.entry(prefix).or_default().clone()).track();
}

/// Reports a change to `key`, or to every key.
fn notify(key: Option<&str>) {
    for (prefix, trigger) in TRIGGERS.with_borrow(Clone::clone) {
        if key.is_none_or(|key| key.starts_with(prefix)) {
            trigger.notify();
        }
    }
}
