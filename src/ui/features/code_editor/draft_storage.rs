//! Keeps the code drafts in browser storage.

use crate::ui::browser::storage::{leave_guard, saved_work, storage_key};
use crate::ui::features::work_storage::{WorkStorage, full_key};
use conclave_state::code_drafts::Draft;
use conclave_state::work_storage::Storage;
use std::cell::RefCell;
use std::collections::BTreeSet;

/// Starts the storage keys of the drafts and of their other versions.
pub const DRAFTS_PREFIX: &str = storage_key!("draft");

thread_local! {
    /// The scripts that the user has in a file.
    static EXPORTED: RefCell<BTreeSet<String>> = const { RefCell::new(BTreeSet::new()) };
}

pub struct DraftStorage;

/// Records that the user has `text` in a file, so that closing the tab can't lose it.
pub fn mark_exported(text: &str) {
    EXPORTED.with_borrow_mut(|exported| exported.insert(text.into()));
    release_if_safe();
}

/// Lets the tab close without asking if the drafts that storage rejected are unedited or exported.
fn release_if_safe() {
    let is_exported = |text: &String| EXPORTED.with_borrow(|exported| exported.contains(text));
    if leave_guard::protects_any(DRAFTS_PREFIX) && Draft::unsaved_texts(&DraftStorage).iter().all(is_exported) {
        leave_guard::release_all(DRAFTS_PREFIX);
    }
}

impl Storage for DraftStorage {
    fn saved(&self, key: &str) -> Option<String> {
        WorkStorage.saved(key)
    }

    fn unsaved(&self, key: &str) -> Option<String> {
        WorkStorage.unsaved(key)
    }

    fn write(&self, key: &str, value: &str) -> bool {
        let key = full_key(key);
        let is_saved = saved_work::write(&key, value);
        // Only the drafts hold code.
        if !key.starts_with(DRAFTS_PREFIX) {
            leave_guard::release(&key);
        }
        release_if_safe();
        is_saved
    }

    fn remove(&self, key: &str) {
        saved_work::remove(&full_key(key));
        release_if_safe();
    }

    fn keys_after(&self, prefix: &str) -> Vec<String> {
        WorkStorage.keys_after(prefix)
    }
}
