//! Keeps the code drafts in browser storage.

use crate::ui::browser::storage::{Area, saved_work, storage_key};
use conclave_state::code_drafts::Storage;

/// Starts the storage keys of the drafts and of their other versions.
pub const DRAFTS_PREFIX: &str = storage_key!("draft");

pub struct DraftStorage;

fn full_key(key: &str) -> String {
    [storage_key!(""), key].concat()
}

impl Storage for DraftStorage {
    fn saved(&self, key: &str) -> Option<String> {
        Area::Local.get(&full_key(key))
    }

    fn unsaved(&self, key: &str) -> Option<String> {
        saved_work::unsaved(&full_key(key))
    }

    fn write(&self, key: &str, value: &str) -> bool {
        saved_work::write(&full_key(key), value)
    }

    fn remove(&self, key: &str) {
        saved_work::remove(&full_key(key));
    }

    fn keys_after(&self, prefix: &str) -> Vec<String> {
        let prefix = full_key(prefix);
        saved_work::keys(&prefix).iter().map(|key| key[prefix.len()..].to_owned()).collect()
    }
}
