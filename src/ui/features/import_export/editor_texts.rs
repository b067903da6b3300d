//! Keeps the text editor's texts while its dialog is closed, and its unapplied text across a reload.

use crate::ui::browser::history;
use crate::ui::browser::storage::{Area, storage_key};
use crate::ui::session::Session;
use conclave_engine::playback::Recording;
use conclave_formats::url::PageKind;
use conclave_state::scenario_texts::ScenarioTexts;
use leptos::prelude::*;

/// The text belongs to the tab's run, so it is in session storage.
const STORAGE_KEY: &str = storage_key!("unapplied-text");

#[derive(Clone, Copy)]
pub struct EditorTexts(StoredValue<ScenarioTexts, LocalStorage>);

impl EditorTexts {
    pub fn load(session: Session) -> EditorTexts {
        let stored = Area::Session.get(STORAGE_KEY).unwrap_or_default();
        let texts = ScenarioTexts::restore(&stored, page_url().as_deref(), &session.recording());
        EditorTexts(StoredValue::new_local(texts))
    }

    pub fn latest_text(self, run: &Recording) -> String {
        self.0.read_value().latest_text(run)
    }

    pub fn applied_text(self, run: &Recording) -> String {
        self.0.read_value().applied_text(run)
    }

    pub fn record_typed(self, run: &Recording, text: String) {
        self.0.write_value().record_typed(run, text);
        self.save();
    }

    pub fn record_applied(self, run: Recording, text: String) {
        self.0.write_value().record_applied(run, text);
        self.save();
    }

    fn save(self) {
        match self.0.read_value().serialize_draft(page_url().as_deref()) {
            Some(draft) => _ = history::store_with_eviction(STORAGE_KEY, &draft),
            None => Area::Session.remove(STORAGE_KEY),
        }
    }
}

/// The URL, unless the page restores its run after a reload.
fn page_url() -> Option<String> {
    (history::current_page() != PageKind::Play).then(history::hash)
}
