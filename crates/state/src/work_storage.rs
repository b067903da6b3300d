//! The storage that keeps a learner's progress and code, and a way to write to it that never loses unreadable data.

/// Followed by a number. It is no longer than any slot's key, so a value can move here even if storage is full.
const SET_ASIDE_PREFIX: &str = "raw.";

/// One tab's view of storage.
pub trait Storage {
    /// The value that all tabs share and that outlasts them.
    fn saved(&self, key: &str) -> Option<String>;

    /// This tab's value, if it couldn't be saved.
    fn unsaved(&self, key: &str) -> Option<String>;

    /// Returns whether the value was saved. Otherwise, it becomes this tab's unsaved value.
    fn write(&self, key: &str, value: &str) -> bool;

    fn remove(&self, key: &str);

    /// The rest of each key that starts with `prefix`, whether saved or not.
    fn keys_after(&self, prefix: &str) -> Vec<String>;
}

/// A key, and the test of whether its value can be read in full.
pub(crate) struct Slot {
    pub key: String,
    pub is_readable: fn(&str) -> bool,
}

impl Slot {
    /// The saved value and then the unsaved one, as far as they exist.
    pub fn copies(&self, storage: &impl Storage) -> Vec<String> {
        [storage.saved(&self.key), storage.unsaved(&self.key)].into_iter().flatten().collect()
    }

    pub fn unreadable_copies(&self, storage: &impl Storage) -> Vec<String> {
        self.copies(storage).into_iter().filter(|text| !text.is_empty() && !(self.is_readable)(text)).collect()
    }

    /// Sets an unreadable value aside, and writes the new one. Returns whether that was saved.
    pub fn write(&self, storage: &impl Storage, value: &str) -> bool {
        self.set_aside_unreadable(storage);
        storage.write(&self.key, value)
    }

    /// Removes the value, or sets it aside if it is unreadable.
    pub fn remove(&self, storage: &impl Storage) {
        self.set_aside_unreadable(storage);
        storage.remove(&self.key);
    }

    fn set_aside_unreadable(&self, storage: &impl Storage) {
        for text in self.unreadable_copies(storage) {
            let taken = set_aside_keys(storage);
            let mut keys = (0..=taken.len()).map(|number| format!("{SET_ASIDE_PREFIX}{number}"));
            let key = keys.find(|key| !taken.contains(key)).unwrap_or_default();
            storage.remove(&self.key);
            storage.write(&key, &text);
        }
    }
}

/// The keys of the values that were set aside.
pub(crate) fn set_aside_keys(storage: &impl Storage) -> Vec<String> {
    storage.keys_after(SET_ASIDE_PREFIX).iter().map(|number| format!("{SET_ASIDE_PREFIX}{number}")).collect()
}
