//! Presents scenes as the steps of a walkthrough. Each scene opens its own run.

use super::{LessonMode, LessonPlayer, StartError};
use conclave_engine::playback::player::Moment;
use conclave_learn::lesson::walkthrough::Stop;
use conclave_learn::scenes::{Scene, Scenes};
use leptos::prelude::*;

impl LessonPlayer {
    /// Starts presenting `scenes` (captioned moments of runs, shown like slides) at the zero-based index `step`.
    pub fn start_scenes(&self, scenes: Scenes, step: usize) -> Result<(), StartError> {
        let to_stop = |scene: &Scene| {
            let (title, caption) = scene.heading();
            let (title, caption) = (title.to_owned(), caption.to_owned());
            let Moment { at, steps } = scene.link.moment;
            Stop { at, done: steps, caption, title, ..Stop::default() }
        };
        let stops: Vec<Stop> = scenes.scenes.iter().map(to_stop).collect();
        let step = step.min(stops.len().saturating_sub(1));
        self.scenes.set_value(scenes.scenes);
        self.stops.set(stops);
        self.reopen_at(step)
    }

    pub fn has_scenes(&self) -> bool {
        self.scenes.with_value(|scenes| !scenes.is_empty())
    }

    pub fn scene(&self, step: usize) -> Option<Scene> {
        self.scenes.with_value(|scenes| scenes.get(step).cloned())
    }

    pub(super) fn open_scene(&self, step: usize, scene: &Scene) -> Result<(), StartError> {
        let warnings = self.session.open_link(&scene.link, None).map_err(StartError::Scenario)?;
        self.record_action_count();
        self.begin(None);
        self.step.set(step);
        self.mode.set(if scene.is_interactive { LessonMode::Free } else { LessonMode::Held });
        self.session.announcer().announce(&format!("{} {}", scene.caption, scene.question));
        if !warnings.is_empty() {
            self.session.show_notice(warnings.join(" "));
        }
        Ok(())
    }

    pub(super) fn record_action_count(&self) {
        self.initial_action_count.set_value(self.session.action_count());
    }

    /// Whether the user has added or undone actions since the run was opened.
    pub fn is_modified(&self) -> bool {
        self.session.action_count() != self.initial_action_count.get_value()
    }

    /// Whether the current scene's caption still applies: the scene is interactive (viewers can inject faults right
    /// away), and the user hasn't changed its run yet.
    pub fn is_caption_current(&self) -> bool {
        self.session.undoable_action().track();
        self.scene(self.step.get()).is_some_and(|scene| scene.is_interactive) && !self.is_modified()
    }
}
