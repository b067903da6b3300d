//! The exercise being edited, which is saved as it changes. Its solution is the run on the stage.

use super::kept_work::KeptWork;
use super::page::start_free_play;
use super::unfinished_list::NEW_EXERCISE_PREFIX;
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use conclave_engine::playback::Recording;
use conclave_learn::exercise::Exercise;
use conclave_learn::exercise::submission::parse_submission;
use conclave_state::unfinished::{ExerciseForm, NewExercise, encode_run};
use leptos::prelude::*;

#[derive(Clone, Copy)]
pub struct EditorState {
    pub run: RwSignal<Recording>,
    pub form: RwSignal<ExerciseForm>,
    pub kept: KeptWork<NewExercise>,
    player: LessonPlayer,
}

impl EditorState {
    /// Continues the exercise that the teacher began with `first_run`, or else starts one.
    pub fn open(first_run: Recording, player: LessonPlayer) -> EditorState {
        let form = ExerciseForm { title: first_run.scenario.title.clone(), ..ExerciseForm::default() };
        let untouched = NewExercise { run: encode_run(&first_run), form };
        let kept = KeptWork::<NewExercise>::open([NEW_EXERCISE_PREFIX, &untouched.run].concat());
        let shown = untrack(|| kept.current()).unwrap_or_else(|| untouched.clone());
        let run = RwSignal::new(parse_submission(&shown.run).unwrap_or(first_run));
        let state = EditorState { run, form: RwSignal::new(shown.form), kept, player };
        // Start in an effect, because navigating to a page resets the player.
        Effect::new(move |_| untrack(|| state.play(run.get())));
        Effect::new(move |generation| state.follow_stage(generation));
        Effect::new(move |_| {
            let work = NewExercise { run: run.with(encode_run), form: state.form.get() };
            kept.save((work != untouched).then_some(work));
        });
        state
    }

    fn play(self, run: Recording) {
        let end = Exercise::from_run(&run).until;
        start_free_play(self.player, run, end);
    }

    /// Takes over the run on the stage. Returns its generation, which an import changes.
    fn follow_stage(self, last_generation: Option<u32>) -> u32 {
        let session = self.player.session();
        session.panel_tick().track();
        let generation = session.generation().get();
        if last_generation.is_some_and(|last| last != generation) {
            self.kept.set_aside();
        }
        let run = session.recording();
        if *self.run.read_untracked() != run {
            self.run.set(run);
        }
        generation
    }

    pub fn switch_to(self, version: NewExercise) {
        let Ok(run) = parse_submission(&version.run) else { return };
        self.kept.set_aside();
        self.run.set(run.clone());
        self.form.set(version.form);
        self.play(run);
    }
}
