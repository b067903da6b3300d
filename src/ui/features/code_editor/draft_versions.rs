//! Other versions of a draft, which wait until the user switches to them. They come from imports, and from edits in
//! another tab that would otherwise have been overwritten.

use crate::ui::browser::storage::{Area, saved_work, storage_key};

/// Followed by the draft's key. Holds a JSON list of scripts.
pub const STORAGE_PREFIX: &str = storage_key!("draft-versions.");

fn storage_key(draft_key: &str) -> String {
    format!("{STORAGE_PREFIX}{draft_key}")
}

/// The other versions of a draft, oldest first.
pub fn list(draft_key: &str) -> Vec<String> {
    let copies = saved_work::copies(&storage_key(draft_key));
    let mut versions = Vec::new();
    for text in copies.flat_map(|list| serde_json::from_str::<Vec<String>>(&list).unwrap_or_default()) {
        if !versions.contains(&text) {
            versions.push(text);
        }
    }
    versions
}

/// The versions that will outlast the tab.
pub fn in_local_storage(draft_key: &str) -> Vec<String> {
    Area::Local.get(&storage_key(draft_key)).and_then(|list| serde_json::from_str(&list).ok()).unwrap_or_default()
}

pub fn add(draft_key: &str, text: &str) {
    let mut versions = list(draft_key);
    versions.retain(|version| version != text);
    versions.push(text.into());
    save(draft_key, &versions);
}

pub fn remove(draft_key: &str, text: &str) {
    let mut versions = list(draft_key);
    versions.retain(|version| version != text);
    if versions.is_empty() {
        saved_work::remove(&storage_key(draft_key));
    } else {
        save(draft_key, &versions);
    }
}

pub fn is_unsaved(draft_key: &str) -> bool {
    saved_work::unsaved(&storage_key(draft_key)).is_some()
}

fn save(draft_key: &str, versions: &[String]) {
    saved_work::write(&storage_key(draft_key), &serde_json::to_string(versions).unwrap_or_default());
}
