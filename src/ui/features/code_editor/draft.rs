//! The user's saved code: a free draft, one for each course task, and one for each script that they opened and changed.

use super::draft_versions;
use crate::ui::browser::storage::{Area, saved_work, storage_key};
use conclave_custom::samples::RAFT;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hasher};

/// Starts the storage keys of the drafts and of their other versions.
pub const COMMON_PREFIX: &str = storage_key!("draft");
const STORAGE_PREFIX: &str = storage_key!("draft.");
/// Holds the key of the draft that was run last.
const LAST_RUN_KEY: &str = storage_key!("last-draft");
/// Starts the key of a draft whose code came from a link or file.
const OPENED_PREFIX: &str = "opened.";

#[derive(Clone, Serialize, Deserialize)]
pub struct Draft {
    #[serde(skip)]
    pub key: String,
    pub text: String,
    pub starter: String,
    /// The code of the run that was last started for this draft. A URL holds only that code, so this finds the draft
    /// again after a reload.
    pub run_code: String,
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

impl Draft {
    /// The keys of all stored drafts, including those that have only other versions so far.
    pub fn keys() -> BTreeSet<String> {
        let keys_after =
            |prefix: &'static str| saved_work::keys(prefix).into_iter().map(|key| key[prefix.len()..].to_owned());
        keys_after(STORAGE_PREFIX).chain(keys_after(draft_versions::STORAGE_PREFIX)).collect()
    }

    pub fn saved(key: &str) -> Option<Draft> {
        let unsaved = saved_work::unsaved(&storage_key(key)).and_then(|json| serde_json::from_str(&json).ok());
        let Some(unsaved) = unsaved else { return Draft::in_local_storage(key) };
        let mut draft = Draft { key: key.into(), ..unsaved };
        draft.follow_other_tabs();
        Some(draft)
    }

    fn in_local_storage(key: &str) -> Option<Draft> {
        let draft: Draft = serde_json::from_str(&Area::Local.get(&storage_key(key))?).ok()?;
        Some(Draft { key: key.into(), base: hash(&draft.text), ..draft })
    }

    pub fn saved_or_new(key: &str, starter: &str) -> Draft {
        let draft = Draft::saved(key).unwrap_or_else(|| Draft {
            key: key.into(),
            text: starter.into(),
            starter: String::new(),
            run_code: starter.into(),
            base: hash(starter),
        });
        Draft { starter: starter.into(), ..draft }
    }

    pub fn free() -> Draft {
        Draft::saved_or_new("", RAFT)
    }

    /// The draft that a run with `code` belongs to, which may have been edited since.
    pub fn for_run(code: &str) -> Draft {
        Draft::find(|draft| draft.belongs_to_run(code)).unwrap_or_else(|| Draft::opened(code))
    }

    /// A draft whose text is exactly `code`.
    pub fn with_text(code: &str) -> Draft {
        Draft::find(|draft| draft.text == code).unwrap_or_else(|| Draft::opened(code))
    }

    fn find(predicate: impl Fn(&Draft) -> bool) -> Option<Draft> {
        let last_run =
            saved_work::read(LAST_RUN_KEY).and_then(|key| Draft::saved(&key)).filter(|draft| !draft.is_task());
        let opened = Draft::keys().into_iter().filter(|key| key.starts_with(OPENED_PREFIX));
        last_run.into_iter().chain([Draft::free()]).chain(opened.filter_map(|key| Draft::saved(&key))).find(predicate)
    }

    /// A new draft for code from a link or file.
    fn opened(code: &str) -> Draft {
        let mut keys = (0..).map(|copy: u32| format!("{OPENED_PREFIX}{:x}.{copy}", hash(code)));
        Draft::saved_or_new(&keys.find(|key| Draft::saved(key).is_none()).unwrap_or_default(), code)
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
    fn saved_elsewhere(&self) -> Option<Draft> {
        Draft::in_local_storage(&self.key).filter(|saved| saved.base != self.base)
    }

    /// Takes over the text that another tab has saved, unless this tab has unsaved edits. Returns whether it did.
    pub fn follow_other_tabs(&mut self) -> bool {
        let Some(saved) = self.saved_elsewhere().filter(|_| hash(&self.text) == self.base) else { return false };
        (self.text, self.base) = (saved.text, saved.base);
        true
    }

    /// Saves the draft. If another tab has edited it too, that tab's text is kept as another version.
    pub fn save(&mut self) {
        self.follow_other_tabs();
        if let Some(saved) = self.saved_elsewhere() {
            if saved.text != self.text && saved.text != saved.starter {
                draft_versions::add(&self.key, &saved.text);
            }
            self.base = saved.base;
        }
        if saved_work::write(&storage_key(&self.key), &serde_json::to_string(self).unwrap_or_default()) {
            self.base = hash(&self.text);
        }
    }

    /// Whether closing the tab would lose the draft or one of its other versions.
    pub fn is_unsaved(&self) -> bool {
        saved_work::unsaved(&storage_key(&self.key)).is_some() || draft_versions::is_unsaved(&self.key)
    }

    /// The edits and other versions of the draft named `key` that local storage lacks.
    pub fn unsaved_texts(key: &str) -> Vec<String> {
        let edited = Draft::saved(key).filter(|draft| draft.text != draft.starter).map(|draft| draft.text);
        let mut saved = draft_versions::in_local_storage(key);
        saved.extend(Draft::in_local_storage(key).map(|draft| draft.text));
        edited.into_iter().chain(draft_versions::list(key)).filter(|text| !saved.contains(text)).collect()
    }

    pub fn other_versions(&self) -> Vec<String> {
        let mut versions = draft_versions::list(&self.key);
        versions.retain(|version| *version != self.text);
        versions
    }

    /// Replaces the text with the next other version.
    pub fn take_next_version(&mut self) {
        let Some(next) = self.other_versions().into_iter().next() else { return };
        self.text.clone_from(&next);
        self.save();
        // Until the text is saved, the version is its only lasting copy.
        if !self.is_unsaved() {
            draft_versions::remove(&self.key, &next);
        }
    }

    /// Saves the draft as the one that the next run, which uses `code`, belongs to.
    pub fn attach_to_run(&mut self, code: &str) {
        self.run_code = code.into();
        self.save();
        saved_work::write(LAST_RUN_KEY, &self.key);
    }
}
