//! Edits of the scenario text, which share one undo history with the user's actions.

use super::OpenRun;
use super::saving::Snapshot;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::ScenarioError;
use conclave_engine::sim::Changes;
use conclave_text::messages::describe_scenario_error;
use conclave_text::t;
use std::cell::RefCell;
use std::rc::Rc;

const MAX_UNDO_DEPTH: usize = 50;

struct Edit {
    before: Recording,
    after: Recording,
    /// The state to restore when this edit is undone or, if it has been undone, redone.
    snapshot: Snapshot,
}

#[derive(Default)]
struct Stacks {
    undo: Vec<Edit>,
    redo: Vec<Edit>,
}

/// The text edits that can be undone and redone. Clones share one history, so it can outlast a page.
#[derive(Clone, Default)]
pub struct EditHistory(Rc<RefCell<Stacks>>);

impl OpenRun {
    /// Continues `history` in place of this run's own.
    pub fn use_edit_history(&mut self, history: EditHistory) {
        self.edits = history;
        self.refresh(Changes::default());
    }

    /// Replaces the run with the one that was parsed from `text`, paused at the same position. Returns whether it got
    /// there.
    ///
    /// # Errors
    /// Fails if the scenario is invalid, leaving the current run unchanged.
    pub fn apply_edit(&mut self, edited: &Recording, text: &str) -> Result<bool, ScenarioError> {
        let (before, moment) = (self.recording().clone(), self.player.moment());
        let (snapshot, speed) = (self.snapshot().without_redo(), self.fixed_speed());
        let mut renamed = edited.clone();
        renamed.scenario.title.clone_from(&before.scenario.title);
        renamed.scenario.description.clone_from(&before.scenario.description);
        // A step count identifies the same moment only in the same run. Otherwise, seek by time.
        let at = if renamed == before { SeekTarget::Moment(moment) } else { SeekTarget::At(moment.at) };
        let has_arrived = self.open_file(edited.clone(), text, at)?;
        if let Some(speed) = speed {
            self.set_speed(speed);
        }
        if *edited != before {
            let mut stacks = self.edits.0.borrow_mut();
            // Like a new action, a new edit clears the redo stack.
            stacks.redo.clear();
            stacks.undo.push(Edit { before, after: edited.clone(), snapshot });
            if stacks.undo.len() > MAX_UNDO_DEPTH {
                stacks.undo.remove(0);
            }
        }
        Ok(has_arrived)
    }

    /// Whether `undo` would take back a text edit rather than an action.
    pub fn can_undo_edit(&self) -> bool {
        self.undo_index().is_some()
    }

    /// Whether `redo` would repeat a text edit rather than an action.
    pub fn can_redo_edit(&self) -> bool {
        self.redo_index().is_some()
    }

    /// Takes back the latest text edit or action.
    pub fn undo(&mut self) {
        let edit = self.undo_index().and_then(|index| self.edits.0.borrow_mut().undo.drain(index..).next());
        let Some(edit) = edit else { return self.undo_action() };
        self.edits.0.borrow_mut().redo.push(Edit { snapshot: self.snapshot(), ..edit });
        self.return_to(edit.snapshot, t!("editor-undone"));
    }

    /// Repeats the text edit or action that was undone last.
    pub fn redo(&mut self) {
        let edit = self.redo_index().and_then(|index| self.edits.0.borrow_mut().redo.drain(index..).next());
        let Some(edit) = edit else { return self.redo_action() };
        self.edits.0.borrow_mut().undo.push(Edit { snapshot: self.snapshot().without_redo(), ..edit });
        self.return_to(edit.snapshot, t!("editor-redone"));
    }

    /// The position of the latest edit that produced this run. `None` if the user has added actions since.
    fn undo_index(&self) -> Option<usize> {
        let run = self.recording();
        let produced_run =
            |edit: &Edit| edit.after.scenario == run.scenario && edit.after.actions.starts_with(&run.actions);
        self.edits.0.borrow().undo.iter().rposition(produced_run)
    }

    fn redo_index(&self) -> Option<usize> {
        // Undone actions in this run are redone first.
        if self.player.can_redo() {
            return None;
        }
        self.edits.0.borrow().redo.iter().rposition(|edit| edit.before == *self.recording())
    }

    /// Restores `snapshot`, keeping the current speed and play state.
    fn return_to(&mut self, snapshot: Snapshot, announcement: &str) {
        let (speed, is_playing) = (self.fixed_speed(), self.is_playing);
        match self.open_snapshot(snapshot) {
            Ok(warnings) if warnings.is_empty() => self.announce(announcement.into()),
            Ok(warnings) => self.show_notice(warnings.join(" ")),
            Err(error) => return self.show_notice(describe_scenario_error(&error)),
        }
        if let Some(speed) = speed {
            self.set_speed(speed);
        }
        self.set_playing(is_playing);
    }
}
