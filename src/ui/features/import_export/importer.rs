//! What a page's imports share: where they open, where their errors go, and the text that they hand to the editor.

use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::alert_bar::Alerts;
use leptos::prelude::*;

/// Where an imported run opens.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ImportTarget {
    CurrentRun,
    /// For a page that can't replace its run.
    PlayPage,
}

#[derive(Clone, Copy)]
pub struct Importer {
    pub(super) session: Session,
    pub(super) target: ImportTarget,
    pub(super) overlays: Overlays,
    pub(super) alerts: Alerts,
    /// Text to show instead of the current run when the scenario text editor next opens.
    pub(super) editor_text: StoredValue<Option<String>>,
    /// The text of the last scenario file that failed to import.
    pub(super) failed_import: StoredValue<Option<String>>,
}

impl Importer {
    pub fn new(session: Session, target: ImportTarget) -> Importer {
        Importer {
            session,
            target,
            overlays: Overlays::from_context(),
            alerts: Alerts::from_context(),
            editor_text: StoredValue::new(None),
            failed_import: StoredValue::new(None),
        }
    }

    /// Opens the editor with `initial_text`, or else with the current run.
    pub(super) fn open_editor(self, initial_text: Option<String>) {
        self.editor_text.set_value(initial_text);
        self.overlays.editor.set(true);
    }

    /// Opens the editor with the last scenario file that failed to import.
    pub(super) fn edit_failed_import(self) {
        self.open_editor(self.failed_import.write_value().take());
    }
}
