//! Asks a step's prediction question, and plays on to its answer.

use super::{LessonMode, LessonState, Motion};
use crate::open_run::OpenRun;
use conclave_engine::playback::SeekTarget;
use conclave_learn::prediction::Question;
use conclave_text::Names;

impl LessonState {
    /// Builds the prediction question for `step`, with the answer taken from this run.
    pub fn question(&self, run: &OpenRun, step: usize) -> Option<Question> {
        let stop = self.stop(step)?;
        let question = self.walkthrough.as_ref()?.question(step, stop, None)?.ok()?;
        Some(question.with_names(&Names::from_sim(run.sim())))
    }

    /// The index of the choice that the user has picked.
    pub fn answer(&self) -> Option<usize> {
        self.answer
    }

    /// Records the user's choice, and plays the run up to the moment that reveals the answer.
    pub fn choose(&mut self, run: &mut OpenRun, question: &Question, choice: usize, reduces_motion: bool) {
        let from = run.now();
        let until = question.resolved_at;
        let end = question.deciding_step.map_or(SeekTarget::At(until), SeekTarget::Event);
        let start = self.motion.map_or(SeekTarget::At(from), |motion| motion.end);
        self.begin(Some(Motion { from, until, start, end }));
        self.answer = Some(choice);
        self.highlight(run, self.step + 1);
        self.play_after_reading(run, self.answer_cue().unwrap_or_default(), reduces_motion);
    }

    /// What to watch while the run plays toward the answer.
    pub fn answer_cue(&self) -> Option<String> {
        self.stop(self.step + 1).map(|next| next.watch.clone()).filter(|watch| !watch.is_empty())
    }

    /// Whether the user has answered a prediction question and hasn't seen the result yet.
    pub fn is_answer_pending(&self) -> bool {
        // A lesson hides its question during free play.
        let is_hidden = self.mode == LessonMode::Free && self.has_steps();
        self.answer.is_some() && !self.is_revealed && !is_hidden
    }

    /// Whether the run is paused at a question that has no answer yet, or is playing toward one.
    pub fn is_question_open(&self, run: &OpenRun) -> bool {
        let is_open = matches!(self.mode, LessonMode::Held | LessonMode::Running) && self.answer.is_none();
        // A paused run without stops is a practice question.
        if self.stops.is_empty() {
            return is_open;
        }
        match self.scene(self.step) {
            Some(scene) => !scene.question.is_empty() && (is_open || self.is_caption_current(run)),
            None => is_open && self.step_definition(self.step).is_some_and(|step| step.has_question()),
        }
    }

    /// Shows the result of the pending prediction question without waiting for playback.
    pub fn reveal_answer(&mut self, run: &mut OpenRun) {
        if self.is_modified(run) {
            // The deciding event may no longer be part of this run.
            self.is_revealed = true;
        } else {
            self.arrive(run);
        }
    }
}
