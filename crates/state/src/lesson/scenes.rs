//! Presents scenes as the steps of a walkthrough. Each scene opens its own run.

use super::{LessonMode, LessonState, StartError};
use crate::open_run::OpenRun;
use conclave_engine::playback::player::Moment;
use conclave_learn::lesson::walkthrough::Stop;
use conclave_learn::scenes::{Scene, Scenes};

impl LessonState {
    /// Starts presenting `scenes` (captioned moments of runs, shown like slides) at the zero-based index `step`.
    ///
    /// # Errors
    /// Fails if there are no scenes, or that scene's scenario is invalid.
    pub fn start_scenes(&mut self, run: &mut OpenRun, scenes: Scenes, step: usize) -> Result<(), StartError> {
        let to_stop = |scene: &Scene| {
            let (title, caption) = scene.heading();
            let Moment { at, steps } = scene.link.moment;
            Stop { at, done: steps, caption: caption.to_owned(), title: title.to_owned(), ..Stop::default() }
        };
        let stops: Vec<Stop> = scenes.scenes.iter().map(to_stop).collect();
        self.scenes = scenes.scenes;
        self.replace_stops(run, stops, step)
    }

    pub fn has_scenes(&self) -> bool {
        !self.scenes.is_empty()
    }

    pub fn scene(&self, step: usize) -> Option<&Scene> {
        self.scenes.get(step)
    }

    pub(super) fn open_scene(&mut self, run: &mut OpenRun, step: usize, scene: &Scene) -> Result<(), StartError> {
        let warnings = run.open_link(&scene.link, 0, None).map_err(StartError::Scenario)?;
        self.initial_action_count = run.action_count();
        self.begin(None);
        self.step = step;
        self.mode = if scene.is_interactive { LessonMode::Free } else { LessonMode::Held };
        run.announce(format!("{} {}", scene.caption, scene.question));
        if !warnings.is_empty() {
            run.show_notice(warnings.join(" "));
        }
        Ok(())
    }

    /// Whether the current scene's caption still applies: the scene is interactive (viewers can inject faults right
    /// away), and the user hasn't changed its run yet.
    pub fn is_caption_current(&self, run: &OpenRun) -> bool {
        self.scene(self.step).is_some_and(|scene| scene.is_interactive) && !self.is_modified(run)
    }
}
