//! Asks a step's prediction question, and plays on to its answer.

use super::{Destination, LessonMode, LessonPlayer};
use crate::ui::browser::media::prefers_reduced_motion;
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

    /// Plays the run up to the moment that reveals the answer to a prediction question.
    pub fn play_to_answer(&self, question: &Question) {
        let now = self.session.now().get_untracked();
        let destination = Destination::Outcome(question.resolved_at, question.deciding_step);
        self.last_outcome.set_value(Some(destination));
        if prefers_reduced_motion() || question.resolved_at <= now {
            self.destination.set_value(Some(destination));
            return self.on_arrival();
        }
        self.play_to(destination, question.resolved_at - now);
    }

    /// Whether the user has answered a prediction question and hasn't seen the result yet.
    pub fn is_answer_pending(&self) -> bool {
        self.session.undoable_action().track();
        let is_under_way = matches!(self.mode.get(), LessonMode::Running | LessonMode::Free);
        // A lesson hides its question once the user changes the run.
        let is_hidden = self.is_modified() && self.has_steps();
        !self.revealed.get()
            && is_under_way
            && !is_hidden
            && matches!(self.destination.get_value(), Some(Destination::Outcome(..)))
    }

    /// Whether the run is paused at a question that has no answer yet, or is playing toward one.
    pub fn is_question_open(&self) -> bool {
        let is_held = self.mode.get() == LessonMode::Held && !self.revealed.get();
        let has_question = |step| self.step_definition(step).is_some_and(|step| step.has_question());
        // A paused run without stops is a practice question.
        if self.stops.with(Vec::is_empty) {
            return is_held;
        }
        match self.scene(self.step.get()) {
            Some(scene) => !scene.question.is_empty() && (is_held || self.is_caption_current()),
            None => is_held && has_question(self.step.get()) || self.approaching_step().is_some_and(has_question),
        }
    }

    /// Shows the result of the pending prediction question without waiting for playback.
    pub fn reveal_answer(&self) {
        if self.is_modified() {
            // The deciding event may no longer be part of this run.
            self.revealed.set(true);
        } else {
            self.on_arrival();
        }
    }
}
