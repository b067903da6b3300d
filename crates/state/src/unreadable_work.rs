//! The stored progress and code that can't be read in full. It stays in storage until the user discards it.

use crate::work_storage::{Slot, Storage, set_aside_keys};
use crate::{code_drafts, progress_store, solved_tasks};

fn slots(storage: &impl Storage) -> Vec<Slot> {
    let mut slots = progress_store::slots(storage);
    slots.push(solved_tasks::slot());
    slots.extend(code_drafts::slots(storage));
    slots
}

/// Each unreadable value, exactly as it was stored.
pub fn texts(storage: &impl Storage) -> Vec<String> {
    let set_aside = set_aside_keys(storage).into_iter().filter_map(|key| storage.unsaved(&key).or(storage.saved(&key)));
    slots(storage).iter().flat_map(|slot| slot.unreadable_copies(storage)).chain(set_aside).collect()
}

/// Deletes the unreadable values, but keeps the progress that could be read from them.
pub fn discard(storage: &impl Storage, now_s: u64) {
    progress_store::update(storage, now_s, |_| {});
    solved_tasks::add(storage, &[]);
    for slot in slots(storage).iter().filter(|slot| !slot.unreadable_copies(storage).is_empty()) {
        storage.remove(&slot.key);
    }
    set_aside_keys(storage).iter().for_each(|key| storage.remove(key));
}
