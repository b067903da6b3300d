//! Presents scenes as the steps of a walkthrough. Each scene opens its own run.

use super::{LessonMode, LessonState, Motion, StartError};
use crate::open_run::OpenRun;
use conclave_engine::playback::SeekTarget;
use conclave_engine::playback::player::Moment;
use conclave_engine::sim::{Micros, SECOND};
use conclave_learn::lesson::walkthrough::Stop;
use conclave_learn::scenes::{PlannedTime, Scene, Scenes};
use conclave_render::story::SPEEDS;

/// How long the run plays into a scene that doesn't continue the previous one, in real time at the default speed.
const APPROACH: Micros = 6 * SECOND;
/// The approach grows by up to this factor to include the latest fault.
const MAX_STRETCH: u64 = 4;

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

    pub fn planned_time(&self, step: usize) -> Option<PlannedTime> {
        PlannedTime::of_scene(&self.scenes, step)
    }

    pub(super) fn open_scene(&mut self, run: &mut OpenRun, step: usize, scene: &Scene) -> Result<(), StartError> {
        let warnings = run.open_link(&scene.link, 0, None).map_err(StartError::Scenario)?;
        self.opened = Some(run.recording().clone());
        self.begin((!scene.is_interactive).then(|| self.motion_into(run, step, scene)));
        self.step = step;
        self.mode = if scene.is_interactive { LessonMode::Free } else { LessonMode::Held };
        run.announce(format!("{} {}", scene.caption, scene.question));
        if !warnings.is_empty() {
            run.show_notice(warnings.join(" "));
        }
        Ok(())
    }

    /// The stretch that leads to `scene`, at which `run` has just been opened.
    fn motion_into(&self, run: &OpenRun, step: usize, scene: &Scene) -> Motion {
        let previous = step.checked_sub(1).and_then(|step| self.scene(step));
        let (from, start) = match previous.filter(|previous| continues(run, previous)) {
            Some(previous) => (previous.link.moment.at, SeekTarget::Moment(previous.link.moment)),
            None => {
                let from = approach_start(run);
                (from, SeekTarget::At(from))
            }
        };
        Motion { from, until: run.now(), start, end: SeekTarget::Moment(scene.link.moment) }
    }

    /// Plays into the current scene, and holds there. An interactive scene stays as it is.
    pub fn play_into_scene(&mut self, run: &mut OpenRun, reduces_motion: bool) {
        if !reduces_motion && self.progress(run).is_some() {
            self.scrub(run, 0.0);
            self.play(run);
        }
    }

    /// Whether the current scene's caption still applies: the scene is interactive (viewers can inject faults right
    /// away), and the user hasn't changed its run yet.
    pub fn is_caption_current(&self, run: &OpenRun) -> bool {
        self.scene(self.step).is_some_and(|scene| scene.is_interactive) && !self.is_modified(run)
    }
}

/// Whether `run` has passed through the moment that `earlier` shows.
fn continues(run: &OpenRun, earlier: &Scene) -> bool {
    let at = earlier.link.moment.at;
    let recording = earlier.link.recordings().swap_remove(0);
    let played = recording.actions.partition_point(|action| action.at <= at);
    let actions = &run.recording().actions;
    let has_same_past =
        actions.starts_with(&recording.actions[..played]) && actions.get(played).is_none_or(|next| next.at >= at);
    at < run.now() && recording.scenario == run.recording().scenario && has_same_past
}

/// A time shortly before now, and before the latest fault if that is recent.
fn approach_start(run: &OpenRun) -> Micros {
    let (numerator, denominator) = SPEEDS[run.speed()];
    let length = APPROACH * u64::from(numerator) / u64::from(denominator);
    let start = run.now().saturating_sub(length);
    let fault = run.sim().history().actions.last().filter(|action| run.now() - action.at < MAX_STRETCH * length);
    fault.map_or(start, |fault| start.min(fault.at.saturating_sub(length / 4)))
}
