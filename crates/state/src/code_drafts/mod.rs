//! The code editor's drafts, which every tab shares through storage.

pub mod backup;
mod draft;
mod versions;

pub use draft::Draft;

/// One tab's view of storage. Every key starts with `draft`, except for `last-draft`.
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
