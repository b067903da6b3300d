//! Other versions of a draft, which wait until the user switches to them. They come from imports, from Reset, and
//! from edits in another tab that would otherwise have been overwritten.

use crate::work_storage::{Slot, Storage};

/// Followed by the draft's key. Holds a JSON list of scripts.
pub const STORAGE_PREFIX: &str = "draft-versions.";

fn storage_key(draft_key: &str) -> String {
    format!("{STORAGE_PREFIX}{draft_key}")
}

pub fn slot(draft_key: &str) -> Slot {
    Slot { key: storage_key(draft_key), is_readable: |list| serde_json::from_str::<Vec<String>>(list).is_ok() }
}

/// The other versions of a draft, oldest first.
pub fn list(storage: &impl Storage, draft_key: &str) -> Vec<String> {
    let copies = slot(draft_key).copies(storage).into_iter();
    let mut versions = Vec::new();
    for text in copies.flat_map(|list| serde_json::from_str::<Vec<String>>(&list).unwrap_or_default()) {
        if !versions.contains(&text) {
            versions.push(text);
        }
    }
    versions
}

/// The versions that will outlast the tab.
pub fn in_local_storage(storage: &impl Storage, draft_key: &str) -> Vec<String> {
    storage.saved(&storage_key(draft_key)).and_then(|list| serde_json::from_str(&list).ok()).unwrap_or_default()
}

pub fn add(storage: &impl Storage, draft_key: &str, text: &str) {
    let mut versions = list(storage, draft_key);
    versions.retain(|version| version != text);
    versions.push(text.into());
    save(storage, draft_key, &versions);
}

pub fn remove(storage: &impl Storage, draft_key: &str, text: &str) {
    let mut versions = list(storage, draft_key);
    versions.retain(|version| version != text);
    if versions.is_empty() {
        slot(draft_key).remove(storage);
    } else {
        save(storage, draft_key, &versions);
    }
}

pub fn is_unsaved(storage: &impl Storage, draft_key: &str) -> bool {
    storage.unsaved(&storage_key(draft_key)).is_some()
}

fn save(storage: &impl Storage, draft_key: &str, versions: &[String]) {
    slot(draft_key).write(storage, &serde_json::to_string(versions).unwrap_or_default());
}
