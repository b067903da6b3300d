//! Keeps the code drafts in browser storage.

use crate::ui::browser::storage::{saved_work, storage_key};
use crate::ui::features::work_storage::{WorkStorage, full_key};
use conclave_state::work_storage::Storage;

/// Starts the storage keys of the drafts and of their other versions.
pub const DRAFTS_PREFIX: &str = storage_key!("draft");

pub struct DraftStorage;

impl Storage for DraftStorage {
    fn saved(&self, key: &str) -> Option<String> {
        WorkStorage.saved(key)
    }

    fn unsaved(&self, key: &str) -> Option<String> {
        WorkStorage.unsaved(key)
    }

    fn write(&self, key: &str, value: &str) -> bool {
        saved_work::write(&full_key(key), value)
    }

    fn remove(&self, key: &str) {
        saved_work::remove(&full_key(key));
    }

    fn keys_after(&self, prefix: &str) -> Vec<String> {
        WorkStorage.keys_after(prefix)
    }
}
