//! Drives playback through a walkthrough: pauses at each stop, plays on to the next, and lets the user take over.

mod motion;
mod questions;
mod scenes;

use crate::ui::browser::timers::Timer;
use crate::ui::session::Session;
use conclave_engine::playback::player::Moment;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::ScenarioError;
use conclave_formats::Setup;
use conclave_learn::lesson::StepNumbers;
use conclave_learn::lesson::walkthrough::{Step, Stop, Walkthrough, WalkthroughError};
use conclave_learn::scenes::Scene;
use conclave_state::selection::Selection;
use conclave_text::messages::describe_scenario_error;
use conclave_text::t;
use leptos::prelude::*;
use motion::Motion;

/// Whether the lesson or the user controls playback. The CSS and browser tests match these names in `data-mode`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LessonMode {
    /// No walkthrough (step-by-step guided playback of a run) is active.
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

/// A copyable handle to the state of the active walkthrough or list of scenes.
#[derive(Clone, Copy)]
pub struct LessonPlayer {
    session: Session,
    walkthrough: StoredValue<Option<Walkthrough>>,
    /// The scenes (captioned moments, each with its own run) being presented in place of a `walkthrough`.
    scenes: StoredValue<Vec<Scene>>,
    stops: RwSignal<Vec<Stop>>,
    step: RwSignal<usize>,
    mode: RwSignal<LessonMode>,
    revealed: RwSignal<bool>,
    /// The choice that the user has picked for the current question.
    answer: RwSignal<Option<usize>>,
    motion: RwSignal<Option<Motion>>,
    /// Delays a step's motion while the user reads what to watch.
    lead_in: Timer,
    is_leading_in: RwSignal<bool>,
    /// The number of user actions that the run had when it was opened.
    initial_action_count: StoredValue<usize>,
}

impl LessonPlayer {
    pub fn new(session: Session) -> LessonPlayer {
        let player = LessonPlayer {
            session,
            walkthrough: StoredValue::new(None),
            scenes: StoredValue::new(Vec::new()),
            stops: RwSignal::new(Vec::new()),
            step: RwSignal::new(0),
            mode: RwSignal::new(LessonMode::Idle),
            revealed: RwSignal::new(false),
            answer: RwSignal::new(None),
            motion: RwSignal::new(None),
            lead_in: Timer::default(),
            is_leading_in: RwSignal::new(false),
            initial_action_count: StoredValue::new(0),
        };
        Effect::new(move |_| {
            let (now, is_playing) = (session.now().get(), session.playing().get());
            untrack(|| player.follow_playback(now, is_playing));
        });
        Effect::new(move |_| {
            session.undoable_action().track();
            if player.is_modified() {
                player.take_control();
            }
        });
        player
    }

    pub fn session(&self) -> Session {
        self.session
    }

    /// Zero-based index of the current step.
    pub fn step(&self) -> usize {
        self.step.get()
    }

    pub fn mode(&self) -> LessonMode {
        self.mode.get()
    }

    /// Whether playback has reached the answer to the current step's question.
    pub fn is_revealed(&self) -> bool {
        self.revealed.get()
    }

    pub fn with_stops<R>(&self, read: impl FnOnce(&[Stop]) -> R) -> R {
        self.stops.with(|stops| read(stops))
    }

    pub fn step_count(&self) -> usize {
        self.stops.with(Vec::len)
    }

    /// Whether a walkthrough or a list of scenes is open. Exercises and practice questions have no steps.
    pub fn has_steps(&self) -> bool {
        self.step_count() > 0
    }

    /// Reruns the caller when the steps are replaced.
    pub fn track_steps(&self) {
        self.stops.track();
    }

    /// Reruns the caller when the steps, the current step or the mode change.
    pub fn track_position(&self) {
        self.step.track();
        self.stops.track();
        self.mode.track();
        self.answer.track();
    }

    /// The current step's title and caption, unless the run has moved on from there.
    pub fn text_of_moment(&self) -> Option<String> {
        let stop = self.stop(self.step.get_untracked())?;
        let is_there = self.session.now().get_untracked() == stop.at && !untrack(|| self.is_modified());
        is_there.then(|| format!("{}\n{}", stop.title, stop.caption))
    }

    /// Ends the active walkthrough and clears its state.
    pub fn reset(&self) {
        self.mode.set(LessonMode::Idle);
        self.walkthrough.set_value(None);
        self.scenes.set_value(Vec::new());
        self.stops.set(Vec::new());
        self.step.set(0);
        self.begin(None);
    }

    /// Starts `walkthrough` at the zero-based `step`.
    pub fn start(&self, walkthrough: Walkthrough, step: usize) -> Result<(), StartError> {
        let stops = walkthrough.resolve_stops()?;
        let step = step.min(stops.len().saturating_sub(1));
        self.walkthrough.set_value(Some(walkthrough));
        self.stops.set(stops);
        self.reopen_at(step)
    }

    /// Reopens the recording at `step`, discarding the user's actions.
    fn reopen_at(&self, step: usize) -> Result<(), StartError> {
        if let Some(scene) = self.scene(step) {
            return self.open_scene(step, &scene);
        }
        let recording = self.recording(step).ok_or(StartError::NoRun)?;
        let at = seek_target(&self.stop(step).ok_or(StartError::NoSuchStep)?);
        self.session.open_recording(recording, at).map_err(StartError::Scenario)?;
        self.record_action_count();
        self.enter(step);
        self.arrive();
        Ok(())
    }

    /// Opens a recording that has no walkthrough, paused at `at`.
    pub fn open_paused(&self, recording: Recording, at: SeekTarget) {
        if self.session.open_recording(recording, at).is_ok() {
            self.record_action_count();
            self.begin(None);
            self.mode.set(LessonMode::Held);
        }
    }

    /// Opens a recording that has no walkthrough at its start, with the user in control. Returns whether it opened.
    pub fn open_for_free_play(&self, recording: Recording) -> bool {
        let is_open = self.session.open_recording(recording, SeekTarget::START).is_ok();
        if is_open {
            self.mode.set(LessonMode::Free);
        }
        is_open
    }

    fn recording(&self, step: usize) -> Option<Recording> {
        self.walkthrough.with_value(|walkthrough| Some(walkthrough.as_ref()?.recording_at(step).clone()))
    }

    /// Whether `step` shows another run than the current step does.
    fn is_in_other_run(&self, step: usize) -> bool {
        let current = self.step.get_untracked();
        self.walkthrough.with_value(|it| it.as_ref().is_some_and(|it| it.run_start(step) != it.run_start(current)))
    }

    /// Each step's number in URLs and saved progress.
    pub fn step_numbers(&self) -> StepNumbers {
        self.walkthrough
            .with_value(|walkthrough| walkthrough.as_ref().map(Walkthrough::step_numbers).unwrap_or_default())
    }

    fn stop(&self, step: usize) -> Option<Stop> {
        self.stops.with_untracked(|stops| stops.get(step).cloned())
    }

    /// Returns a step as the lesson file defines it.
    pub fn step_definition(&self, step: usize) -> Option<Step> {
        self.walkthrough.with_value(|walkthrough| walkthrough.as_ref()?.steps.get(step).cloned())
    }

    pub fn last_step(&self) -> usize {
        self.stops.with(|stops| stops.len().saturating_sub(1))
    }

    /// Makes `step` the current one, without moving the run.
    fn enter(&self, step: usize) {
        self.step.set(step);
        self.begin(self.motion_to(step));
        self.highlight(step);
    }

    fn highlight(&self, step: usize) {
        let highlighted = self.stop(step).and_then(|stop| stop.highlighted.first().copied());
        self.session.select(highlighted.map(Selection::Process));
    }

    /// Whether showing `step` takes a fresh run.
    fn must_reopen_for(&self, step: usize) -> bool {
        self.mode.get_untracked() == LessonMode::Free || self.has_scenes() || self.is_in_other_run(step)
    }

    /// Jumps to `step` without playing the time in between.
    pub fn jump(&self, step: usize) {
        if self.must_reopen_for(step) {
            let _ = self.reopen_at(step);
        } else if self.stop(step).is_some() {
            self.enter(step);
            self.arrive();
        }
    }

    /// Skips the rest of a motion that is under way, or else plays on to the next step.
    pub fn next(&self) {
        let next = self.step.get_untracked() + 1;
        if untrack(|| self.is_answer_pending()) {
            self.reveal_answer();
        } else if untrack(|| self.is_approaching()) {
            self.arrive();
        } else if self.must_reopen_for(next) {
            self.jump(next);
        } else if let Some(stop) = self.stop(next) {
            self.enter(next);
            self.play_after_reading(&stop.watch);
        }
    }

    pub fn previous(&self) {
        // After an answer or during free play, Back returns to the current step.
        let has_left_step = self.mode.get_untracked() == LessonMode::Free || self.answer.get_untracked().is_some();
        let step = self.step.get_untracked();
        self.jump(if has_left_step && !self.has_scenes() { step } else { step.saturating_sub(1) });
    }

    /// Switches to free play, or returns from it to the current step.
    pub fn toggle_free_play(&self) {
        match self.mode.get_untracked() {
            LessonMode::Idle => {}
            LessonMode::Free => drop(self.reopen_at(self.step.get_untracked())),
            LessonMode::Held | LessonMode::Running => self.enter_free_play(),
        }
    }

    /// Switches to free play if a walkthrough or a question is directing playback.
    pub fn take_control(&self) {
        if matches!(self.mode.get_untracked(), LessonMode::Held | LessonMode::Running) {
            self.enter_free_play();
        }
    }

    /// Gives the user the controls and restores the default speed, which guided playback may have changed.
    fn enter_free_play(&self) {
        self.cancel_lead_in();
        self.session.set_speed(self.session.setup().with_untracked(Setup::default_speed));
        self.mode.set(LessonMode::Free);
    }

    /// The step that decides what the stage shows. An answer plays toward the next one, and free play has none.
    pub fn directing_step(&self) -> Option<Step> {
        self.track_steps();
        let step = self.step.get() + usize::from(self.answer.get().is_some());
        self.step_definition(step).filter(|_| self.mode.get() != LessonMode::Free)
    }
}

fn seek_target(stop: &Stop) -> SeekTarget {
    SeekTarget::Moment(Moment { at: stop.at, steps: stop.done })
}
