//! Keeps the faults that a user injects during free play through a reload, Back and Forward.

use super::player::LessonPlayer;
use crate::ui::pages::learn::entry_state;
use conclave_state::lesson::{LessonMode, SavedRun};
use leptos::prelude::*;

const STATE_NAME: &str = "free-play";

/// Saves the user's run whenever they change or pause it.
pub fn keep(player: LessonPlayer) {
    let session = player.session();
    let action_count = Memo::new(move |_| {
        session.panel_tick().track();
        session.action_count()
    });
    Effect::new(move |previous_step: Option<usize>| {
        action_count.get();
        session.undoable_action().track();
        session.setup().track();
        session.playing().track();
        let step = player.step();
        let mode = player.mode();
        if mode == LessonMode::Idle || previous_step.is_none() {
            return step;
        }
        untrack(|| {
            if previous_step == Some(step) {
                save(player);
            } else if load().is_some_and(|saved| saved.step == step) {
                restore(player);
            }
        });
        step
    });
}

fn load() -> Option<SavedRun> {
    entry_state::load(STATE_NAME)
}

fn save(player: LessonPlayer) {
    if let Some(run) = player.saved_run() {
        entry_state::save(STATE_NAME, &run);
    } else if load().is_some_and(|saved| player.is_origin_of(&saved)) {
        forget();
    }
}

pub fn forget() {
    entry_state::save(STATE_NAME, &None::<SavedRun>);
}

/// Continues the saved run, paused, if it started from the one that the page has just opened.
pub fn restore(player: LessonPlayer) {
    if let Some(saved) = load() {
        player.resume(&saved);
    }
}
