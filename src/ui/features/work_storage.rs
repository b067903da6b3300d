//! Keeps the learner's work in browser storage, for the code in `conclave_state`.

use crate::ui::browser::storage::{Area, saved_work, storage_key};
use conclave_state::work_storage::Storage;

pub struct WorkStorage;

pub fn full_key(key: &str) -> String {
    [storage_key!(""), key].concat()
}

impl Storage for WorkStorage {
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
