//! Asks a step's prediction question, and plays on to its answer.

use super::{LessonMode, LessonPlayer, Motion};
use conclave_engine::playback::SeekTarget;
use conclave_learn::prediction::Question;
use leptos::prelude::*;

impl LessonPlayer {
    /// Builds the prediction question for `step`, with the answer taken from this run.
    pub fn question(&self, step: usize) -> Option<Question> {
        let stop = self.stop(step)?;
        let question =
            self.walkthrough.with_value(|walkthrough| walkthrough.as_ref()?.question(step, &stop, None)?.ok())?;
        Some(question.with_names(&self.session.with_sim(conclave_text::Names::from_sim)))
    }

    /// The index of the choice that the user has picked.
    pub fn answer(&self) -> Option<usize> {
        self.answer.get()
    }

    /// Records the user's choice, and plays the run up to the moment that reveals the answer.
    pub fn choose(&self, question: &Question, choice: usize) {
        let (from, until) = (self.session.now().get_untracked(), question.resolved_at);
        let end = question.deciding_step.map_or(SeekTarget::At(until), SeekTarget::Event);
        let start = self.motion.get_untracked().map_or(SeekTarget::At(from), |motion| motion.end);
        self.begin(Some(Motion { from, until, start, end }));
        self.answer.set(Some(choice));
        self.highlight(self.step.get_untracked() + 1);
        self.play_after_reading(&self.answer_cue().unwrap_or_default());
    }

    /// What to watch while the run plays toward the answer.
    pub fn answer_cue(&self) -> Option<String> {
        self.stop(self.step.get_untracked() + 1).map(|next| next.watch).filter(|watch| !watch.is_empty())
    }

    /// Whether the user has answered a prediction question and hasn't seen the result yet.
    pub fn is_answer_pending(&self) -> bool {
        // A lesson hides its question during free play.
        let is_hidden = self.mode.get() == LessonMode::Free && self.has_steps();
        self.answer.get().is_some() && !self.revealed.get() && !is_hidden
    }

    /// Whether the run is paused at a question that has no answer yet, or is playing toward one.
    pub fn is_question_open(&self) -> bool {
        let is_open = matches!(self.mode.get(), LessonMode::Held | LessonMode::Running) && self.answer.get().is_none();
        // A paused run without stops is a practice question.
        if self.stops.with(Vec::is_empty) {
            return is_open;
        }
        match self.scene(self.step.get()) {
            Some(scene) => !scene.question.is_empty() && (is_open || self.is_caption_current()),
            None => is_open && self.step_definition(self.step.get()).is_some_and(|step| step.has_question()),
        }
    }

    /// Shows the result of the pending prediction question without waiting for playback.
    pub fn reveal_answer(&self) {
        if self.is_modified() {
            // The deciding event may no longer be part of this run.
            self.revealed.set(true);
        } else {
            self.arrive();
        }
    }
}
