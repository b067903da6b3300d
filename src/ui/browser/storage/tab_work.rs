//! Keeps work that belongs to one tab in session storage.
//!
//! A value that storage rejects stays in memory, and the tab asks before it closes or reloads.

use super::{Area, leave_guard, storage_key};
use leptos::prelude::*;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::str::FromStr;

/// Starts the keys of the deferred state of history entries. The entry's fragment follows it.
pub const DEFERRED_KEY_PREFIX: &str = storage_key!("left");

thread_local! {
    static IN_MEMORY: RefCell<BTreeMap<String, String>> = const { RefCell::new(BTreeMap::new()) };
}

pub fn read(key: &str) -> Option<String> {
    IN_MEMORY.with_borrow(|values| values.get(key).cloned()).or_else(|| Area::Session.get(key))
}

/// Stores `value`, or removes the key if it is `None`.
pub fn write(key: &str, value: Option<&str>) {
    match value {
        Some(value) if !store_with_eviction(key, value) => return keep_in_memory(key, value),
        Some(_) => {}
        None => Area::Session.remove(key),
    }
    IN_MEMORY.with_borrow_mut(|values| values.remove(key));
    leave_guard::release(key);
}

/// Writes to session storage. If the storage is full, evicts all deferred history state and tries again. Returns
/// whether the text was stored.
pub fn store_with_eviction(key: &str, text: &str) -> bool {
    if Area::Session.set(key, text) {
        return true;
    }
    Area::Session.keys(DEFERRED_KEY_PREFIX).iter().for_each(|old_key| Area::Session.remove(old_key));
    Area::Session.set(key, text)
}

/// Keeps a value that must not be stored, such as a class's answers.
pub fn keep_in_memory(key: &str, value: &str) {
    IN_MEMORY.with_borrow_mut(|values| values.insert(key.into(), value.into()));
    leave_guard::protect(key);
}

/// A value that is kept under `key` whenever it differs from `default`.
pub fn value<T>(key: String, default: T) -> RwSignal<T>
where
    T: FromStr + ToString + PartialEq + Clone + Send + Sync + 'static,
{
    let value = RwSignal::new(read(&key).and_then(|text| text.parse().ok()).unwrap_or_else(|| default.clone()));
    Effect::new(move |_| value.with(|value| write(&key, (*value != default).then(|| value.to_string()).as_deref())));
    value
}

/// The text of a form field, as a `value`.
pub fn field(key: String, default: &str) -> RwSignal<String> {
    value(key, default.to_owned())
}
