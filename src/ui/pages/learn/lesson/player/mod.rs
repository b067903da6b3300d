//! Drives playback through a walkthrough: pauses at each stop, plays on to the next, and lets the user take over.

mod questions;
mod scenes;

use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::session::Session;
use conclave_engine::playback::player::Moment;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::ScenarioError;
use conclave_engine::sim::{EventId, MILLISECOND, Micros};
use conclave_formats::Setup;
use conclave_learn::lesson::StepNumbers;
use conclave_learn::lesson::walkthrough::{Step, Stop, Walkthrough, WalkthroughError};
use conclave_learn::scenes::Scene;
use conclave_render::picture::Layers;
use conclave_render::story::SPEEDS;
use conclave_state::selection::Selection;
use conclave_text::messages::describe_scenario_error;
use conclave_text::t;
use leptos::prelude::*;

/// Longest wall-clock time that playback from one walkthrough step to the next should take.
const MAX_TRANSITION_TIME: Micros = 5_000 * MILLISECOND;

/// Whether the lesson or the user controls playback. The CSS and browser tests match these names in `data-mode`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LessonMode {
    /// No walkthrough (step-by-step guided playback of a run) is active.
    Idle,
    /// The run is paused at a walkthrough step or at the answer to its question.
    Held,
    /// The run is playing toward the next walkthrough step or the answer to a question, where it will pause.
    Running,
    /// Free play: the walkthrough has stopped directing playback, and the user controls the run.
    Free,
}

/// The point at which guided playback pauses.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Destination {
    Stop(usize),
    /// The time at which the run reveals the answer to a prediction question, and the event that decides it.
    Outcome(Micros, Option<EventId>),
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
    title: RwSignal<String>,
    step: RwSignal<usize>,
    mode: RwSignal<LessonMode>,
    revealed: RwSignal<bool>,
    destination: StoredValue<Option<Destination>>,
    /// The point at which the last prediction question was resolved, kept so that Replay can pause there again.
    last_outcome: StoredValue<Option<Destination>>,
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
            title: RwSignal::new(String::new()),
            step: RwSignal::new(0),
            mode: RwSignal::new(LessonMode::Idle),
            revealed: RwSignal::new(false),
            destination: StoredValue::new(None),
            last_outcome: StoredValue::new(None),
            initial_action_count: StoredValue::new(0),
        };
        Effect::new(move |_| {
            let now = session.now().get();
            if player.mode.get_untracked() == LessonMode::Running {
                player.check_arrival(now);
            }
        });
        // Pausing, resuming or injecting an action switches to free play.
        Effect::new(move |_| {
            let playing = session.playing().get();
            let guided_mode = if playing { LessonMode::Held } else { LessonMode::Running };
            if player.mode.get_untracked() == guided_mode {
                player.enter_free_play();
            }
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

    pub fn title(&self) -> String {
        self.title.get()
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
    }

    /// The current step's title and caption, unless the run has moved on from there.
    pub fn text_of_moment(&self) -> Option<String> {
        let stop = self.stop(self.step.get_untracked())?;
        let is_there = self.session.now().get_untracked() == stop.at && !untrack(|| self.is_modified());
        is_there.then(|| format!("{}\n{}", stop.title, stop.caption))
    }

    pub fn set_title(&self, title: String) {
        self.title.set(title);
    }

    /// Ends the active walkthrough and clears its state.
    pub fn reset(&self) {
        self.mode.set(LessonMode::Idle);
        self.walkthrough.set_value(None);
        self.scenes.set_value(Vec::new());
        self.stops.set(Vec::new());
        self.step.set(0);
        self.revealed.set(false);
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
        self.pause_at(step);
        Ok(())
    }

    /// Opens a recording that has no walkthrough, paused at `at`.
    pub fn open_paused(&self, recording: Recording, at: SeekTarget) {
        if self.session.open_recording(recording, at).is_ok() {
            self.record_action_count();
            self.destination.set_value(None);
            self.mode.set(LessonMode::Held);
            self.revealed.set(false);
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

    /// The step that playback is moving toward, if any.
    pub fn approaching_step(&self) -> Option<usize> {
        match (self.mode.get(), self.destination.get_value()) {
            (LessonMode::Running, Some(Destination::Stop(step))) => Some(step),
            _ => None,
        }
    }

    fn pause_at(&self, step: usize) {
        self.destination.set_value(None);
        self.revealed.set(false);
        self.step.set(step);
        self.mode.set(LessonMode::Held);
        let highlighted = self.stop(step).and_then(|stop| stop.highlighted.first().copied());
        self.session.select(highlighted.map(Selection::Process));
        if let Some(stop) = self.stop(step) {
            self.session.announcer().announce(&format!("{}. {}", stop.title, stop.caption));
        }
    }

    /// Jumps to `step` without playing the time in between.
    pub fn jump(&self, step: usize) {
        let Some(stop) = self.stop(step) else { return };
        if self.mode.get_untracked() == LessonMode::Free || self.has_scenes() || self.is_in_other_run(step) {
            let _ = self.reopen_at(step);
            return;
        }
        // Leave `Running` first, so that the pause isn't mistaken for the user taking over.
        self.mode.set(LessonMode::Idle);
        self.session.seek_bounded(seek_target(&stop));
        self.pause_at(step);
    }

    /// Plays on to the next step, or jumps there if playback is already under way. If the user is waiting for the
    /// answer to a question, reveals it instead.
    pub fn next(&self) {
        if untrack(|| self.is_answer_pending()) {
            return self.reveal_answer();
        }
        let next = self.step.get_untracked() + 1;
        let Some(stop) = self.stop(next) else { return };
        let now = self.session.now().get_untracked();
        let is_ahead = self.mode.get_untracked() == LessonMode::Held && stop.at > now && !self.is_in_other_run(next);
        if !is_ahead || self.has_scenes() || prefers_reduced_motion() {
            return self.jump(next);
        }
        self.play_to(Destination::Stop(next), stop.at - now);
    }

    pub fn previous(&self) {
        let step = self.step.get_untracked();
        // During playback or after an answer, Back returns to the start of the current step.
        let is_at_stop =
            self.has_scenes() || self.mode.get_untracked() == LessonMode::Held && !self.revealed.get_untracked();
        self.jump(if is_at_stop { step.saturating_sub(1) } else { step });
    }

    /// Replays from the previous step, or from the question to its answer if one was just revealed.
    pub fn replay(&self) {
        let step = self.step.get_untracked();
        let Some(stop) = self.stop(step) else { return };
        let previous = step.checked_sub(1).filter(|&it| !self.is_in_other_run(it)).and_then(|it| self.stop(it));
        let answered = self.last_outcome.get_value().filter(|_| self.revealed.get_untracked());
        let (from, destination, until) = match answered {
            Some(Destination::Outcome(until, event)) => (seek_target(&stop), Destination::Outcome(until, event), until),
            _ => (previous.as_ref().map_or(SeekTarget::At(0), seek_target), Destination::Stop(step), stop.at),
        };
        self.mode.set(LessonMode::Idle);
        self.session.seek_bounded(from);
        match until.saturating_sub(self.session.now().get_untracked()) {
            0 => self.jump(step),
            gap => self.play_to(destination, gap),
        }
    }

    fn play_to(&self, destination: Destination, gap: Micros) {
        let fits = |&(numerator, denominator): &(u32, u32)| {
            gap * u64::from(denominator) / u64::from(numerator) <= MAX_TRANSITION_TIME
        };
        self.session.set_speed(SPEEDS.iter().position(fits).unwrap_or(SPEEDS.len() - 1));
        self.destination.set_value(Some(destination));
        self.mode.set(LessonMode::Running);
        self.session.set_playing(true);
    }

    fn check_arrival(&self, now: Micros) {
        let has_arrived = match self.destination.get_value() {
            Some(Destination::Stop(step)) => self.stop(step).is_some_and(|stop| now >= stop.at),
            Some(Destination::Outcome(until, _)) => now >= until,
            None => false,
        };
        if has_arrived {
            self.on_arrival();
        }
    }

    fn on_arrival(&self) {
        self.mode.set(LessonMode::Idle);
        match self.destination.get_value() {
            Some(Destination::Stop(step)) => self.jump(step),
            Some(Destination::Outcome(until, deciding_step)) => {
                self.session.seek_bounded(deciding_step.map_or(SeekTarget::At(until), SeekTarget::Event));
                self.destination.set_value(None);
                self.mode.set(LessonMode::Held);
                self.revealed.set(true);
            }
            None => {}
        }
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
        self.session.set_speed(self.session.setup().with_untracked(Setup::default_speed));
        self.mode.set(LessonMode::Free);
    }

    /// The layers that the current step limits the stage to, if any. Free play has no limit.
    pub fn layers(&self) -> Option<Layers> {
        let (step, mode) = (self.step.get(), self.mode.get());
        let at = self.stops.with(|stops| Some(stops.get(step)?.at)).filter(|_| mode != LessonMode::Free)?;
        // Replay starts at the previous step, and looks as it did the first time.
        let is_replaying = mode == LessonMode::Running && self.session.now().get() < at;
        let step = step.saturating_sub(usize::from(is_replaying));
        self.walkthrough.with_value(|walkthrough| walkthrough.as_ref()?.steps.get(step)?.layers)
    }
}

fn seek_target(stop: &Stop) -> SeekTarget {
    SeekTarget::Moment(Moment { at: stop.at, steps: stop.done })
}
