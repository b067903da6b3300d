//! The only code that opens browser storage. Storage may be blocked or full, so reads and writes can fail.
//!
//! Preferences and the state of a tab use `Area` directly. Work that the user would miss goes through `saved_work`, or
//! through `tab_work` if it belongs to one tab. Every key starts with `conclave.`.
//!
//! | Data | If another tab changes it |
//! |---|---|
//! | Preferences | The last change applies from the next load. |
//! | Progress | The changes are merged. |
//! | Code drafts | The editor shows the change, and keeps both versions after a conflict. |
//! | Scenes | The scene editor shows the change. An unsaved copy gains the other tab's scenes. |
//! | Applied scenario texts | Each tab adds its own to the list. |
//! | Answers and new exercises | Each tab keeps its own version, and the page lists the others. |
//!
//! The open run with its file, logs, drafts of scenario text and form fields are in each tab's session storage.
//!
//! If storage is full or blocked, the tab keeps rejected work in an unsaved copy, and `leave_guard` asks before it
//! closes. Preferences then last until a reload.

pub mod leave_guard;
pub mod persistence;
pub mod saved_work;
pub mod tab_work;

use leptos::prelude::window;
use web_sys::Storage;

/// The full key for a name. The prefix keeps the app's data apart from that of other pages on the same origin.
macro_rules! storage_key {
    ($name:literal) => {
        concat!("conclave.", $name)
    };
}
pub(crate) use storage_key;

#[derive(Clone, Copy)]
pub enum Area {
    /// `localStorage`, which all tabs share and which outlasts them.
    Local,
    /// `sessionStorage`, which belongs to one tab and survives a reload.
    Session,
}

impl Area {
    fn open(self) -> Option<Storage> {
        match self {
            Area::Local => window().local_storage(),
            Area::Session => window().session_storage(),
        }
        .ok()?
    }

    pub fn get(self, key: &str) -> Option<String> {
        self.open()?.get_item(key).ok()?
    }

    /// Returns whether the value was stored. If it wasn't, the key keeps its old value.
    pub fn set(self, key: &str, value: &str) -> bool {
        self.open().is_some_and(|storage| storage.set_item(key, value).is_ok())
    }

    pub fn remove(self, key: &str) {
        if let Some(storage) = self.open() {
            let _ = storage.remove_item(key);
        }
    }

    /// The keys that start with `prefix`.
    pub fn keys(self, prefix: &str) -> Vec<String> {
        let Some(storage) = self.open() else { return Vec::new() };
        let keys = (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok()?);
        keys.filter(|key| key.starts_with(prefix)).collect()
    }
}
