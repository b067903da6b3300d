//! The reactive handle to the active walkthrough or list of scenes.
//!
//! `conclave_state::lesson` makes the decisions, and documents the methods that are only passed on here.

use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::reactive::SetIfChanged;
use crate::ui::browser::timers::Timer;
use crate::ui::session::Session;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::sim::Micros;
use conclave_learn::lesson::StepNumbers;
use conclave_learn::lesson::walkthrough::{Step, Stop, Walkthrough};
use conclave_learn::prediction::Question;
use conclave_learn::scenes::{PlannedTime, Scene, Scenes};
use conclave_state::lesson::{LessonMode, LessonState, Motion, SavedRun, StartError};
use conclave_state::open_run::OpenRun;
use leptos::prelude::*;

#[derive(Clone, Copy)]
pub struct LessonPlayer {
    session: Session,
    state: StoredValue<LessonState>,
    generation: RwSignal<u32>,
    step: RwSignal<usize>,
    mode: RwSignal<LessonMode>,
    is_revealed: RwSignal<bool>,
    answer: RwSignal<Option<usize>>,
    motion: RwSignal<Option<Motion>>,
    is_leading_in: RwSignal<bool>,
    lead_in: Timer,
}

impl LessonPlayer {
    pub fn new(session: Session) -> LessonPlayer {
        let player = LessonPlayer {
            session,
            state: StoredValue::default(),
            generation: RwSignal::new(0),
            step: RwSignal::new(0),
            mode: RwSignal::new(LessonMode::Idle),
            is_revealed: RwSignal::new(false),
            answer: RwSignal::new(None),
            motion: RwSignal::new(None),
            is_leading_in: RwSignal::new(false),
            lead_in: Timer::default(),
        };
        Effect::new(move |_| {
            session.now().track();
            session.playing().track();
            untrack(|| player.change(LessonState::follow_playback));
        });
        Effect::new(move |_| {
            session.undoable_action().track();
            player.change(LessonState::follow_actions);
        });
        player
    }

    /// Runs a command and publishes its effects.
    fn change<R>(self, command: impl FnOnce(&mut LessonState, &mut OpenRun) -> R) -> R {
        let result = self.session.change(|run| command(&mut self.state.write_value(), run));
        self.publish();
        result
    }

    fn publish(self) {
        let state = self.state.read_value();
        self.generation.set_if_changed(state.generation());
        self.step.set_if_changed(state.step());
        self.mode.set_if_changed(state.mode());
        self.is_revealed.set_if_changed(state.is_revealed());
        self.answer.set_if_changed(state.answer());
        self.motion.set_if_changed(state.motion());
        self.is_leading_in.set_if_changed(state.lead_in_ms().is_some());
        match state.lead_in_ms() {
            Some(_) if self.lead_in.is_pending() => {}
            Some(delay_ms) => self.lead_in.start(delay_ms, move || self.change(LessonState::play)),
            None => self.lead_in.cancel(),
        }
    }

    /// Reads the state and the run without subscribing the caller.
    fn read<R>(self, read: impl FnOnce(&LessonState, &OpenRun) -> R) -> R {
        self.session.with_run(|run| read(&self.state.read_value(), run))
    }

    /// Reruns the caller when the steps are replaced.
    pub fn track_steps(&self) {
        self.generation.track();
    }

    /// Reruns the caller when the steps, the current step, the mode or the answer change.
    pub fn track_position(&self) {
        self.generation.track();
        self.step.track();
        self.mode.track();
        self.answer.track();
    }

    pub fn session(&self) -> Session {
        self.session
    }

    pub fn step(&self) -> usize {
        self.step.get()
    }

    pub fn mode(&self) -> LessonMode {
        self.mode.get()
    }

    pub fn answer(&self) -> Option<usize> {
        self.answer.get()
    }

    pub fn is_revealed(&self) -> bool {
        self.is_revealed.get()
    }

    pub fn with_stops<R>(&self, read: impl FnOnce(&[Stop]) -> R) -> R {
        self.track_steps();
        read(self.state.read_value().stops())
    }

    pub fn step_count(&self) -> usize {
        self.with_stops(<[Stop]>::len)
    }

    pub fn has_steps(&self) -> bool {
        self.track_steps();
        self.state.read_value().has_steps()
    }

    pub fn last_step(&self) -> usize {
        self.track_steps();
        self.state.read_value().last_step()
    }

    pub fn step_numbers(&self) -> StepNumbers {
        self.state.read_value().step_numbers()
    }

    pub fn directing_step(&self) -> Option<Step> {
        self.track_position();
        self.state.read_value().directing_step().cloned()
    }

    pub fn text_of_moment(&self) -> Option<String> {
        self.read(LessonState::text_of_moment)
    }

    pub fn has_scenes(&self) -> bool {
        self.state.read_value().has_scenes()
    }

    pub fn scene(&self, step: usize) -> Option<Scene> {
        self.state.read_value().scene(step).cloned()
    }

    pub fn planned_time(&self) -> Option<PlannedTime> {
        let step = self.step();
        self.state.read_value().planned_time(step)
    }

    pub fn is_caption_current(&self) -> bool {
        self.track_position();
        self.session.undoable_action().track();
        self.read(LessonState::is_caption_current)
    }

    pub fn question(&self, step: usize) -> Option<Question> {
        self.read(|state, run| state.question(run, step))
    }

    pub fn answer_cue(&self) -> Option<String> {
        self.state.read_value().answer_cue()
    }

    pub fn is_answer_pending(&self) -> bool {
        self.track_position();
        self.is_revealed.track();
        self.state.read_value().is_answer_pending()
    }

    pub fn is_question_open(&self) -> bool {
        self.track_position();
        self.session.undoable_action().track();
        self.read(LessonState::is_question_open)
    }

    pub fn is_approaching(&self) -> bool {
        self.track_position();
        self.state.read_value().is_approaching()
    }

    pub fn is_moving(&self) -> bool {
        self.is_leading_in.track();
        self.session.playing().track();
        self.read(LessonState::is_moving)
    }

    pub fn progress(&self) -> Option<f64> {
        self.track_motion();
        self.read(LessonState::progress)
    }

    pub fn elapsed(&self) -> Micros {
        self.track_motion();
        self.read(LessonState::elapsed)
    }

    fn track_motion(&self) {
        if self.motion.get().is_some() {
            self.session.now().track();
        }
    }

    pub fn saved_run(&self) -> Option<SavedRun> {
        self.read(LessonState::saved_run)
    }

    pub fn is_origin_of(&self, saved: &SavedRun) -> bool {
        self.state.read_value().is_origin_of(saved)
    }

    pub fn resume(&self, saved: &SavedRun) {
        self.change(|state, run| state.resume(run, saved));
    }

    pub fn reset(&self) {
        self.change(|state, _| state.reset());
    }

    pub fn start(&self, walkthrough: Walkthrough, step: usize) -> Result<(), StartError> {
        self.change(|state, run| state.start(run, walkthrough, step))
    }

    pub fn start_scenes(&self, scenes: Scenes, step: usize) -> Result<(), StartError> {
        self.change(|state, run| state.start_scenes(run, scenes, step))
    }

    pub fn play_into_scene(&self) {
        self.change(|state, run| state.play_into_scene(run, prefers_reduced_motion()));
    }

    pub fn open_paused(&self, recording: Recording, at: SeekTarget) {
        self.change(|state, run| state.open_paused(run, recording, at));
    }

    pub fn open_directed(&self, recording: Recording, at: SeekTarget) {
        self.change(|state, run| state.open_directed(run, recording, at));
    }

    pub fn open_for_free_play(&self, recording: Recording) -> bool {
        self.change(|state, run| state.open_for_free_play(run, recording))
    }

    pub fn jump(&self, step: usize) {
        self.change(|state, run| state.jump(run, step));
    }

    pub fn next(&self) {
        self.change(|state, run| state.next(run, prefers_reduced_motion()));
    }

    pub fn previous(&self) {
        self.change(LessonState::previous);
    }

    pub fn toggle_free_play(&self) {
        self.change(LessonState::toggle_free_play);
    }

    pub fn take_control(&self) {
        self.change(LessonState::take_control);
    }

    pub fn toggle_motion(&self) {
        self.change(LessonState::toggle_motion);
    }

    pub fn scrub(&self, progress: f64) {
        self.change(|state, run| state.scrub(run, progress));
    }

    pub fn choose(&self, question: &Question, choice: usize) {
        self.change(|state, run| state.choose(run, question, choice, prefers_reduced_motion()));
    }

    pub fn reveal_answer(&self) {
        self.change(LessonState::reveal_answer);
    }
}
