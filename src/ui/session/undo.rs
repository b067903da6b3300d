//! Undo and redo of actions and of edits to the scenario text. An edit replaces the run, so it gets a history entry.

use super::{Session, autosave};
use crate::ui::browser::loading::chunk_macro::chunk;
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::ScenarioError;
use conclave_state::open_run::{EditHistory, OpenRun};
use leptos::prelude::*;
use send_wrapper::SendWrapper;

/// Keeps the history of text edits as long as the current owner, so that it outlasts a page change.
pub fn provide_edit_history() {
    provide_context(SendWrapper::new(EditHistory::default()));
}

impl Session {
    pub fn undo(self) {
        if self.with_run(OpenRun::can_undo_edit) {
            self.spawn(async move { drop(undo_or_redo_edit(self, false).await) });
        } else {
            self.change(OpenRun::undo_action);
        }
    }

    pub fn redo(self) {
        if self.with_run(OpenRun::can_redo_edit) {
            self.spawn(async move { drop(undo_or_redo_edit(self, true).await) });
        } else {
            self.change(OpenRun::redo_action);
        }
    }

    /// Like `undo` or `redo`, but always finished on return. Call it only from the text editor's chunk.
    pub fn undo_or_redo_now(self, is_redo: bool) {
        let is_edit = self.with_run(if is_redo { OpenRun::can_redo_edit } else { OpenRun::can_undo_edit });
        let apply = || self.change(|run| if is_redo { run.redo() } else { run.undo() });
        if is_edit { autosave::with_history_entry(self, apply) } else { apply() }
    }

    /// Lets undo and redo reach the text edits from earlier visits to the page.
    pub fn resume_edit_history(self) {
        if let Some(history) = use_context::<SendWrapper<EditHistory>>() {
            self.change(|run| run.use_edit_history(history.take()));
        }
    }

    /// Replaces the run with an edited one, paused at the same position. Returns whether it got there.
    pub fn apply_edit(self, edited: &Recording, text: &str) -> Result<bool, ScenarioError> {
        autosave::with_history_entry(self, || self.change(|run| run.apply_edit(edited, text)))
    }
}

chunk! { text:
    fn undo_or_redo_edit(session: Session, is_redo: bool) -> () { session.undo_or_redo_now(is_redo) }
}
