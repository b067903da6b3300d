//! Drives playback through a walkthrough: pauses at each stop, plays on to the next, and lets the user take over.

mod free_play;
mod motion;
mod questions;
mod scenes;

use crate::open_run::OpenRun;
use crate::selection::Selection;
use conclave_engine::playback::player::Moment;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::ScenarioError;
use conclave_learn::lesson::StepNumbers;
use conclave_learn::lesson::walkthrough::{Step, Stop, Walkthrough, WalkthroughError};
use conclave_learn::scenes::Scene;
use conclave_render::story::default_speed;
use conclave_text::messages::describe_scenario_error;
use conclave_text::t;

pub use free_play::SavedRun;
pub use motion::Motion;

/// Whether the lesson or the user controls playback. The CSS and browser tests match these names in `data-mode`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum LessonMode {
    /// No walkthrough (step-by-step guided playback of a run) is active.
    #[default]
    Idle,
    /// The run is paused at a walkthrough step or at the answer to its question.
    Held,
    /// The run is on its way to the current step or to the answer to its question. It may be paused.
    Running,
    /// Free play: the walkthrough has stopped directing playback, and the user controls the run.
    Free,
}

/// Why a lesson's walkthrough or a presentation's scene can't be played.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    #[error(transparent)]
    Walkthrough(#[from] WalkthroughError),
    #[error("{}", describe_scenario_error(.0))]
    Scenario(ScenarioError),
    #[error("{}", t!("learn-no-run"))]
    NoRun,
    #[error("{}", t!("learn-no-such-step"))]
    NoSuchStep,
}

/// The active walkthrough or list of scenes. Its commands direct the run that they are given.
#[derive(Default)]
pub struct LessonState {
    walkthrough: Option<Walkthrough>,
    /// The scenes (captioned moments, each with its own run) being presented in place of a `walkthrough`.
    scenes: Vec<Scene>,
    stops: Vec<Stop>,
    generation: u32,
    step: usize,
    mode: LessonMode,
    is_revealed: bool,
    /// The choice that the user has picked for the current question.
    answer: Option<usize>,
    motion: Option<Motion>,
    lead_in_ms: Option<u32>,
    /// The run as it was opened, before the user changed it.
    opened: Option<Recording>,
}

impl LessonState {
    /// The number of times that the steps have been replaced.
    pub fn generation(&self) -> u32 {
        self.generation
    }

    /// Zero-based index of the current step.
    pub fn step(&self) -> usize {
        self.step
    }

    pub fn mode(&self) -> LessonMode {
        self.mode
    }

    /// Whether playback has reached the answer to the current step's question.
    pub fn is_revealed(&self) -> bool {
        self.is_revealed
    }

    pub fn stops(&self) -> &[Stop] {
        &self.stops
    }

    /// Whether a walkthrough or a list of scenes is open. Exercises and practice questions have no steps.
    pub fn has_steps(&self) -> bool {
        !self.stops.is_empty()
    }

    /// Whether the user has added or undone actions since the run was opened.
    fn is_modified(&self, run: &OpenRun) -> bool {
        run.action_count() != self.opened.as_ref().map_or(0, |opened| opened.actions.len())
    }

    /// The current step's title and caption, unless the run has moved on from there.
    pub fn text_of_moment(&self, run: &OpenRun) -> Option<String> {
        let stop = self.stop(self.step)?;
        let is_there = run.now() == stop.at && !self.is_modified(run);
        is_there.then(|| format!("{}\n{}", stop.title, stop.caption))
    }

    /// Ends the active walkthrough and clears its state.
    pub fn reset(&mut self) {
        self.mode = LessonMode::Idle;
        self.generation += 1;
        self.walkthrough = None;
        self.scenes = Vec::new();
        self.stops = Vec::new();
        self.step = 0;
        self.begin(None);
    }

    /// Starts `walkthrough` at the zero-based `step`.
    ///
    /// # Errors
    /// Fails if its scenario is invalid or never reaches one of its steps.
    pub fn start(&mut self, run: &mut OpenRun, walkthrough: Walkthrough, step: usize) -> Result<(), StartError> {
        let stops = walkthrough.resolve_stops()?;
        self.walkthrough = Some(walkthrough);
        self.replace_stops(run, stops, step)
    }

    fn replace_stops(&mut self, run: &mut OpenRun, stops: Vec<Stop>, step: usize) -> Result<(), StartError> {
        self.stops = stops;
        self.generation += 1;
        self.reopen_at(run, step.min(self.last_step()))
    }

    /// Reopens the recording at `step`, discarding the user's actions.
    fn reopen_at(&mut self, run: &mut OpenRun, step: usize) -> Result<(), StartError> {
        if let Some(scene) = self.scene(step).cloned() {
            return self.open_scene(run, step, &scene);
        }
        let recording = self.recording(step).ok_or(StartError::NoRun)?;
        let at = seek_target(self.stop(step).ok_or(StartError::NoSuchStep)?);
        run.open_recording(recording, at).map_err(StartError::Scenario)?;
        self.opened = Some(run.recording().clone());
        self.enter(run, step);
        self.arrive(run);
        Ok(())
    }

    /// Like `open_paused`, for a page that plays the run itself. Only an action of the user starts free play.
    pub fn open_directed(&mut self, run: &mut OpenRun, recording: Recording, at: SeekTarget) {
        self.open_paused(run, recording, at);
        self.mode = LessonMode::Running;
    }

    /// Opens a recording that has no walkthrough, paused at `at`.
    pub fn open_paused(&mut self, run: &mut OpenRun, recording: Recording, at: SeekTarget) {
        if run.open_recording(recording, at).is_ok() {
            self.opened = Some(run.recording().clone());
            self.begin(None);
            self.mode = LessonMode::Held;
        }
    }

    /// Opens a recording that has no walkthrough at its start, with the user in control. Returns whether it opened.
    pub fn open_for_free_play(&mut self, run: &mut OpenRun, recording: Recording) -> bool {
        let is_open = run.open_recording(recording, SeekTarget::START).is_ok();
        if is_open {
            self.mode = LessonMode::Free;
        }
        is_open
    }

    fn recording(&self, step: usize) -> Option<Recording> {
        Some(self.walkthrough.as_ref()?.recording_at(step).clone())
    }

    /// Whether `step` shows another run than the current step does.
    fn is_in_other_run(&self, step: usize) -> bool {
        self.walkthrough.as_ref().is_some_and(|it| it.run_start(step) != it.run_start(self.step))
    }

    /// Each step's number in URLs and saved progress.
    pub fn step_numbers(&self) -> StepNumbers {
        self.walkthrough.as_ref().map(Walkthrough::step_numbers).unwrap_or_default()
    }

    fn stop(&self, step: usize) -> Option<&Stop> {
        self.stops.get(step)
    }

    /// Returns a step as the lesson file defines it.
    fn step_definition(&self, step: usize) -> Option<&Step> {
        self.walkthrough.as_ref()?.steps.get(step)
    }

    pub fn last_step(&self) -> usize {
        self.stops.len().saturating_sub(1)
    }

    /// Makes `step` the current one, without moving the run.
    fn enter(&mut self, run: &mut OpenRun, step: usize) {
        self.step = step;
        self.begin(self.motion_to(step));
        self.highlight(run, step);
    }

    fn highlight(&self, run: &mut OpenRun, step: usize) {
        let highlighted = self.stop(step).and_then(|stop| stop.highlighted.first().copied());
        run.select(highlighted.map(Selection::Process));
    }

    /// Whether showing `step` takes a fresh run.
    fn must_reopen_for(&self, step: usize) -> bool {
        self.mode == LessonMode::Free || self.has_scenes() || self.is_in_other_run(step)
    }

    /// Jumps to `step` without playing the time in between.
    pub fn jump(&mut self, run: &mut OpenRun, step: usize) {
        if self.must_reopen_for(step) {
            let _ = self.reopen_at(run, step);
        } else if self.stop(step).is_some() {
            self.enter(run, step);
            self.arrive(run);
        }
    }

    /// Skips the rest of a motion that is under way, or else plays on to the next step.
    pub fn next(&mut self, run: &mut OpenRun, reduces_motion: bool) {
        let next = self.step + 1;
        if self.is_answer_pending() {
            self.reveal_answer(run);
        } else if self.is_approaching() {
            self.arrive(run);
        } else if self.has_scenes() {
            if self.reopen_at(run, next).is_ok() {
                self.play_into_scene(run, reduces_motion);
            }
        } else if self.must_reopen_for(next) {
            self.jump(run, next);
        } else if let Some(watch) = self.stop(next).map(|stop| stop.watch.clone()) {
            self.enter(run, next);
            self.play_after_reading(run, watch, reduces_motion);
        }
    }

    pub fn previous(&mut self, run: &mut OpenRun) {
        // After an answer or during free play, Back returns to the current step.
        let has_left_step = self.mode == LessonMode::Free || self.answer.is_some();
        let step = self.step;
        self.jump(run, if has_left_step && !self.has_scenes() { step } else { step.saturating_sub(1) });
    }

    /// Switches to free play, or returns from it to the current step.
    pub fn toggle_free_play(&mut self, run: &mut OpenRun) {
        match self.mode {
            LessonMode::Idle => {}
            LessonMode::Free => drop(self.reopen_at(run, self.step)),
            LessonMode::Held | LessonMode::Running => self.enter_free_play(run),
        }
    }

    /// Switches to free play if a walkthrough or a question is directing playback.
    pub fn take_control(&mut self, run: &mut OpenRun) {
        if matches!(self.mode, LessonMode::Held | LessonMode::Running) {
            self.enter_free_play(run);
        }
    }

    /// Starts free play once the user has changed the run. Call this whenever its actions change.
    pub fn follow_actions(&mut self, run: &mut OpenRun) {
        if self.is_modified(run) {
            self.take_control(run);
        }
    }

    /// Gives the user the controls and restores the default speed, which guided playback may have changed.
    fn enter_free_play(&mut self, run: &mut OpenRun) {
        self.lead_in_ms = None;
        run.set_speed(default_speed(run.setup()));
        self.mode = LessonMode::Free;
    }

    /// The step that decides what the stage shows. An answer plays toward the next one, and free play has none.
    pub fn directing_step(&self) -> Option<&Step> {
        let step = self.step + usize::from(self.answer.is_some());
        self.step_definition(step).filter(|_| self.mode != LessonMode::Free)
    }
}

fn seek_target(stop: &Stop) -> SeekTarget {
    SeekTarget::Moment(Moment { at: stop.at, steps: stop.done })
}
