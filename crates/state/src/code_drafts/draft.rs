//! The user's saved code: a free draft, one for each course task, and one for each script that they opened and changed.

use super::versions;
use crate::work_storage::{Slot, Storage};
use conclave_custom::samples::RAFT;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hasher};

const STORAGE_PREFIX: &str = "draft.";
/// Holds the key of the draft that was run last.
const LAST_RUN_KEY: &str = "last-draft";
/// Starts the key of a draft whose code came from a link or file.
const OPENED_PREFIX: &str = "opened.";

#[derive(Clone, Serialize, Deserialize)]
pub struct Draft {
    #[serde(skip)]
    key: String,
    text: String,
    starter: String,
    /// The code of the run that was last started for this draft. A URL holds only that code, so this finds the draft
    /// again after a reload.
    run_code: String,
    /// The hash of the text in local storage that this draft's edits started from. If local storage holds another
    /// text, then another tab has saved the draft since.
    #[serde(default)]
    base: u64,
}

fn hash(text: &str) -> u64 {
    let mut hasher = DefaultHasher::new();
    hasher.write(text.as_bytes());
    hasher.finish()
}

fn storage_key(key: &str) -> String {
    format!("{STORAGE_PREFIX}{key}")
}

pub(super) fn slot(key: &str) -> Slot {
    Slot { key: storage_key(key), is_readable: |json| serde_json::from_str::<Draft>(json).is_ok() }
}

impl Draft {
    /// The keys of all stored drafts, including those that have only other versions so far.
    pub(super) fn keys(storage: &impl Storage) -> BTreeSet<String> {
        [STORAGE_PREFIX, versions::STORAGE_PREFIX].into_iter().flat_map(|prefix| storage.keys_after(prefix)).collect()
    }

    pub fn saved(storage: &impl Storage, key: &str) -> Option<Draft> {
        let unsaved = storage.unsaved(&storage_key(key)).and_then(|json| serde_json::from_str(&json).ok());
        let Some(unsaved) = unsaved else { return Draft::in_local_storage(storage, key) };
        let mut draft = Draft { key: key.into(), ..unsaved };
        draft.follow_other_tabs(storage);
        Some(draft)
    }

    fn in_local_storage(storage: &impl Storage, key: &str) -> Option<Draft> {
        let draft: Draft = serde_json::from_str(&storage.saved(&storage_key(key))?).ok()?;
        Some(Draft { key: key.into(), base: hash(&draft.text), ..draft })
    }

    pub fn saved_or_new(storage: &impl Storage, key: &str, starter: &str) -> Draft {
        let draft = Draft::saved(storage, key).unwrap_or_else(|| Draft {
            key: key.into(),
            text: starter.into(),
            starter: String::new(),
            run_code: starter.into(),
            base: hash(starter),
        });
        Draft { starter: starter.into(), ..draft }
    }

    pub fn free(storage: &impl Storage) -> Draft {
        Draft::saved_or_new(storage, "", RAFT)
    }

    /// The draft that a run with `code` belongs to, which may have been edited since.
    pub fn for_run(storage: &impl Storage, code: &str) -> Draft {
        Draft::find(storage, |draft| draft.belongs_to_run(code)).unwrap_or_else(|| Draft::opened(storage, code))
    }

    /// A draft whose text is exactly `code`.
    pub fn with_text(storage: &impl Storage, code: &str) -> Draft {
        Draft::find(storage, |draft| draft.text == code).unwrap_or_else(|| Draft::opened(storage, code))
    }

    fn find(storage: &impl Storage, predicate: impl Fn(&Draft) -> bool) -> Option<Draft> {
        let last_key = storage.unsaved(LAST_RUN_KEY).or_else(|| storage.saved(LAST_RUN_KEY));
        let last_run = last_key.and_then(|key| Draft::saved(storage, &key)).filter(|draft| !draft.is_task());
        let opened = Draft::keys(storage).into_iter().filter(|key| key.starts_with(OPENED_PREFIX));
        last_run
            .into_iter()
            .chain([Draft::free(storage)])
            .chain(opened.filter_map(|key| Draft::saved(storage, &key)))
            .find(predicate)
    }

    /// A new draft for code from a link or file.
    fn opened(storage: &impl Storage, code: &str) -> Draft {
        let mut keys = (0..).map(|copy: u32| format!("{OPENED_PREFIX}{:x}.{copy}", hash(code)));
        Draft::saved_or_new(storage, &keys.find(|key| Draft::saved(storage, key).is_none()).unwrap_or_default(), code)
    }

    pub fn key(&self) -> &str {
        &self.key
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    pub fn starter(&self) -> &str {
        &self.starter
    }

    pub fn is_edited(&self) -> bool {
        self.text != self.starter
    }

    pub fn belongs_to_run(&self, code: &str) -> bool {
        !self.is_task() && (self.text == code || self.run_code == code)
    }

    pub fn is_opened(&self) -> bool {
        self.key.starts_with(OPENED_PREFIX)
    }

    fn is_task(&self) -> bool {
        !self.key.is_empty() && !self.is_opened()
    }

    /// The draft as another tab has saved it since this tab last read or saved it.
    fn saved_elsewhere(&self, storage: &impl Storage) -> Option<Draft> {
        Draft::in_local_storage(storage, &self.key).filter(|saved| saved.base != self.base)
    }

    /// Takes over the text that another tab has saved, unless this tab has unsaved edits. Returns whether it did.
    pub fn follow_other_tabs(&mut self, storage: &impl Storage) -> bool {
        let Some(saved) = self.saved_elsewhere(storage).filter(|_| hash(&self.text) == self.base) else { return false };
        (self.text, self.base) = (saved.text, saved.base);
        true
    }

    pub fn set_text(&mut self, storage: &impl Storage, text: String) {
        self.text = text;
        self.save(storage);
    }

    /// Like `set_text`, but keeps the user's current text as another version.
    pub fn replace_text(&mut self, storage: &impl Storage, text: String) {
        if self.is_edited() && self.text != text {
            versions::add(storage, &self.key, &self.text);
        }
        self.set_text(storage, text);
    }

    /// Replaces this draft with `other`. Returns whether that is a different draft.
    pub fn switch_to(&mut self, other: Draft) -> bool {
        if self.key == other.key {
            // Keep the text, because it may have edits that storage rejected.
            self.run_code = other.run_code;
            return false;
        }
        *self = other;
        true
    }

    /// Saves the draft. If another tab has edited it too, that tab's text is kept as another version.
    fn save(&mut self, storage: &impl Storage) {
        self.follow_other_tabs(storage);
        if let Some(saved) = self.saved_elsewhere(storage) {
            if saved.text != self.text && saved.is_edited() {
                versions::add(storage, &self.key, &saved.text);
            }
            self.base = saved.base;
        }
        if slot(&self.key).write(storage, &serde_json::to_string(self).unwrap_or_default()) {
            self.base = hash(&self.text);
        }
    }

    /// Whether closing the tab would lose the draft or one of its other versions.
    pub fn is_unsaved(&self, storage: &impl Storage) -> bool {
        storage.unsaved(&storage_key(&self.key)).is_some() || versions::is_unsaved(storage, &self.key)
    }

    /// The text of the draft named `key`, if the user has changed it, and its other versions.
    pub(super) fn own_texts(storage: &impl Storage, key: &str) -> Vec<String> {
        let edited = Draft::saved(storage, key).filter(Draft::is_edited).map(|draft| draft.text);
        edited.into_iter().chain(versions::list(storage, key)).collect()
    }

    /// The edits and other versions, of any draft, that closing the tab would lose.
    pub fn unsaved_texts(storage: &impl Storage) -> Vec<String> {
        let mut texts = Vec::new();
        for key in Draft::keys(storage) {
            let mut saved = versions::in_local_storage(storage, &key);
            saved.extend(Draft::in_local_storage(storage, &key).map(|draft| draft.text));
            texts.extend(Draft::own_texts(storage, &key).into_iter().filter(|text| !saved.contains(text)));
        }
        texts
    }

    pub fn other_versions(&self, storage: &impl Storage) -> Vec<String> {
        let mut versions = versions::list(storage, &self.key);
        versions.retain(|version| *version != self.text);
        versions
    }

    /// Takes the next other version, and keeps the current text as one.
    pub fn switch_version(&mut self, storage: &impl Storage) {
        if self.is_edited() {
            versions::add(storage, &self.key, &self.text);
        }
        self.take_next_version(storage);
    }

    /// Replaces the current text with the next other version.
    pub fn discard_version(&mut self, storage: &impl Storage) {
        versions::remove(storage, &self.key, &self.text);
        self.take_next_version(storage);
    }

    fn take_next_version(&mut self, storage: &impl Storage) {
        let Some(next) = self.other_versions(storage).into_iter().next() else { return };
        self.text.clone_from(&next);
        self.save(storage);
        // Until the text is saved, the version is its only lasting copy.
        if !self.is_unsaved(storage) {
            versions::remove(storage, &self.key, &next);
        }
    }

    /// Saves the draft as the one that the next run, which uses `code`, belongs to.
    pub fn attach_to_run(&mut self, storage: &impl Storage, code: &str) {
        self.run_code = code.into();
        self.save(storage);
        storage.write(LAST_RUN_KEY, &self.key);
    }
}
