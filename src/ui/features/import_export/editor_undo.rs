//! Undo and redo for changes applied in the text editor, interleaved with the undo history of user actions.

use crate::ui::browser::reactive::render_effect;
use crate::ui::session::open_run::SavedSession;
use crate::ui::session::{Session, autosave};
use conclave_engine::playback::Recording;
use conclave_text::messages::describe_scenario_error;
use conclave_text::t;
use leptos::prelude::*;
use std::cell::RefCell;

const MAX_UNDO_DEPTH: usize = 50;

struct Edit {
    before: Recording,
    after: Recording,
    /// The session to restore when this edit is undone or, if it has been undone, redone.
    saved: SavedSession,
}

#[derive(Default)]
struct EditHistory {
    undo_stack: Vec<Edit>,
    redo_stack: Vec<Edit>,
}

thread_local! {
    static HISTORY: RefCell<EditHistory> = RefCell::default();
}

impl EditHistory {
    /// Position in the undo stack of the latest text edit that produced `run`. `None` if the user has added actions
    /// since.
    fn undo_index(&self, run: &Recording) -> Option<usize> {
        self.undo_stack
            .iter()
            .rposition(|Edit { after, .. }| after.scenario == run.scenario && after.actions.starts_with(&run.actions))
    }

    fn redo_index(&self, run: &Recording) -> Option<usize> {
        self.redo_stack.iter().rposition(|edit| edit.before == *run)
    }
}

/// Keeps the session's undo hooks up to date, so that undo and redo also cover text edits.
pub fn install(session: Session) {
    render_effect(move || {
        session.panel_tick().track();
        session.generation().track();
        update_hooks(session);
    });
}

fn update_hooks(session: Session) {
    let run = session.recording();
    let can_undo = HISTORY.with_borrow(|history| history.undo_index(&run).is_some());
    // Undone actions in this run are redone first.
    let can_redo =
        !session.can_redo().get_untracked() && HISTORY.with_borrow(|history| history.redo_index(&run).is_some());
    let installed = session.undo_hooks().with_untracked(|hooks| hooks.map(|hook| hook.is_some()));
    if installed != [can_undo, can_redo] {
        session.undo_hooks().set([can_undo.then_some(undo as fn(Session)), can_redo.then_some(redo as fn(Session))]);
    }
}

/// Calls `change` to replace the run, and records the replacement for undo.
pub fn record_edit<R, E>(session: Session, change: impl FnOnce() -> Result<R, E>) -> Result<R, E> {
    let (before, saved) = (session.recording(), session.save());
    let result = change()?;
    let after = session.recording();
    if after != before {
        HISTORY.with_borrow_mut(|history| {
            // Like a new action, a new edit clears the redo stack.
            history.redo_stack.clear();
            history.undo_stack.push(Edit { before, after, saved: SavedSession { undone: None, ..saved } });
            let excess = history.undo_stack.len().saturating_sub(MAX_UNDO_DEPTH);
            history.undo_stack.drain(..excess);
        });
    }
    update_hooks(session);
    Ok(result)
}

fn undo(session: Session) {
    let run = session.recording();
    let last = HISTORY.with_borrow_mut(|history| {
        let last = history.undo_index(&run)?;
        history.undo_stack.truncate(last + 1);
        history.undo_stack.pop()
    });
    let Some(edit) = last else { return };
    let saved = session.save();
    restore(session, edit.saved, t!("editor-undone"));
    HISTORY.with_borrow_mut(|history| history.redo_stack.push(Edit { saved, ..edit }));
    update_hooks(session);
}

fn redo(session: Session) {
    let run = session.recording();
    let next = HISTORY.with_borrow_mut(|history| {
        let next = history.redo_index(&run)?;
        history.redo_stack.truncate(next + 1);
        history.redo_stack.pop()
    });
    let Some(edit) = next else { return };
    let saved = SavedSession { undone: None, ..session.save() };
    restore(session, edit.saved, t!("editor-redone"));
    HISTORY.with_borrow_mut(|history| history.undo_stack.push(Edit { saved, ..edit }));
    update_hooks(session);
}

/// Restores a saved run and its redo stack, keeping the current speed and play state.
fn restore(session: Session, saved: SavedSession, announcement: &str) {
    let Some(run) = saved.runs.first() else { return };
    let (speed, is_playing) = (session.fixed_speed(), session.playing().get_untracked());
    match autosave::with_history_entry(session, || session.open_link(&run.link, None)) {
        Ok(warnings) if warnings.is_empty() => session.announcer().announce(announcement),
        Ok(warnings) => session.show_notice(warnings.join(" ")),
        Err(error) => return session.show_notice(describe_scenario_error(&error)),
    }
    if let Some(speed) = speed {
        session.set_speed(speed);
    }
    session.restore(saved);
    session.playing().set(is_playing);
}
