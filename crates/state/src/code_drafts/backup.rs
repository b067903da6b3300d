//! The drafts in an exported progress file.

use super::{Draft, versions};
use crate::work_storage::Storage;
use conclave_custom::course::Task;
use std::collections::BTreeMap;

/// The file's name for every draft that doesn't belong to a task.
const FREE_DRAFT_NAME: &str = "free";

fn is_task_draft(key: &str) -> bool {
    Task::ALL.into_iter().any(|task| task.draft_key() == key)
}

/// All code that the user has changed, by the name of its draft.
pub fn export(storage: &impl Storage) -> BTreeMap<String, Vec<String>> {
    let mut drafts = BTreeMap::<String, Vec<String>>::new();
    for key in Draft::keys(storage) {
        // The copy of a script from a link or file can't be opened without its source, so it joins the free draft.
        let name = if is_task_draft(&key) { &key } else { FREE_DRAFT_NAME };
        for text in Draft::own_texts(storage, &key) {
            let texts = drafts.entry(name.into()).or_default();
            if !texts.contains(&text) {
                texts.push(text);
            }
        }
    }
    drafts
}

/// Adds a file's drafts. Returns whether they had any new code.
///
/// The code becomes other versions of the drafts. It replaces nothing, and doesn't run before the user has seen it.
pub fn import(storage: &impl Storage, drafts: &BTreeMap<String, Vec<String>>) -> bool {
    let (known, mut has_new_code) = (export(storage), false);
    for (name, texts) in drafts {
        let key = if is_task_draft(name) { name } else { "" };
        for text in texts.iter().filter(|text| known.get(name).is_none_or(|known| !known.contains(text))) {
            versions::add(storage, key, text);
            has_new_code = true;
        }
    }
    has_new_code
}
