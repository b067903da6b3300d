//! Keeps a page's unfinished state in its browser history entry. A reload, Back and Forward restore it, while a link or
//! another tab starts afresh.

use crate::ui::browser::history;
use leptos::prelude::*;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;

/// The JSON text of each value, by its name.
fn values() -> BTreeMap<String, String> {
    history::history_state().and_then(|state| serde_json::from_str(&state).ok()).unwrap_or_default()
}

pub fn load<T: DeserializeOwned>(name: &str) -> Option<T> {
    serde_json::from_str(values().get(name)?).ok()
}

pub fn save(name: &str, value: &impl Serialize) {
    // The entry already belongs to the next page.
    if history::is_navigation_pending() {
        return;
    }
    let mut values = values();
    let json = serde_json::to_string(value).unwrap_or_default();
    if values.get(name).map_or("null", String::as_str) == json {
        return;
    }
    values.insert(name.into(), json);
    let location = window().location().search().unwrap_or_default() + &history::hash();
    history::replace_with_state(&location, &serde_json::to_string(&values).unwrap_or_default());
}

/// A signal that starts with the entry's value, if it has one, and saves every change.
pub fn remembered<T>(name: String, default: impl FnOnce() -> T) -> RwSignal<T>
where
    T: Serialize + DeserializeOwned + Send + Sync + 'static,
{
    let signal = RwSignal::new(load(&name).unwrap_or_else(default));
    Effect::new(move |_| signal.with(|value| save(&name, value)));
    signal
}
