//! What a page's imports share: where they open, where their errors go, and the text that they hand to the editor.

use super::drafts;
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
    /// Tells an open editor that an import has changed the run or its draft.
    pub(super) imported: Trigger,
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
            imported: Trigger::new(),
            failed_import: StoredValue::new(None),
        }
    }

    /// Opens the editor, with the last scenario file that failed to import as its draft.
    pub(super) fn edit_failed_import(self) {
        if let Some(text) = self.failed_import.write_value().take() {
            let run = self.session.recording();
            drafts::update(|drafts| {
                drafts.set_aside(&run);
                drafts.set(&run, Some(text.replace("\r\n", "\n")));
            });
        }
        self.imported.notify();
        self.overlays.editor.set(true);
    }
}
