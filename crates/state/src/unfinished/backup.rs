//! Exports, imports and deletes the stored answers and new exercises together with the learner's progress.

use crate::work_storage::Storage;
use conclave_learn::ExerciseWork;

const ALL_PREFIX: &str = "exercise.";
const ANSWERS_PREFIX: &str = "exercise.answer.";
const DELETED_PREFIX: &str = "trainer.answers.";

pub fn export(storage: &impl Storage) -> ExerciseWork {
    read_all(storage, ALL_PREFIX)
}

/// Adds the imported versions. Where this browser has its own, they stay the current ones.
pub fn import(storage: &impl Storage, imported: &ExerciseWork) {
    add_all(storage, ALL_PREFIX, imported);
}

pub(crate) fn delete_answers(storage: &impl Storage) {
    move_all(storage, ANSWERS_PREFIX, DELETED_PREFIX);
}

pub(crate) fn has_deleted_answers(storage: &impl Storage) -> bool {
    !storage.keys_after(DELETED_PREFIX).is_empty()
}

pub(crate) fn restore_answers(storage: &impl Storage) {
    move_all(storage, DELETED_PREFIX, ANSWERS_PREFIX);
}

pub(crate) fn forget_deleted_answers(storage: &impl Storage) {
    remove_all(storage, DELETED_PREFIX);
}

/// A key's versions, oldest first.
fn versions(storage: &impl Storage, key: &str) -> Vec<String> {
    let copies = [storage.saved(key), storage.unsaved(key)];
    copies.iter().flatten().flat_map(|text| text.lines().map(String::from)).collect()
}

fn read_all(storage: &impl Storage, prefix: &str) -> ExerciseWork {
    let with_versions = |name: String| (name.clone(), versions(storage, &format!("{prefix}{name}")));
    storage.keys_after(prefix).into_iter().map(with_versions).collect()
}

fn add_all(storage: &impl Storage, prefix: &str, added: &ExerciseWork) {
    for (name, added) in added {
        let key = format!("{prefix}{name}");
        let own = versions(storage, &key);
        let mut merged: Vec<String> = added.iter().filter(|version| !own.contains(version)).cloned().collect();
        if !merged.is_empty() {
            merged.extend(own);
            storage.write(&key, &merged.join("\n"));
        }
    }
}

fn remove_all(storage: &impl Storage, prefix: &str) {
    storage.keys_after(prefix).iter().for_each(|name| storage.remove(&format!("{prefix}{name}")));
}

fn move_all(storage: &impl Storage, from: &str, to: &str) {
    let moved = read_all(storage, from);
    // Storage may have room for only one copy.
    remove_all(storage, from);
    add_all(storage, to, &moved);
}
