//! Keeps the faults that a user injects during free play through a reload, Back and Forward.

use super::player::LessonPlayer;
use crate::ui::pages::learn::entry_state;
use conclave_engine::playback::Recording;
use conclave_formats::link::ShareLink;
use conclave_state::lesson::LessonMode;
use leptos::prelude::*;
use serde::{Deserialize, Serialize};

const STATE_NAME: &str = "free-play";

#[derive(Serialize, Deserialize)]
struct SavedRun {
    /// The step at which free play started.
    step: usize,
    /// Identifies the run that the page opened.
    scenario: String,
    link: String,
}

fn scenario_id(player: LessonPlayer) -> String {
    ShareLink::from_recording(Recording::new(player.session().recording().scenario), 0).encode()
}

/// Saves the user's run whenever they change or pause it.
pub fn keep(player: LessonPlayer) {
    let session = player.session();
    let action_count = Memo::new(move |_| {
        session.panel_tick().track();
        session.action_count()
    });
    Effect::new(move |previous_step: Option<usize>| {
        action_count.get();
        session.playing().track();
        let step = player.step();
        let mode = player.mode();
        if mode == LessonMode::Idle || previous_step.is_none() {
            return step;
        }
        untrack(|| {
            if previous_step == Some(step) {
                save(player);
            } else if entry_state::load(STATE_NAME).is_some_and(|saved: SavedRun| saved.step == step) {
                restore(player);
            }
        });
        step
    });
}

fn save(player: LessonPlayer) {
    let session = player.session();
    let has_faults = player.mode() == LessonMode::Free && session.action_count() > 0;
    let run = || SavedRun { step: player.step(), scenario: scenario_id(player), link: session.link().encode() };
    entry_state::save(STATE_NAME, &has_faults.then(run));
}

/// Continues the saved run, paused, if it started from the one that the page has just opened.
pub fn restore(player: LessonPlayer) {
    let Some(saved) = entry_state::load::<SavedRun>(STATE_NAME) else { return };
    let Ok(link) = ShareLink::parse(&saved.link) else { return };
    if saved.scenario != scenario_id(player) {
        return;
    }
    player.jump(saved.step);
    player.take_control();
    let _ = player.session().open_link(&link, None);
}
