//! The student's run on an exercise page, which is saved as it changes.

use super::kept_work::{KEY_PREFIX, KeptWork};
use super::page::start_free_play;
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use conclave_engine::playback::Recording;
use conclave_formats::url::LearnPage;
use conclave_learn::exercise::{Exercise, Progress};
use conclave_state::unfinished::Answer;
use conclave_text::t;
use leptos::prelude::*;

#[derive(Clone, Copy)]
pub struct Attempt {
    player: LessonPlayer,
    exercise: StoredValue<Exercise>,
    seed: u64,
    kept: KeptWork<Answer>,
    /// The session's generation that the kept answer belongs to.
    generation: StoredValue<u32>,
}

impl Attempt {
    /// Continues the student's answer to the exercise on `page`, or else starts one.
    pub fn open(player: LessonPlayer, page: &LearnPage, exercise: StoredValue<Exercise>, seed: u64) -> Attempt {
        let kept = KeptWork::open(format!("{KEY_PREFIX}answer.{}", page.to_fragment()));
        let attempt = Attempt { player, exercise, seed, kept, generation: StoredValue::new(0) };
        // Start in an effect, because navigating to a page resets the player.
        Effect::new(move |_| untrack(|| attempt.resume()));
        attempt
    }

    pub fn start_over(self) {
        let exercise = self.exercise.read_value();
        self.play(exercise.baseline_run(self.seed));
        let session = self.player.session();
        if exercise.is_step_by_step() {
            session.offer_steps();
        }
        session.set_stepping(exercise.is_step_by_step());
        if exercise.starts_paused() {
            session.set_playing(false);
        }
    }

    /// Opens the student's run as it was last saved.
    pub fn resume(self) {
        self.start_over();
        let session = self.player.session();
        if untrack(|| self.kept.current()).is_some_and(|answer| session.change(|run| answer.restore(run))) {
            self.generation.set_value(session.generation().get_untracked());
        }
    }

    pub fn show_solution(self) {
        if let Some(solution) = self.exercise.with_value(Exercise::solution_run) {
            self.play(solution);
        }
    }

    pub fn has_own_run(self) -> bool {
        self.kept.current().is_some()
    }

    fn play(self, run: Recording) {
        let end = self.exercise.read_value().end_time(&run);
        start_free_play(self.player, run, end);
    }

    /// Saves the run whenever it changes or pauses, until the current owner ends.
    pub fn save_changes(self, progress: RwSignal<Progress>) {
        let session = self.player.session();
        let changes = Memo::new(move |_| {
            session.panel_tick().track();
            let paused_at = (!session.playing().get()).then(|| session.now().get_untracked());
            (session.generation().get(), session.recording(), paused_at)
        });
        Effect::new(move |_| {
            changes.track();
            let progress = progress.get();
            untrack(|| self.save(&progress));
        });
    }

    fn save(self, progress: &Progress) {
        let session = self.player.session();
        let run = session.recording();
        let exercise = self.exercise.read_value();
        if exercise.is_reference_solution(&run) {
            return;
        }
        // Starting over or importing a run begins another answer.
        let generation = session.generation().get_untracked();
        if generation != self.generation.get_value() {
            self.generation.set_value(generation);
            self.kept.set_aside();
        }
        let is_touched = run != exercise.baseline_run(self.seed) || session.runs().len() > 1;
        self.kept.save(is_touched.then(|| session.with_run(|run| Answer::new(run, progress))));
    }

    pub fn render_other_answers(self) -> AnyView {
        let on_open = move |answer: Answer| _ = self.player.session().change(|run| answer.restore(run));
        self.kept.render_status(t!("exercise-other-answers"), describe, Callback::new(on_open))
    }
}

fn describe(answer: &Answer) -> String {
    let faults = t!("exercise-fault-count", count = answer.faults);
    if answer.is_solved { t!("exercise-other-solved", faults) } else { t!("exercise-other-unsolved", faults) }
}
